package classpages

import (
	"errors"
	"net/http"
	"strings"

	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/keyring"
	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/connections/fairqueue"
	"lockstep/server/site"
)

func (p *classPages) create(w http.ResponseWriter, r *http.Request) {
	r = keyring.WithSecret(r)
	title := r.PostForm.Get("title")
	class, key, err := p.admitAndCreate(w, r, title)
	if err != nil {
		status, _, problem := p.responder.explain(r, err)
		p.show(w, r, status, &classView{Page: "index", Failed: "create", Problem: problem, Typed: title})
		return
	}
	keyring.Classes.Keep(w, r, class.Code, key)
	site.SeeOther(w, "class/"+string(class.Code)+"/table")
}

// admitAndCreate checks that the browser is an instructor's, and creates a class. key is its instructor key.
func (p *classPages) admitAndCreate(w http.ResponseWriter, r *http.Request, title string) (class classes.Class, key string, err error) {
	_, err = p.gate.admit(w, r)
	switch {
	case errors.Is(err, instructorOnly):
		return classes.Class{}, "", err
	case errors.Is(err, roomserver.ErrTooOften):
		return classes.Class{}, "", classes.TooOften
	case err != nil:
		return classes.Class{}, "", wrongToken
	}

	address := "" // instructors who have the token or a ticket are not throttled
	if !p.gate.hasToken() && !p.gate.hasTicket(r) {
		address = fairqueue.ClientID(r.RemoteAddr)
	}
	newKey := func(code room.Code) string { return keyring.Classes.NewKey(r, code) }
	return p.classes.Create(r.Context(), address, title, newKey)
}

// managesAll reports whether the browser needs no class's key, because the classes are on its user's own
// disk. Those in Redis may belong to other instructors.
func (g *instructorGate) managesAll(service *classes.Service, r *http.Request) bool {
	return g.hasTicket(r) && service.IsLocal()
}

// taughtClasses returns the classes whose cookies the browser has, or all if it needs none. It omits any
// that cannot be read. service may be nil.
func (g *instructorGate) taughtClasses(service *classes.Service, r *http.Request) (list []*classes.Managed) {
	if service != nil && g.managesAll(service, r) {
		list, _ = service.ManageAll(r.Context())
	} else {
		list, _ = ownedClasses(service, r)
	}
	return list
}

// ownedClasses returns the classes whose cookies the browser has. After an error, the list lacks those
// that could not be read. service may be nil.
func ownedClasses(service *classes.Service, r *http.Request) (list []*classes.Managed, failure error) {
	if service == nil {
		return nil, nil
	}

	for _, entry := range keyring.Classes.List(r) {
		code, err := room.ParseCode(string(entry.Code))
		if err != nil {
			continue
		}
		class, err := service.Manage(r.Context(), code, entry.Key)
		if err == nil {
			list = append(list, class)
		} else if !errors.Is(err, classes.BadKey) {
			failure = err
		}
	}
	return list, failure
}

// instructorLink returns the address that opens a class's results in any browser.
func instructorLink(root, lang string, code room.Code, key string) string {
	return root + lang + "/class/" + string(code) + "/table#key=" + key
}

// instructorRequest is a request that may manage a class.
type instructorRequest struct {
	*http.Request
	class *classes.Managed
	key   string // empty if a ticket stands in for it
}

// managed calls next for requests that carry the class's key in a form or a cookie, or that
// need none. Other requests get a form that asks for the key.
func (p *classPages) managed(next func(http.ResponseWriter, instructorRequest) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		code, err := room.ParseCode(r.PathValue("code"))
		if err != nil {
			p.errors.Serve(w, r, http.StatusNotFound)
			return
		}

		key := instructorKeyOf(r, code)
		class, err := p.classes.Manage(r.Context(), code, key)
		if errors.Is(err, classes.BadKey) && p.gate.managesAll(p.classes, r) {
			key = ""
			class, err = p.classes.ManageWithoutKey(r.Context(), code)
		}
		if err == nil {
			err = next(w, instructorRequest{Request: r, class: class, key: key})
		}
		if err != nil {
			p.serveInstructorError(w, r, err)
		}
	}
}

// instructorKeyOf returns the key that a request offers for a class. The form has priority over
// the cookies, and may hold a whole link that ends in "#key=KEY".
func instructorKeyOf(r *http.Request, code room.Code) string {
	key := strings.TrimSpace(r.PostForm.Get("key"))
	if _, fromLink, ok := strings.Cut(key, "#key="); ok {
		key = fromLink
	}
	if key != "" {
		return key
	}
	return keyring.Classes.Key(r, code)
}

// serveInstructorError asks for the key if it was wrong or missing, and otherwise shows an error page.
func (p *classPages) serveInstructorError(w http.ResponseWriter, r *http.Request, err error) {
	status, refusal, problem := p.responder.explain(r, err)
	if refusal != classes.BadKey {
		p.errors.ServeDetail(w, r, status, problem)
		return
	}
	if r.PostForm.Get("key") == "" && !keyring.Classes.Has(r, room.Code(r.PathValue("code"))) {
		problem = "" // the visitor has not tried a key yet
	}
	p.show(w, r, status, &classView{Page: "key", Problem: problem})
}

// manage handles a form submitted from the instructor's page or the key entry page.
func (p *classPages) manage(w http.ResponseWriter, r instructorRequest) error {
	switch r.PostForm.Get("do") {
	case "open":
		if r.key != "" {
			keyring.Classes.Keep(w, r.Request, r.class.Code, r.key)
		}
		site.SeeOther(w, "table#class") // without a fragment, the browser would keep the key in the address
	case "remove":
		if err := r.class.Remove(r.Context(), r.PostForm.Get("learner")); err != nil {
			return err
		}
		if p.classes.CanRollBack() {
			rememberRemoval(w, r.Request, r.PostForm.Get("learner"))
		}
		site.SeeOther(w, "table")
	case "delete":
		if err := r.class.Delete(r.Context()); err != nil {
			return err
		}
		keyring.Classes.Drop(w, r.class.Code)
		site.SeeOther(w, "../../class")
	default:
		p.errors.Serve(w, r.Request, http.StatusBadRequest)
	}
	return nil
}
