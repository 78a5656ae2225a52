package classpages

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/teachmode"
	"lockstep/server/course/deck"
	"lockstep/server/course/demolist"
	"lockstep/server/course/lesson"
	"lockstep/server/course/rounds"
	"lockstep/server/course/talks"
	"lockstep/server/site"
	"lockstep/web/text/phrase"
)

// teachPage lists the talks that a room can open with. Under lockstep teach, it also redeems the
// ticket, and lets that browser choose the address at which phones join.
type teachPage struct {
	content *roomContent
	rooms   site.Rooms
	classes *classes.Service  // nil if the server has no classes
	demos   *roomDemos        // nil if it runs no demos
	laptop  *teachmode.Laptop // nil except under lockstep teach
	gate    *instructorGate
	forms   *joinForms
	layout  *site.PageLayout
	errors  *site.ErrorPages
}

// teachView is the data for teach.html.
type teachView struct {
	Talks   []talkCard
	Lessons []topicChoice
	Rooms   []ownedRoom // the open ones whose keys this browser holds
	Classes []*classes.Managed
	Class   string // the code of the selected one

	HidesTalks bool // the server has private talks, which this browser may not see
	HoldsKeys  bool

	Demos   string                // the key of the phrase that says whether this browser can present, and start live demos
	Network *networkView          // only for the ticket's browser
	Files   *teachmode.FileStatus // likewise
	Ticket  bool                  // the page can redeem a ticket
}

// HasFileProblems reports whether the instructor's own files have mistakes.
func (v *teachView) HasFileProblems() bool { return v.Files != nil && len(v.Files.Problems) > 0 }

// IsSelected reports whether the menu of classes starts with class.
func (v *teachView) IsSelected(class *classes.Managed) bool { return string(class.Code) == v.Class }

// ClassesHaveMoved reports whether the instructor's classes may know this computer by another address.
func (v *teachView) ClassesHaveMoved() bool { return v.Network.Former != "" && len(v.Classes) > 0 }

// CanStartDemos reports whether this browser can start live demos.
func (v *teachView) CanStartDemos() bool {
	return v.Demos == demosOnPhrase || v.Demos == demosSimulatedPhrase
}

// OffersSimulatedDemo reports whether the server cannot run live demos, whatever key a browser has.
func (v *teachView) OffersSimulatedDemo() bool { return v.Demos == demosOffPhrase }

const (
	demosOnPhrase        = "site.teach.demos.on"
	demosSimulatedPhrase = "site.teach.demos.on.simulated"
	demosOffPhrase       = "site.teach.demos.off"
)

type talkCard struct {
	ID, Title, About string
	Minutes          int
	Items            []talkItem
}

type talkItem struct {
	Title string
	Live  bool
}

type networkView struct {
	URL, Former   string // see [teachmode.Network]
	Port          uint16
	Options       []teachmode.Option
	NeedsWSLSetup bool
	OnlyLoopback  bool
	OnlyVirtual   bool
}

// HasChoice reports whether the computer has several addresses.
func (n *networkView) HasChoice() bool { return len(n.Options) > 1 }

// Short returns a URL as the projector shows it.
func (*networkView) Short(url string) string { return displayURL(url) }

// teachData is the data for the list of talks.
type teachData struct {
	*site.View
	Teach *teachView
}

var teachTemplate = site.NewPageTemplate[*teachData]("teach.html", "sign-out-link.html")

func (p *teachPage) register(mux *http.ServeMux) {
	mux.HandleFunc("GET /teach", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Vary", "Accept-Language")
		site.Redirect(w, r, site.PreferredLang(r)+"/teach", http.StatusFound)
	})
	for _, lang := range phrase.Languages {
		mux.HandleFunc("GET /"+lang+"/teach", p.serve)
		mux.HandleFunc("GET /"+lang+"/teach/own", p.serveOwn)
		mux.HandleFunc("POST /"+lang+"/teach/own", p.serveOwn)
		if p.laptop != nil {
			mux.HandleFunc("POST /"+lang+"/teach", p.serveForm)
		}
	}
}

func (p *teachPage) serve(w http.ResponseWriter, r *http.Request) {
	lang := site.LangOf(r)
	x := &teachView{
		Lessons: presentableLessons(p.content.course, lang), Rooms: p.openRooms(r), Classes: p.gate.taughtClasses(p.classes, r),
		Class: r.FormValue("class"), Demos: p.demoStatus(r), Ticket: p.laptop != nil,
	}
	x.HoldsKeys = holdsKeys(r)
	for _, t := range p.content.talks {
		if !t.BuiltIn && !p.gate.showsPrivateTalks(r) {
			x.HidesTalks = true
		} else if card, ok := p.card(lang, t); ok {
			x.Talks = append(x.Talks, card)
		}
	}
	if p.gate.hasTicket(r) {
		x.Files = p.laptop.Files.Load()
		x.Network = &networkView{
			URL: p.laptop.URL(), Former: p.laptop.Former(), Port: p.laptop.Port, Options: p.laptop.Options(),
			NeedsWSLSetup: p.laptop.NeedsWSLSetup(), OnlyLoopback: p.laptop.OnlyLoopback(), OnlyVirtual: p.laptop.OnlyVirtual(),
		}
	}
	v := p.layout.View(lang, "teach")
	v.Main, v.Title = "teach", v.Say("site.teach")+" · Lockstep"
	v.EndsAtSignOut = true
	teachTemplate.ServeUncached(w, &teachData{v, x}, http.StatusOK)
}

