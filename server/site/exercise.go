package site

import (
	"context"
	"strconv"

	"lockstep/server/internal/course/grading"
	"lockstep/server/internal/course/grading/feedback"
	"lockstep/server/lesson"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

// checkResult is the result of one check of an exercise.
type checkResult struct {
	Passed    bool          `json:"passed"`
	Unchecked bool          `json:"unchecked,omitempty"` // it could not be judged, so it did not pass
	Reason    string        `json:"reason,omitempty"`    // what was expected, or why there is no verdict
	Failure   *checkFailure `json:"failure,omitempty"`   // nil if the check passed or has no trace
	Run       *programRun   `json:"run,omitempty"`       // the run, which opens at the time of the failure
}

// checkFailure describes the actual result of a failed check.
type checkFailure struct {
	Actual string `json:"actual"`
	Cause  string `json:"cause,omitempty"`
	Line   int    `json:"line,omitempty"`
	Time   string `json:"time"`
	Where  string `json:"where"` // the line and the time, in words
}

// gradeProgram replies with every check, and with the run of the first one that failed.
func (s *Site) gradeProgram(ctx context.Context, c phrase.Catalog, x *editorView, source string) (programReply, error) {
	play := s.programPlayer(ctx)
	results, err := s.grader.Grade(ctx, play, x.Exercise.Checks, source)
	if err != nil {
		return programReply{}, err
	}
	failed := grading.FirstFailure(results)
	shown := results[max(failed, 0)]
	if shown.Events == nil && shown.Problem == nil { // a lock check keeps no traces
		replay, err := grading.Play(play, shown.Run)
		if err != nil {
			return programReply{}, err
		}
		shown.Events = replay.Events
	}
	reply := s.describeResult(c, &shown)
	for i, result := range results {
		reply.Checks = append(reply.Checks, s.describeExerciseCheck(c, x.Exercise.Checks[i], result))
	}
	if run := reply.Checks[max(failed, 0)].Run; run != nil {
		reply.Run = run
	}
	reply.Solved = failed < 0
	return reply, nil
}

func (s *Site) describeExerciseCheck(c phrase.Catalog, check lesson.Check, result grading.Result) checkResult {
	described := checkResult{Passed: result.Passed, Unchecked: result.Unverified != nil && result.Finding == nil, Run: s.describeRun(&result)}
	f := feedback.OfCheck(c, check, result)
	if f == nil {
		if result.Unverified != nil {
			described.Reason = feedback.WhyUnverified(c, result.Unverified)
		} else if result.Problem != nil {
			described.Reason = describeProblem(c, result.Problem).Title
		}
		return described
	}
	where, time := "feedback.where", words.Clocked(f.At)
	if f.Line == 0 {
		where = "feedback.when"
	}
	if link := s.openableLink(result.Run); link != "" {
		described.Run = &programRun{Link: link, At: f.At}
	}
	described.Reason = f.Expected
	described.Failure = &checkFailure{
		Actual: f.Actual, Cause: f.Cause, Line: f.Line, Time: time,
		Where: c.Say(where, "line", strconv.Itoa(f.Line), "t", time),
	}
	return described
}
