package livepage

import (
	"encoding/json"
	"errors"
	"net"
	"net/http"
	"slices"

	"lockstep/server/internal/sandbox/cluster"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/faultmenu"
	"lockstep/web/phrase"
	"lockstep/web/thing"
	"lockstep/web/words"
)

// command is the body of a request to change the source. One field is set.
type command struct {
	Action  *run.Action `json:",omitempty"`
	Control *Control    `json:",omitempty"`
}

// button sends a command, or opens the fault menu of a machine.
type button struct{ Label, Command, Menu string }

func (c command) button(label string) button {
	body, _ := json.Marshal(c) // plain data always encodes
	return button{Label: label, Command: string(body)}
}

// machine is one row of the presenter's controls.
type machine struct {
	ID, Name, Addr string
	Buttons        []button
}

// guide says what to do next.
type guide struct {
	Step    string
	Text    string
	Example string // a shell command
	Next    button
	Retry   button   // unlike Next, not for the clicker
	Others  []button // the controls that belong to no machine, unless Next has them
	Again   button

	Question string   // introduces WhatIf
	WhatIf   []button // takes the place of Text
}

func (r *roomSession) guide(say phrase.Catalog, s *trace.State, owner bool) guide {
	if r.source().Next == nil {
		return r.sandboxGuide(say, s, owner)
	}
	step, next := r.source().Next()
	g := guide{Step: step, Text: say.Say("livepage.step." + step)}
	if next != nil {
		label := say.Say("livepage.do." + next.Verb)
		if next.Target != "" {
			label = next.Target + ": " + label
		}
		g.Next = command{Control: next}.button(label)
	} else if awaiting := "livepage.awaiting." + step; say.Has(awaiting) {
		g.Text = say.Say(awaiting)
	}
	g.Others = slices.DeleteFunc(r.source().buttons(say, ""), func(b button) bool { return b == g.Next })
	if step == StepRefused {
		g.Next, g.Retry = button{}, g.Next
	}
	return g
}

func (r *roomSession) sandboxGuide(say phrase.Catalog, s *trace.State, owner bool) (g guide) {
	switch {
	case len(s.Links) > 0:
		g.Text = say.Say("livepage.network-fault")
		g.Next = command{Action: &run.Action{Verb: run.Heal, Heal: run.HealAll}}.button(say.Say("hands.heal.all"))
	case len(s.Clients) > 0:
	case owner && len(r.source().Servers) > 0:
		g.Text = say.Say("livepage.no-clients")
		if _, port, err := net.SplitHostPort(r.source().Servers[0].Addr); err == nil {
			g.Example = "redis-cli -p " + port + " SET lock:invoice-42 my-token NX PX 30000"
		}
	default:
		g.Text = say.Say("livepage.waiting")
	}
	return g
}

func (r *roomSession) machines(say phrase.Catalog, s *trace.State, owner bool) []machine {
	var rows []machine
	add := func(th thing.Thing, shortcuts ...button) {
		row := machine{ID: th.Name, Name: faultmenu.Label(say, s, th)}
		if i := slices.IndexFunc(r.source().Servers, func(s Server) bool { return s.ID == th.Name }); i >= 0 && owner {
			row.Addr = r.source().Servers[i].Addr
		}
		if r.source().Inject != nil {
			row.Buttons = append(shortcuts, button{Label: say.Say("livepage.inject"), Menu: th.String()})
		}
		row.Buttons = append(row.Buttons, r.source().buttons(say, th.Name)...)
		rows = append(rows, row)
	}
	for i := range s.Nodes {
		n := &s.Nodes[i]
		action := run.Action{Verb: run.Crash, Target: string(n.ID)}
		if n.Down {
			action.Verb = run.Restart
		}
		if n.Role == trace.RoleSentinel {
			action.Of = run.OfSentinel
		}
		add(thing.Thing{Kind: thing.Node, Name: action.Target}, command{Action: &action}.button(say.Say("hands."+action.Verb.String())))
	}
	if r.source().Inject != nil || r.source().Controls != nil {
		for i := range s.Clients {
			add(thing.Thing{Kind: thing.Client, Name: string(s.Clients[i].ID)})
		}
	}
	return rows
}

// menuItem is a submenu, or a label with its buttons.
type menuItem struct {
	Label   string
	Buttons []button
	Items   []menuItem
}

// menu converts the playground's fault menu. It omits what would act on a client's
// process, which the sandbox does not control.
func menu(say phrase.Catalog, offers []faultmenu.Offer) []menuItem {
	var items []menuItem
	for _, o := range offers {
		switch {
		case o.Blocked != "" || o.Console || o.Action.Of == run.OfClient:
		case o.More != nil:
			if sub := menu(say, o.More); sub != nil {
				items = append(items, menuItem{Label: o.Label, Items: sub})
			}
		case o.Amount != nil:
			item := menuItem{Label: o.Label}
			presets := o.Amount.Presets
			if o.Action.Verb == run.Clock { // TTLs typed by hand are longer than simulated ones
				presets = append(slices.Clone(presets), trace.Minute)
			}
			for _, d := range presets {
				action := o.Apply(d)
				item.Buttons = append(item.Buttons, command{Action: &action}.button(words.Span(say, d)))
			}
			items = append(items, item)
		default:
			items = append(items, menuItem{Buttons: []button{command{Action: &o.Action}.button(o.Label)}})
		}
	}
	if len(items) == 1 && items[0].Items != nil {
		return items[0].Items
	}
	return items
}

// coverLaterClients makes the menu item that isolates a node also apply to clients that
// connect later. That item is the only partition directly under one of the node's submenus.
func coverLaterClients(offers []faultmenu.Offer) {
	for _, submenu := range offers {
		for _, o := range submenu.More {
			if cut := o.Action.Cut; len(cut) == 2 && !slices.Contains(cut[1], cluster.LaterClients) {
				cut[1] = append(cut[1], cluster.LaterClients)
			}
		}
	}
}

func (r *roomSession) serveMenu(c call) error {
	th, ok := thing.Parse(c.URL.Query().Get("of"))
	if !ok {
		return errors.New("expected a machine, such as of=node:n1")
	}
	v := r.source().Feed.view(latest)
	if r.source().Feed.Real {
		return c.writeHTML("menu", menuItem{Label: faultmenu.Label(c.say, v.state, th), Items: r.source().processMenu(c.say, th)})
	}
	offers := faultmenu.Offers(c.say, v.state, v.Now, th)
	if th.Kind == thing.Node {
		coverLaterClients(offers)
	}
	return c.writeHTML("menu", menuItem{Label: faultmenu.Label(c.say, v.state, th), Items: menu(c.say, offers)})
}

func (r *roomSession) serveCommand(c call) error {
	var cmd command
	if err := json.NewDecoder(http.MaxBytesReader(c.w, c.Body, maxCommandBytes)).Decode(&cmd); err != nil {
		return err
	}
	defer r.source().Feed.notify()
	switch {
	case cmd.Control != nil && r.source().starter(*cmd.Control) != nil:
		return r.replaceSource(r.source().starter(*cmd.Control))
	case r.mode(r.playhead.Load()) != modeLive:
		return errors.New(c.say.Say("livepage.read-only"))
	case cmd.Control != nil && r.source().Do != nil:
		return r.source().Do(*cmd.Control)
	case cmd.Action != nil && r.source().Inject != nil:
		if err := cmd.Action.Check(); err != nil {
			return err
		}
		return r.source().Inject(*cmd.Action)
	}
	return errors.New("this session does not support that command")
}
