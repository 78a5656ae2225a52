package site

import (
	"context"
	"slices"
	"strconv"

	"lockstep/server/internal/checking/jobqueue"
	"lockstep/server/internal/classroom/gradebook"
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

// gradedProgram is the answer to an exercise for the editor, and its grade for a class or a room.
type gradedProgram struct {
	Reply programReply
	Grade gradebook.Grade
}

// gradeProgram grades an exercise through the queue. The editor, a room and the learner's classes
// all submit the same attempt, and the queue's cache lets them share one grading.
func (s *Site) gradeProgram(ctx context.Context, lang string, x *lesson.Exercise, source string) (gradedProgram, error) {
	return jobqueue.Do(ctx, s.jobs, jobqueue.NewKey("exercise", lang, x.Name(), source), func(ctx context.Context) (gradedProgram, bool, error) {
		play := newPlayer(ctx, s.config.Library, s.config.Runs)
		results, err := s.grader.Grade(ctx, play, x.Checks, source)
		if err != nil {
			return gradedProgram{}, false, err
		}
		reply, err := s.describeExercise(s.config.Phrases[lang], play, x, results)
		limited := slices.ContainsFunc(results, func(r grading.Result) bool { return r.Problem != nil && hitLimit(r.Problem.Kind) })
		return gradedProgram{reply, gradeOf(results)}, !limited, err
	})
}

func gradeOf(results []grading.Result) gradebook.Grade {
	failed := grading.FirstFailure(results)
	grade := gradebook.Grade{Passed: failed < 0}
	for i, result := range results {
		// A check that another failure kept from being judged is not a mistake of its own.
		if !result.Passed && !result.DidNotRun() && (result.Unverified == nil || i == failed) {
			grade.Failed = append(grade.Failed, i)
		}
	}
	return grade
}

// describeExercise replies with every check, and with the run of the first one that failed.
func (s *Site) describeExercise(c phrase.Catalog, play grading.Player, x *lesson.Exercise, results []grading.Result) (programReply, error) {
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
		reply.Checks = append(reply.Checks, s.describeExerciseCheck(c, x.Checks[i], result))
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
