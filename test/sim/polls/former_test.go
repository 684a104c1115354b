package polls

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/server/polls"
	"gongzhi/test/sim"
)

// This file has the votes and conventions that earlier releases have left running.

func TestAVoteOfEachEarlierVersionGoesOnToItsEnd(t *testing.T) {
	t.Parallel()
	for version := range len(consent.Procedure().Versions()) {
		sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
			w.AllowEarlierSteps()
			aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: justMet}
			p := fileVote(w, aim, sim.Object{"version": version + 1, "vote_only": false})
			withoutDetours(p.Case, "roll", "works")

			w.PlayOut()

			require.Equal(t, procedure.Completed, p.Case.Case.State)
			cut := noticeUntil("consent.cut.result", "result", "2030") // the permit waits for that display
			require.Equal(t, []string{cut.Rule}, sim.ViolationsInRecord(t, p.Case, cut, p.check))
		})
	}
}

func TestAConventionOfEachEarlierVersionGoesOnToItsEnd(t *testing.T) {
	t.Parallel()
	for version := range len(convention.Procedure().Versions()) {
		sim.PlayScript(t, sim.ScriptSeed, conventionModel(), func(w *sim.World) {
			w.AllowEarlierSteps()
			aim := assemblyAim{body: "representatives", threshold: quorumHeads, side: justMet}
			c := fileConventionFor(w, w.Communities[0].Code, aim, sim.Object{"version": version + 1})
			withoutDetours(c, "draft", "assembly")

			w.PlayOut()

			require.Equal(t, procedure.Completed, c.Case.State)
			cut := noticeUntil("convention.cut.notice", "notice", "2030") // the meeting waits for that display
			require.Contains(t, sim.ViolationsInRecord(t, c, cut, c.Driver.Check), cut.Rule)
		})
	}
}

func TestARollOfTheFirstVersionIsFrozenAgainstAnUpheldObjectionToo(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		w.AllowEarlierSteps()
		p := fileMisnamedVoteWith(w, sim.Object{"version": 1})

		freezeAgainstUpheldObjection(t, p)

		require.Equal(t, []string{"scheme"}, sim.OpenStageNames(p.Case))
	})
}

func TestOnlyALargerChangeRestartsTheDisplayOfARollThatPrecedesItsNotice(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		w.AllowEarlierSteps()
		p := fileMisnamedVoteWith(w, sim.Object{"version": 2}) // its notice gives owners their 15 days
		displayRoll(p)
		first := *p.Waiting("roll").Until
		warnsOfRestart := func(areas ...int64) bool {
			var report polls.RollReport
			p.organiser().Upload("/polls/"+p.Number+"/roll/check", nil, writeHomes(w, areas...).upload()).Into(&report)
			return report.RestartsDisplay
		}
		require.False(t, warnsOfRestart(81_00, 90_00))
		require.True(t, warnsOfRestart(81_00, 91_00))

		p.W.Advance(p.W.Now().AddDate(0, 0, 7))
		importHomes(p, 81_00, 90_00)
		require.True(t, first.Equal(*p.Waiting("roll").Until))
		importHomes(p, 81_00, 91_00)
		require.True(t, first.Before(*p.Waiting("roll").Until), "both homes have changed since the display began")

		passWait(p.Case, "roll")
		p.upholdRollObjection()
		p.W.Advance(p.W.Now().AddDate(0, 0, 1))
		importHomes(p, 75_10, 91_00)
		p.W.LoseEngine()
		sim.SendAnswer(p.Case, "roll-objections", procedure.Submit, sim.Reply{}).Must()
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "frozen")[0], "第 4 版", "有少量更正")
	})
}

// fileWithLateEntry files a vote as the releases did whose form had the switch late_entry, which pinned entryDays.
func fileWithLateEntry(w *sim.World, entryDays int) *consentPoll {
	intakes := w.Program.Cases.Intakes
	today := intakes[consent.Kind]
	defer func() { intakes[consent.Kind] = today }()

	former := today
	former.Inherit = func(_ context.Context, form []byte) ([]byte, error) {
		return fmt.Appendf(nil, `{"late_entry":%t,%s`, entryDays > 0, form[1:]), nil
	}
	former.File = func(
		ctx context.Context, form []byte, who procedure.Filer, now time.Time,
	) (procedure.Filing, string, error) {
		filing, title, err := today.File(ctx, form, who, now)
		days := jsontree.NewPatch([]byte(`{"entry_days":-1}`), fmt.Appendf(nil, `{"entry_days":%d}`, entryDays))
		filing.Facts = days.Overwrite(filing.Facts)
		return filing, title, err
	}
	intakes[consent.Kind] = former

	return fileMisnamedVote(w)
}

func TestAVoteWithTheSwitchForLateEntryIsCorrectedAndKeepsItsDays(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		for _, days := range []int{0, entryDays} {
			p := fileWithLateEntry(w, days)
			require.Equal(t, days > 0, p.Form()["late_entry"])

			sim.CorrectAndConfirm(p.Case, sim.Object{"title": "屋面改造", "extension": 10})
			reachScheme(p)
			publishScheme(p, p.organiser().Attach())

			notice := sim.NoticeTexts(p.Case, "vote")[0]
			require.Equal(t, "望江花园：屋面改造", p.poll().Title)
			require.Equal(t, days > 0, strings.Contains(notice, "截止后 3 日内录入"), notice)
		}
	})
}
