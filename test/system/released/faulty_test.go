package released

import (
	"crypto/sha256"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// faultyData was left by the programs of b10c125, which accepted requests that today's programs refuse. Its stories led
// to the wrong results that TestVerifyNamesWrongResults lists, and to two surveys that are stuck. The story "sound
// tender" is a control: its challenge came too late, so it was right to sign.
var faultyData = filepath.Join("..", "testdata", "faulty.tar.gz")

// TestCasesStuckOnTheLastDateGoOn: surveys that end on 9999-12-31 could neither go on nor be ended.
func TestCasesStuckOnTheLastDateGoOn(t *testing.T) {
	t.Parallel()
	dir, k := OpenKept(t, faultyData)
	w := systemtest.NewTown(systemtest.Up(t, nil, filepath.Join(dir, "data"), "--demo").URL, demo.Password)
	systemtest.Eventually(t, "the withdrawal that was waiting is carried out", systemtest.SweepLimit, func() bool {
		return w.Look(t, k.Stories["stuck and withdrawn"]).Case.State == procedure.Withdrawn
	})
	w.Task(t, k.Stories["stuck"], "collect", "wg0101.gu")
	withdraws("jd01.jin")(t, ScriptCase{w, k.Stories, "stuck"})
}

var namedCase = regexp.MustCompile(`(?m)^  (\S+) 第 \d+ 条：.*（([a-z_.]+)）$`)

// TestVerifyNamesWrongResults: verify all names each wrong result that the release has stored, no other case,
// and changes nothing.
func TestVerifyNamesWrongResults(t *testing.T) {
	t.Parallel()
	dir, k := OpenKept(t, faultyData)
	data := filepath.Join(dir, "data")
	systemtest.Must(t, "migrate", "--data", data)
	want := map[string]string{}
	for story, code := range map[string]string{
		"voided chair":            "election.voided",
		"never vetted":            "election.unvetted",
		"six for five seats":      "election.seats",
		"secretary not elected":   "party.leader",
		"invalid winner":          "purchase.invalid",
		"one valid offer":         "purchase.too_few",
		"overtyped price":         "purchase.price",
		"signed past a challenge": "purchase.challenge",
		"self-approval":           "self_approval",
	} {
		want[k.Stories[story]] = code
	}
	named := func() (out string) {
		out, exit := systemtest.Run(t, "", "verify", "all", "--data", data)
		require.Equal(t, 2, exit, out)
		require.Contains(t, out, "记录完整，没有改动")
		got := map[string]string{}
		for _, m := range namedCase.FindAllStringSubmatch(out, -1) {
			got[m[1]] += m[2]
		}
		require.Equal(t, want, got, out)
		return out
	}
	stored := func() [32]byte {
		return sha256.Sum256(filetest.Read(t, filepath.Join(data, "gongzhi.db")))
	}
	before := stored()
	t.Log(named())
	require.Equal(t, before, stored())

	systemtest.Must(t, "backup", filepath.Join(dir, "backup.zip"), "--data", data)
	systemtest.Must(t, "restore", filepath.Join(dir, "backup.zip"), "--data", filepath.Join(dir, "restored"))

	require.NoError(t, os.Remove(filepath.Join(data, "ballot.key")))
	delete(want, k.Stories["overtyped price"])
	delete(want, k.Stories["signed past a challenge"])
	require.Contains(t, named(), "没有核对网上递交的报价和质疑")
	require.NoFileExists(t, filepath.Join(data, "ballot.key"))
}
