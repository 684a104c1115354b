package system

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
)

// faultyData was left by the programs of b10c125, which accepted the requests of faultyStories. Today's
// programs refuse them.
var faultyData = filepath.Join("testdata", "faulty.tar.gz")

var faultyFlag = flag.Bool("keep-faulty", false, "make testdata/faulty.tar.gz anew; -programs names those of b10c125")

func keepFaulty(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	data := filepath.Join(dir, "data")
	p := up(t, nil, data, "--demo")
	w, s := newTown(p.url, demo.Password), faultyStories()
	s.play(t, w, keptOn.Start())
	require.False(t, t.Failed())
	k := kept{At: w.now(t), Stories: s.numbers}
	p.stop(t)
	compact(t, data)
	require.NoError(t, os.Remove(filepath.Join(data, "lock")))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kept.json"), mustJSON(t, k), 0o644))
	pack(t, dir, faultyData)
}

// faultyStories lead to wrong results, and to cases that are stuck.
func faultyStories() *script {
	script, day := newScript(), civil("2026-11-08")
	script.election("voided chair", chaosheng, day, 90, 85, 80, 45)
	script.on("voided chair", day.AddDays(1), says(chaosheng.street, "review", "object"),
		fills(chaosheng.street, "bar", "submit", fields{"barred": chaosheng.names(0)}))
	script.on("voided chair", day.AddDays(1), chaosheng.certifies()...)

	c := dengta
	script.election("never vetted", c, day)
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
			step.acts[0] = fills(c.organiser, "final", "submit", fields{"people": people})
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
		script.partyElection(e.story, e.in, e.secretary, civil("2026-11-11"), e.votes...)
		script.on(
			e.story,
			civil("2026-11-11"),
			says(e.in.street, "base", e.ruling),
			fills(e.secretary, "session", "submit", fields{"secretary": voterName(e.in.code, 50)}),
			says(e.in.street, "approval", "agree"),
			says(e.secretary, "handover", "submit"),
			endsWith(procedure.Completed, ""),
		)
	}

	script.on("suppliers", civil("2026-09-07"), ankang.registers, nuanyang.registers, linli.registers)
	void, overtyped := offers(), offers()
	void[0]["void"], overtyped[0]["price"] = true, 880_000_00
	open := civil("2026-11-16")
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
		script.invitationBy(p.channel, 21, p.story, p.item, open, civil("2027-03-01"))
		script.opening(p.story, open)
		script.on(p.story, open, awards(p.offers)...)
	}
	script.on("signed past a challenge", civil("2026-11-25"), nuanyang.challenges)
	script.on("sound tender", civil("2026-11-30"), nuanyang.challenges) // too late
	for _, story := range []string{"signed past a challenge", "sound tender"} {
		script.on(story, civil("2026-11-30"), signs("2027-05-31")...)
	}

	script.on("self-approval", civil("2026-09-07"), func(t *testing.T, c scriptCase) {
		c.numbers[c.story] = c.file(t, "tjj.sun", "admission", application("自己受理", "0101"))
		task := c.task(t, c.number(), "formal-review", "office.qian")
		c.as(t, "office.qian").post(t, actions(task.ID), fields{
			"action":  "transfer",
			"opinion": "请办理。",
			"target":  fields{"unit": "XW-TJJ", "user": "tjj.sun"},
		}, nil)
		c.as(t, "tjj.sun").post(t, actions(task.ID), decision(procedure.Accept, ""), nil)
	})

	for _, story := range []string{"stuck", "stuck and withdrawn"} {
		script.on(story, civil("2026-11-30"), files("jd01.jin", "xw-survey", fields{
			"theme":  story,
			"places": []string{"0101"},
			"method": "随机抽样",
			"least":  10,
			"begins": "2026-12-07",
			"ends":   "9999-12-31",
		}), says("jd01.shao", "approve", "agree"))
	}
	script.on("stuck and withdrawn", civil("2026-12-07"), func(t *testing.T, c scriptCase) {
		eventually(t, "an activity fails again and again", settleLimit, func() bool {
			return len(c.inside(t, c.number()).Pending) > 0
		})
		got := c.as(t, "jd01.jin").post(t, "/cases/"+c.number()+"/actions", fields{
			"action":  procedure.ActWithdraw,
			"opinion": "日期填错了。",
		}, nil)
		require.Equal(t, http.StatusAccepted, got.Status)
	})
	return script
}

// challenges writes to the buyer about the result.
func (s supplier) challenges(t *testing.T, c scriptCase) {
	p := stranger(c.base)
	submit(t, p, "/login", url.Values{"code": {s.code}, "password": {"Gys-" + c.password}}, "")
	submit(t, p, "/cg/"+c.number()+"/letter", url.Values{"about": {"outcome"}, "points": {"评分有误，请求复核。"}}, "")
}

// TestCasesStuckOnTheLastDateGoOn: surveys that end on 9999-12-31 could neither go on nor be ended.
func TestCasesStuckOnTheLastDateGoOn(t *testing.T) {
	if *faultyFlag {
		keepFaulty(t)
	}
	t.Parallel()
	dir, k := openKept(t, faultyData)
	w := newTown(up(t, nil, filepath.Join(dir, "data"), "--demo").url, demo.Password)
	eventually(t, "the withdrawal that was waiting is carried out", sweepLimit, func() bool {
		return w.look(t, k.Stories["stuck and withdrawn"]).Case.State == procedure.Withdrawn
	})
	w.task(t, k.Stories["stuck"], "collect", "wg0101.gu")
	withdraws("jd01.jin")(t, scriptCase{w, k.Stories, "stuck"})
}

var namedCase = regexp.MustCompile(`(?m)^  (\S+) 第 \d+ 条：.*（([a-z_.]+)）$`)

// TestVerifyNamesWrongResults: verify all names each wrong result that the release has stored, no other case,
// and changes nothing.
func TestVerifyNamesWrongResults(t *testing.T) {
	t.Parallel()
	dir, k := openKept(t, faultyData)
	data := filepath.Join(dir, "data")
	must(t, "migrate", "--data", data)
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
		out, exit := runs(t, "", "verify", "all", "--data", data)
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

	must(t, "backup", filepath.Join(dir, "backup.zip"), "--data", data)
	must(t, "restore", filepath.Join(dir, "backup.zip"), "--data", filepath.Join(dir, "restored"))

	require.NoError(t, os.Remove(filepath.Join(data, "ballot.key")))
	delete(want, k.Stories["overtyped price"])
	delete(want, k.Stories["signed past a challenge"])
	require.Contains(t, named(), "没有核对网上递交的报价和质疑")
	require.NoFileExists(t, filepath.Join(data, "ballot.key"))
}
