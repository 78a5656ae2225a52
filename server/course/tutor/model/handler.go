package model

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"lockstep/server/connections/clientaddr"
	"lockstep/server/connections/fairqueue"
	"lockstep/server/connections/jsonbody"
	"lockstep/server/course/tutor"
	"lockstep/sim/truncate"
)

const (
	maxAnswer  = 16 << 10  // bytes shown to the learner
	maxOutput  = 128 << 10 // bytes of content, including inline reasoning
	maxRequest = tutor.MaxRequest + 128<<10
)

// request is a question from the Ask panel. The browser holds the conversation, so any
// server can answer a follow-up.
type request struct {
	tutor.Request
	Solution bool   `json:"solution"` // false asks for a hint, if a task is open
	History  []turn `json:"history"`

	edited bool // the code has changed since its check failed
}

func (r *request) wantsHint(page *tutor.Context) bool { return !r.Solution && page.TaskIsOpen() }

// withholdsExperiment reports whether an experiment's result would show the ending of an open
// prediction, or the move that a challenge's hint must not give away.
func (r *request) withholdsExperiment(page *tutor.Context) bool {
	return r.Hidden || (r.wantsHint(page) && page.Task.Kind == tutor.Challenge)
}

type turn struct {
	Question string `json:"question"`
	Answer   string `json:"answer"`
}

// Handler returns the endpoint that streams answers.
func (t *Tutor) Handler(s Site) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		out := newEventWriter(w)
		last := event{Result: t.serve(s, out, w, r)}
		if last.Result != resultOK && r.Context().Err() != nil {
			last.Result = resultCancelled
		}
		t.requests.WithLabelValues(string(last.Result)).Inc()
		if last.Result != resultOK {
			last.Notice = s.Phrases.Say("model.notice." + string(last.Result))
		}
		out.send(last)
	})
}

// serve admits a request, charges it to the quotas and streams its answer. The caller sends the
// last event.
func (t *Tutor) serve(s Site, out *eventWriter, w http.ResponseWriter, r *http.Request) result {
	ctx := r.Context()
	address := fairqueue.ClientID(r.RemoteAddr)
	if delay := t.limits.rate.Take(ctx, address); delay > 0 {
		w.WriteHeader(http.StatusTooManyRequests)
		return resultBusy
	}

	req, err := readRequest(w, r)
	if err != nil {
		w.WriteHeader(http.StatusBadRequest)
		return resultInvalid
	}
	page, err := s.Resolve(ctx, s.Lang, req.Request)
	if err != nil {
		w.WriteHeader(http.StatusBadRequest)
		return resultInvalid
	}

	refund, denied := t.limits.charge(ctx, identify(w, r), address)
	if denied == resultError {
		w.WriteHeader(http.StatusServiceUnavailable)
		return denied
	}
	if denied != "" {
		w.WriteHeader(http.StatusTooManyRequests)
		return denied
	}

	stopKeepAlive := out.keepAlive(t.keepalive)
	defer stopKeepAlive()

	cut, err := t.answer(ctx, s, req, page, out)
	if err != nil {
		out.show("")
		if costNothing(err) {
			refund()
		}
		if ctx.Err() == nil {
			s.Log.Warn("tutor: no answer from the model",
				"endpoint", t.config.URL.Host+t.config.URL.Path, "model", t.config.Model, "err", t.client.describe(err))
		}
		return resultOf(err)
	}
	if cut {
		return resultCut
	}
	return resultOK
}

// answer sends the model's text and the result of its experiment to out. It reports whether the
// text was cut off.
func (t *Tutor) answer(ctx context.Context, s Site, req *request, page *tutor.Context, out *eventWriter) (cut bool, err error) {
	hits := s.Search(req.Request, page)
	req.OtherCode = append(req.OtherCode, programsOf(page.Run)...) // before edited code replaces the run
	problem := s.checkCode(ctx, req, page)
	suggested, cut, err := t.generate(ctx, s.Log, s.prompt(req, page, hits, problem), out)
	if mayBeOverflow(err) && len(req.History)+len(hits) > 0 {
		// Try once more, without the conversation and the search results.
		req.History = nil
		suggested, cut, err = t.generate(ctx, s.Log, s.prompt(req, page, nil, problem), out)
	}
	if err != nil || suggested == "" {
		return cut, err
	}

	if req.withholdsExperiment(page) {
		t.experiments.WithLabelValues("withheld").Inc()
		if out.shown == "" {
			return false, fmt.Errorf("%w, only an experiment that would spoil the task", errEmpty)
		}
		return cut, nil
	}

	played, err := s.playExperiment(ctx, req, page, suggested)
	if err != nil {
		t.experiments.WithLabelValues("invalid").Inc()
		if out.shown == "" {
			return false, fmt.Errorf("%w, only an invalid experiment", errEmpty)
		}
		if !cut { // the experiment of a cut reply is probably unfinished, not wrong
			out.send(event{Experiment: &experiment{Invalid: truncate.Bytes(err.Error(), maxLine)}})
		}
		return cut, nil
	}
	t.experiments.WithLabelValues("played").Inc()
	out.send(event{Experiment: played})
	return cut, nil
}

