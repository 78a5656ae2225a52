package site

import (
	"net/http"
	"net/url"
	"strings"

	"lockstep/server/room"
	"lockstep/server/rooms"
)

// codeExample is the sample room code in the join form.
const codeExample = "K7M 4QX"

// redirectToJoin redirects /r, the short URL shown on the projector, to the join form.
func (s *Site) redirectToJoin(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Vary", "Accept-Language")
	redirect(w, r, preferredLang(r)+"/room", http.StatusFound)
}

// redirectToRoom redirects /r/CODE, the URL in the QR code, to the room in the browser's
// language. A malformed code goes to the join form.
func (s *Site) redirectToRoom(w http.ResponseWriter, r *http.Request) {
	typed := r.PathValue("code")
	to := "../" + preferredLang(r) + "/room"
	if code, err := room.ParseCode(typed); err == nil {
		to += "/" + string(code)
	} else {
		to += "?code=" + url.QueryEscape(truncateInput(typed))
	}
	w.Header().Set("Vary", "Accept-Language")
	w.Header().Set("Location", to)
	w.WriteHeader(http.StatusFound)
}

// serveEntry serves the join form, or redirects to the room whose code was submitted.
func (s *Site) serveEntry(w http.ResponseWriter, r *http.Request) {
	typed := r.FormValue("code")
	if typed == "" {
		s.serveJoin(w, r, "", http.StatusOK, "")
		return
	}
	code, err := room.ParseCode(typed)
	if err != nil {
		s.serveMalformedCode(w, r, typed)
		return
	}
	seeOther(w, "room/"+string(code))
}

// serveMalformedCode serves the join form with an error about the code's format.
func (s *Site) serveMalformedCode(w http.ResponseWriter, r *http.Request, typed string) {
	s.serveJoin(w, r, typed, http.StatusNotFound, s.config.Phrases[langOf(r)].Say("room.enter.malformed", "text", truncateInput(typed), "code", codeExample))
}

// serveJoin serves the join form, with the submitted code and a problem if there is one.
func (s *Site) serveJoin(w http.ResponseWriter, r *http.Request, typed string, status int, problem string) {
	lang := langOf(r)
	rest := strings.TrimPrefix(r.URL.EscapedPath(), "/"+lang+"/")
	if len(rest) > maxPathLength {
		s.errors.serve(w, r, http.StatusNotFound)
		return
	}
	v := s.layout.view(lang, rest)
	v.PublicURL = strings.TrimSuffix(s.layout.rootURL(r), "/")
	v.Join = &joinView{
		Title: v.Say("room.enter"), About: v.Say("room.lede"), Problem: problem,
		Action: strings.Repeat("../", strings.Count(rest, "/")) + "room", Typed: truncateInput(typed), Example: codeExample,
	}
	s.writeJoinPage(w, v, status)
}

// truncateInput shortens user input for display in a form.
func truncateInput(typed string) string { return strings.ToValidUTF8(typed[:min(len(typed), 40)], "") }

func (s *Site) writeJoinPage(w http.ResponseWriter, v *view, status int) {
	v.Title, v.Main = v.Join.Title+" · Lockstep", "room"
	serveUncached(w, s.joinTemplate, v, status)
}

// serveKeyForm serves the form that asks for the presenter's key.
func (s *Site) serveKeyForm(v *roomRequest, status int, problem string) {
	page := s.layout.view(v.lang, "room/"+string(v.code)+"/drive")
	page.Join = &joinView{Title: page.Say("room.claim"), About: page.Say("room.claim.about"), Problem: problem, Action: "claim", Code: string(v.code)}
	s.writeJoinPage(v.w, page, status)
}

// maxKeyForm limits the body of the key form, in bytes.
const maxKeyForm = 4 << 10

// claim sets the owner's cookie if the form has the room's key.
func (s *Site) claim(v *roomRequest) {
	if err := s.csrf.Check(v.r); err != nil {
		s.errors.serve(v.w, v.r, http.StatusForbidden)
		return
	}
	v.r.Body = http.MaxBytesReader(v.w, v.r.Body, maxKeyForm)
	key := room.Key(strings.TrimSpace(v.r.PostFormValue("key")))
	if !v.room.Owns(v.r.Context(), key) {
		s.serveKeyForm(v, http.StatusForbidden, s.config.Phrases[v.lang].Say("room.claim.wrong"))
		return
	}
	rooms.SetOwnerCookie(v.w, v.r, v.code, key)
	seeOther(v.w, "drive")
}
