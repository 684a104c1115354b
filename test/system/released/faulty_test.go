package released

import (
	"crypto/sha256"
	"flag"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/app/demo"
	"gongzhi/procedure"
	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// faultyData was left by the programs of b10c125, which accepted the requests of faultyStories. Today's
// programs refuse them.
var faultyData = filepath.Join("..", "testdata", "faulty.tar.gz")

var faultyFlag = flag.Bool("keep-faulty", false, "make testdata/faulty.tar.gz anew; -programs names those of b10c125")

func keepFaulty(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	data := filepath.Join(dir, "data")
	p := systemtest.Up(t, nil, data, "--demo")
	w, s := systemtest.NewTown(p.URL, demo.Password), faultyStories()
	s.Play(t, w, KeptOn.Start())
	require.False(t, t.Failed())
	k := Kept{At: w.Now(t), Stories: s.Numbers}
	p.Stop(t)
	compact(t, data)
	require.NoError(t, os.Remove(filepath.Join(data, "lock")))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kept.json"), systemtest.MustJSON(t, k), 0o644))
	pack(t, dir, faultyData)
}

// faultyStories lead to wrong results, and to cases that are stuck.
func faultyStories() *Script {
	script, day := NewScript(), Civil("2026-11-08")
	script.Election("voided chair", Chaosheng, day, 90, 85, 80, 45)
	script.on("voided chair", day.AddDays(1), Says(Chaosheng.street, "review", "object"),
		Fills(Chaosheng.street, "bar", "submit", fields{"barred": Chaosheng.names(0)}))
	script.on("voided chair", day.AddDays(1), Chaosheng.certifies()...)

	c := dengta
	script.Election("never vetted", c, day)
	for i, step := range script.steps { // another name at the final list, who wins
		switch {
		case step.story == "never vetted" && step.at.Equal(evening(day)):
			script.steps[i].acts = c.counts(
				1,
				c.votes("chair", 10, 70, 30),
				c.votes("vice_chair", 2, 65, 35),
				c.votes("member", 4, 90, 85, 80, 45),
			)
		case step.story == "never vetted" && step.at.Equal(day.AddDays(-6).Start().Add(10*time.Hour)):
			people := append(append(c.candidates("chair", 10, 11), c.candidates("vice_chair", 2, 3)...),
				c.candidates("member", 4, 7)...)
			step.acts[0] = Fills(c.Organiser, "final", "submit", fields{"people": people})
		}
	}
	script.on("never vetted", day.AddDays(1), c.certifies()...)

	for _, e := range []struct {
		story, secretary string
		in               community
		ruling           procedure.Answer
		votes            []int
	}{
		{
			story:     "six for five seats",
			secretary: "sq0101.jing",
			in:        huaiyin,
			ruling:    "agree",
			votes:     []int{35, 34, 33, 30, 20, 20},
		},
		{
			story:     "secretary not elected",
			secretary: "sq0102.duan",
			in:        shiliu,
			ruling:    "object",
			votes:     []int{22, 35, 34, 33, 30, 10},
		},
	} {
		script.partyElection(e.story, e.in, e.secretary, Civil("2026-11-11"), e.votes...)
		script.on(
			e.story,
			Civil("2026-11-11"),
			Says(e.in.street, "base", e.ruling),
			Fills(e.secretary, "session", "submit", fields{"secretary": voterName(e.in.code, 50)}),
			Says(e.in.street, "approval", "agree"),
			Says(e.secretary, "handover", "submit"),
			endsWith(procedure.Completed, ""),
		)
	}

	script.on("suppliers", Civil("2026-09-07"), ankang.registers, nuanyang.registers, linli.registers)
	void, overtyped := offers(), offers()
	void[0]["void"], overtyped[0]["price"] = true, 880_000_00
	open := Civil("2026-11-16")
	for _, p := range []struct {
		story, item, channel string
		offers               []fields
	}{
		{story: "invalid winner", item: "助餐服务", channel: "talks", offers: void},
		{story: "one valid offer", item: "助浴服务", channel: "talks", offers: offers()[:1]},
		{story: "overtyped price", item: "助洁服务", channel: "tender", offers: overtyped},
		{story: "signed past a challenge", item: "助医服务", channel: "talks", offers: offers()},
		{story: "sound tender", item: "助行服务", channel: "tender", offers: offers()},
	} {
		script.invitationBy(p.channel, 21, p.story, p.item, open, Civil("2027-03-01"))
		script.opening(p.story, open)
		script.on(p.story, open, awards(p.offers)...)
	}
	script.on("signed past a challenge", Civil("2026-11-25"), nuanyang.challenges)
	script.on("sound tender", Civil("2026-11-30"), nuanyang.challenges) // too late
	for _, story := range []string{"signed past a challenge", "sound tender"} {
		script.on(story, Civil("2026-11-30"), signs("2027-05-31")...)
	}

	script.on("self-approval", Civil("2026-09-07"), func(t *testing.T, c ScriptCase) {
		c.Numbers[c.Story] = c.File(t, "tjj.sun", "admission", systemtest.Application("自己受理", "0101"))
		task := c.Task(t, c.Number(), "formal-review", "office.qian")
		c.As(t, "office.qian").Post(t, systemtest.ActionsPath(task.ID), fields{
			"action":  "transfer",
			"opinion": "请办理。",
			"target":  fields{"unit": "XW-TJJ", "user": "tjj.sun"},
		}, nil)
		c.As(t, "tjj.sun").Post(t, systemtest.ActionsPath(task.ID), systemtest.Decision(procedure.Accept, ""), nil)
	})

	for _, story := range []string{"stuck", "stuck and withdrawn"} {
		script.on(story, Civil("2026-11-30"), Files("jd01.jin", "xw-survey", fields{
			"theme":  story,
			"places": []string{"0101"},
			"method": "随机抽样",
			"least":  10,
			"begins": "2026-12-07",
			"ends":   "9999-12-31",
		}), Says("jd01.shao", "approve", "agree"))
	}
	script.on("stuck and withdrawn", Civil("2026-12-07"), func(t *testing.T, c ScriptCase) {
		systemtest.Eventually(t, "an activity fails again and again", systemtest.SettleLimit, func() bool {
			return len(c.Inside(t, c.Number()).Pending) > 0
		})
		got := c.As(t, "jd01.jin").Post(t, "/cases/"+c.Number()+"/actions", fields{
			"action":  procedure.ActWithdraw,
			"opinion": "日期填错了。",
		}, nil)
		require.Equal(t, http.StatusAccepted, got.Status)
	})
	return script
}

// challenges writes to the buyer about the result.
func (s supplier) challenges(t *testing.T, c ScriptCase) {
	p := systemtest.Stranger(c.Base)
	submit(t, p, "/login", url.Values{"code": {s.code}, "password": {"Gys-" + c.Password}}, "")
	submit(t, p, "/cg/"+c.Number()+"/letter", url.Values{"about": {"outcome"}, "points": {"评分有误，请求复核。"}}, "")
}

// TestCasesStuckOnTheLastDateGoOn: surveys that end on 9999-12-31 could neither go on nor be ended.
func TestCasesStuckOnTheLastDateGoOn(t *testing.T) {
	if *faultyFlag {
		keepFaulty(t)
	}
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