func readRequest(w http.ResponseWriter, r *http.Request) (*request, error) {
	var req request
	if err := jsonbody.Read(w, r, maxRequest, &req); err != nil {
		return nil, err
	}
	if req.Solution && len(req.History) == 0 {
		return nil, errors.New("a solution must follow a hint")
	}
	req.ShortenQuestion()
	return &req, nil
}

// identify returns the browser's anonymous id, setting its cookie if necessary.
func identify(w http.ResponseWriter, r *http.Request) string {
	if id := clientaddr.PersonID(r); id != "" {
		return id
	}
	cookie := clientaddr.NewPersonCookie(clientaddr.Secure(r))
	http.SetCookie(w, cookie)
	return cookie.Value
}

var (
	errNoSlot   = errors.New("no slot became free; see --tutor-concurrency")
	errStopping = errors.New("the server is stopping")
)

// generate streams the model's text to out. It returns the suggested experiment, if any,
// and whether the answer is incomplete.
func (t *Tutor) generate(ctx context.Context, log *slog.Logger, messages []message, out *eventWriter) (suggested string, cut bool, err error) {
	ctx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	unregister := context.AfterFunc(t.running, func() { abort(errStopping) })
	defer unregister()

	waiting, cancel := context.WithTimeout(ctx, t.config.Timeout)
	defer cancel()
	release, err := t.limits.slots.Acquire(waiting)
	if err != nil {
		return "", false, fmt.Errorf("%w: %v", errNoSlot, err)
	}
	defer release()

	t.active.Inc()
	defer t.active.Dec()
	defer prometheus.NewTimer(t.duration).ObserveDuration()

	// Each chunk can change how the earlier ones are read, so update splits the whole output again.
	var raw strings.Builder
	var text string
	update := func(more bool) {
		text, suggested = splitReply(hideKey(raw.String(), t.config.Key, more), more)
		out.show(truncate.Bytes(text, maxAnswer))
	}
	cut, err = t.client.stream(ctx, messages, func(content string) bool {
		raw.WriteString(truncate.Bytes(content, maxOutput))
		update(true)
		return len(text) <= maxAnswer && raw.Len() < maxOutput
	})
	if (errors.Is(err, errTooSlow) || errors.Is(err, errUnfinished)) && text != "" {
		log.Warn("tutor: the answer is incomplete", "model", t.config.Model, "err", t.client.describe(err))
		cut = true
	} else if err != nil {
		return "", false, err
	}
	update(false)

	empty := text == "" && suggested == ""
	prompt := messages[0].Content + "\n" + messages[len(messages)-1].Content // without the conversation
	switch {
	case empty && cut:
		return "", false, fmt.Errorf("%w within the token limit; raise --tutor-max-tokens", errEmpty)
	case empty:
		return "", false, errEmpty
	case text != "" && isEcho(text, prompt):
		return "", false, fmt.Errorf("%w, only parts of the prompt; try a larger model", errEmpty)
	}
	return suggested, cut, nil
}

// costNothing reports whether a request failed before the model could start on it.
func costNothing(err error) bool {
	return errors.Is(err, errNoConnection) || errors.Is(err, errNoSlot) || statusOf(err) != 0
}

func resultOf(err error) result {
	switch {
	case errors.Is(err, errNoSlot), statusOf(err) == http.StatusTooManyRequests && !isOutOfQuota(err):
		return resultBusy
	case errors.Is(err, errTimeout):
		return resultTimeout
	}
	return resultError
}
