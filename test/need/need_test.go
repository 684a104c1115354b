package need_test

import (
	"flag"
	"fmt"
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/need"
)

// ending records how a test would have ended.
type ending struct {
	testing.TB
	skipped string
	failed  string
}

func (e *ending) Skip(args ...any)  { e.skipped = fmt.Sprint(args...) }
func (e *ending) Fatal(args ...any) { e.failed = fmt.Sprint(args...) }

func TestAMissingProgramSkipsUnlessItIsRequired(t *testing.T) {
	const advice = "no-such-program is missing: install it with: make it"
	tests := map[string]struct{ program, required, skipped, failed string }{
		"missing":                {program: "no-such-program", skipped: advice},
		"missing and required":   {program: "no-such-program", required: "1", failed: advice},
		"installed":              {program: os.Args[0]},
		"installed and required": {program: os.Args[0], required: "1"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Setenv(need.EnvRequire, test.required)
			ended := &ending{TB: t}

			need.Program(ended, test.program, "make it")

			require.Equal(t, test.skipped, ended.skipped)
			require.Equal(t, test.failed, ended.failed)
		})
	}
}

func TestOnlyShortSkipsASlowTest(t *testing.T) {
	t.Setenv(need.EnvRequire, "1")
	given := strconv.FormatBool(testing.Short())
	t.Cleanup(func() { require.NoError(t, flag.Set("test.short", given)) })

	for _, isShort := range []bool{true, false} {
		require.NoError(t, flag.Set("test.short", strconv.FormatBool(isShort)))
		ended := &ending{TB: t}

		need.Time(ended)

		require.Equal(t, isShort, ended.skipped != "")
		require.Empty(t, ended.failed)
	}
}
