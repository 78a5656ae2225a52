package releasetest

import (
	"context"
	"os"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"lockstep/server/cli"
	"lockstep/server/testing/clitest"
)

type fields = map[string]any

type testServer = clitest.Server

var (
	mustRun            = clitest.Main(cli.Run).MustRun
	serveWithoutExpiry = clitest.Main(cli.Run).ServeWithoutExpiry
	mustSucceed        = clitest.MustSucceed
	wantContains       = clitest.WantContains
	classwork          = clitest.Classwork
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){
		"lockstep": func() { os.Exit(cli.Run(context.Background(), os.Args[1:], os.Stdout, os.Stderr)) },
	})
}
