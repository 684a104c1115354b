package system

import (
	"encoding/json"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/examples"
	"gongzhi/test/need"
	"gongzhi/test/system/systemtest"
)

func TestTheTourOfTheAPI(t *testing.T) {
	t.Parallel()
	need.Program(t, "curl", "make need-jq")
	need.Program(t, "jq", "make need-jq")
	program, town := systemtest.Demonstration(t)
	runTour := func() (string, error) {
		out, err := exec.CommandContext(t.Context(), "../../examples/tour.sh", program.URL).CombinedOutput()
		return string(out), err
	}
	fileExample := func(kind, login string) {
		town.As(t, login).Post(t, "/cases", json.RawMessage(examples.Filing(kind)), nil)
	}

	// The README files these two before the tour.
	fileExample("consent", "sq0101.tao")
	fileExample("election", "jd02.wei")

	out, err := runTour()
	require.NoError(t, err, out)
	for _, shown := range []string{
		`{"kind":"red",`,
		`{"kind":"overdue","state":"resolved"}`,
		`"stage":"funding"`,
		`{"outcome":"passed","tests":[{"met":true,"shown":"75.00%（6/8）"}]}`,
		`"kind":"election","state":"running"`,
		`"kind":"purchase","state":"running"`,
	} {
		require.Contains(t, out, shown)
	}

	// The unchanged examples are still accepted after the tour.
	fileExample("admission", "tjj.sun")
	fileExample("purchase", "jd02.wei")

	out, err = runTour()
	require.Error(t, err, out)
	require.Contains(t, out, "To start afresh")

	require.Contains(t, program.Out.String(), "The demo is ready. Open "+program.URL)
}
