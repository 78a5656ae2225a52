package filecheck

import (
	"context"
	"errors"
	"slices"
	"testing"

	"lockstep/server/checker/drivergen"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

var errPlayer = errors.New("the player has stopped")

// stoppedPlayer fails every run with errPlayer.
type stoppedPlayer struct{}

func (stoppedPlayer) Play(context.Context, *run.Run, trace.Time, func([]trace.Event)) error {
	return errPlayer
}

// checkerWithoutRuns returns a checker that has used up its budget.
func checkerWithoutRuns(t *testing.T) *checker {
	return &checker{ctx: t.Context(), player: stoppedPlayer{}}
}

// checkerWithStoppedPlayer returns a checker whose next run fails.
func checkerWithStoppedPlayer(t *testing.T) *checker {
	return &checker{ctx: t.Context(), player: stoppedPlayer{}, budget: DefaultMaxRuns}
}

func judgedPath(result drivergen.Result, findings ...lockcheck.Finding) *Path {
	return &Path{Result: &result, Report: &lockcheck.Report{Findings: findings}}
}

func sharedToken(severity lockcheck.Severity, token string) lockcheck.Finding {
	return lockcheck.Finding{ID: requirements.UniqueToken, Severity: severity, Story: lockcheck.NewText("story", "token", token)}
}

func TestATokenThatTheDriverMadeUpIsDoubted(t *testing.T) {
	const driver = `new Lock({ owner: 'worker', tag: 'w' })`
	for _, tt := range []struct {
		name               string
		finding            lockcheck.Finding
		ownDriver          string
		doubted, withdrawn bool
	}{
		{name: "an error", finding: sharedToken(lockcheck.Error, "worker"), doubted: true},
		{name: "a warning", finding: sharedToken(lockcheck.Warning, "worker"), withdrawn: true},
		{name: "another token", finding: sharedToken(lockcheck.Error, "locked")},
		{name: "one character", finding: sharedToken(lockcheck.Error, "w")},
		{name: "the user's driver", finding: sharedToken(lockcheck.Error, "worker"), ownDriver: driver},
	} {
		c := checkerWithoutRuns(t)
		c.job.Driver = tt.ownDriver
		p := judgedPath(drivergen.Result{Source: driver}, tt.finding)

		doubts, err := c.findDoubts(p)
		if err != nil || (len(doubts) > 0) != tt.doubted {
			t.Errorf("%s: got %d doubts, %v", tt.name, len(doubts), err)
		}
		skipped := slices.Contains(notChecked(p.Report), requirements.UniqueToken)
		if skipped != tt.withdrawn || hasFinding(p.Report, requirements.UniqueToken) == tt.withdrawn {
			t.Errorf("%s: the report is %+v", tt.name, p.Report)
		}
	}
}

func TestAReadingThatCannotBePlayed(t *testing.T) {
	result := drivergen.Result{Readings: []drivergen.Reading{{Program: correct}, {Program: correct}}}
	overlap := lockcheck.Finding{ID: requirements.MutualExclusion, Severity: lockcheck.Error}

	if doubts, err := checkerWithoutRuns(t).findDoubts(judgedPath(result, overlap)); err != nil || len(doubts) != 1 {
		t.Errorf("without runs: got %d doubts, %v", len(doubts), err)
	}
	if _, err := checkerWithStoppedPlayer(t).findDoubts(judgedPath(result, overlap)); !errors.Is(err, errPlayer) {
		t.Errorf("with a stopped player: got %v", err)
	}
}

func TestNothingPassesIfAGuessedCallCannotBeOmitted(t *testing.T) {
	stolen := lockcheck.Finding{ID: requirements.OwnerOnlyRelease, Severity: lockcheck.Error}
	p := judgedPath(drivergen.Result{Purposes: []drivergen.Reading{{Program: correct}}}, stolen)
	p.Report.Passed = []requirements.ID{requirements.MutualExclusion}

	if err := checkerWithoutRuns(t).tryWithoutGuessedCalls(p); err != nil {
		t.Fatal(err)
	}
	if len(p.Report.Passed) > 0 {
		t.Errorf("%v passed, want nothing", p.Report.Passed)
	}
}

func TestAGapThatCannotBePlayed(t *testing.T) {
	p := judgedPath(drivergen.Result{Gaps: []drivergen.Gap{{Decides: drivergen.Token, Program: correct}}})
	p.Report.Passed = []requirements.ID{requirements.UniqueToken}

	err := checkerWithoutRuns(t).closeGaps(p)
	if err != nil || len(p.Report.Findings) > 0 || len(p.Report.Passed) > 0 {
		t.Errorf("without runs: got %+v, %v", p.Report, err)
	}
	if err := checkerWithStoppedPlayer(t).closeGaps(p); !errors.Is(err, errPlayer) {
		t.Errorf("with a stopped player: got %v", err)
	}
}

func TestAFurtherPathThatCannotBePlayed(t *testing.T) {
	nearLimit := checkerWithStoppedPlayer(t)
	nearLimit.runs = nearLimit.budget / 2

	for name, tt := range map[string]struct {
		checker *checker
		want    error
	}{
		"without runs":          {checkerWithoutRuns(t), nil},
		"with few runs":         {nearLimit, nil},
		"with a stopped player": {checkerWithStoppedPlayer(t), errPlayer},
	} {
		o := &Outcome{Paths: []*Path{judgedPath(drivergen.Result{})}}
		added, err := tt.checker.addPath(o, judgedPath(drivergen.Result{Program: correct}), keepsPasses)
		if added || len(o.Paths) != 1 || !errors.Is(err, tt.want) {
			t.Errorf("%s: got %v, %v and %d paths", name, added, err, len(o.Paths))
		}
	}
}

func TestAMarkerMustAdmitOnlyOneClient(t *testing.T) {
	question := new(drivergen.Text)
	overlap := lockcheck.Finding{ID: requirements.MutualExclusion, Severity: lockcheck.Error}
	leak := lockcheck.Finding{ID: requirements.ReleaseOnError, Severity: lockcheck.Error}

	marker := judgedPath(drivergen.Result{Marker: question}, overlap, leak)
	checkerWithoutRuns(t).allowForMarker(marker)
	if got := errorsOf(marker.Report); got != "mutual-exclusion 0" || len(marker.Report.Findings) != 2 {
		t.Errorf("a marker has %+v", marker.Report.Findings)
	}

	flag := judgedPath(drivergen.Result{Flag: question}, overlap, leak)
	checkerWithoutRuns(t).allowForMarker(flag)
	if flag.Report.HasErrors() || len(flag.Report.Findings) != 1 {
		t.Errorf("a flag has %+v", flag.Report.Findings)
	}
}