// serveOwn leads an instructor back to the list, which then has their own talks. It asks anybody else for
// the token, or says why none would help.
func (p *teachPage) serveOwn(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxKeyForm)
	r.ParseForm() // an unreadable form has no token
	class := r.Form.Get("class")

	if _, err := p.gate.admitToTalk(w, r); err != nil {
		fields := []hiddenField{{Name: "class", Value: class}}
		p.forms.serveRefusal(w, r, err, instructorPage{target: "teach/own", phrase: "site.teach.hidden", fields: fields})
		return
	}

	list := "../teach"
	if class != "" {
		list += "?class=" + url.QueryEscape(class)
	}
	site.SeeOther(w, list)
}

// serveForm redeems a ticket, or sets the address for phones.
func (p *teachPage) serveForm(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxKeyForm)
	switch ticket := r.PostFormValue("ticket"); {
	case ticket != "":
		if key, ok := p.laptop.Redeem(r, ticket); ok {
			setDemoKey(w, r, key)
			w.WriteHeader(http.StatusNoContent)
			return
		}
	case p.gate.hasTicket(r):
		p.laptop.Choose(r.PostFormValue("address")) // if the computer has lost that address, the page shows the others
		site.SeeOther(w, "teach#teach-address")     // the list keeps the focus
		return
	}
	p.errors.Serve(w, r, http.StatusForbidden)
}

func (p *teachPage) demoStatus(r *http.Request) string {
	switch {
	case p.gate.excludes(r):
		return "site.class.error.instructor"
	case p.laptop != nil && !p.gate.hasTicket(r):
		return "site.teach.no-ticket"
	case p.demos == nil:
		return demosOffPhrase
	case !p.demos.hasKey(r):
		return "site.teach.demos.key"
	case p.demos.host.Simulates():
		return demosSimulatedPhrase
	}
	return demosOnPhrase
}

// card describes a talk. ok is false if the course lacks one of its lessons.
func (p *teachPage) card(lang string, t *talks.Talk) (card talkCard, ok bool) {
	card = talkCard{ID: t.ID, Title: t.Title.In(lang), About: t.About.In(lang), Minutes: t.Minutes}
	for _, part := range t.Parts {
		l, ok := p.content.course.Lesson(lang, part.Lesson)
		if !ok {
			return card, false
		}
		choice := part.Choice(l)
		if l.Talk != nil && len(t.Parts) == 1 {
			card.Items = highlights(p.content.phrases[lang], l)
			break
		}
		if game := rounds.Of(l); game != nil && len(t.Parts) == 1 {
			for _, round := range game.Rounds {
				card.Items = append(card.Items, talkItem{Title: round.Title})
			}
		} else if hasSlides(l, choice) {
			card.Items = append(card.Items, talkItem{Title: l.Title})
		}
		for _, demo := range demolist.Names() {
			if choice[deck.DemoPrefix+demo] {
				card.Items = append(card.Items, talkItem{p.content.phrases[lang].Say("room.demo.name." + demo), true})
			}
		}
	}
	return card, true
}

// openRooms returns the browser's own rooms that have not ended. It omits any that cannot be read.
func (p *teachPage) openRooms(r *http.Request) []ownedRoom {
	owned, _ := ownedRooms(p.rooms, p.content, r)
	return slices.DeleteFunc(owned, func(o ownedRoom) bool { return o.HasEnded })
}

// hasSlides reports whether a talk's choice includes any of a lesson's slides.
func hasSlides(l *lesson.Lesson, choice map[string]bool) bool {
	return l.IsRounds || slices.ContainsFunc(l.Slides.Deck, func(s deck.Slide) bool { return choice[s.ID] })
}

// highlights lists the rounds and the demos of a talk that is written as a Markdown file, in order.
func highlights(say phrase.Catalog, l *lesson.Lesson) []talkItem {
	var items []talkItem
	for _, slide := range l.Slides.Deck {
		if slide.Folded {
			continue
		}
		switch slide.Kind {
		case deck.Round:
			items = append(items, talkItem{Title: slide.Heading})
		case deck.Demo:
			name := strings.TrimPrefix(slide.ID, deck.DemoPrefix)
			items = append(items, talkItem{say.Say("room.demo.name." + name), true})
		}
	}
	return items
}
