package polls

import (
	"encoding/json"
	"maps"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/test/sim"
)

// This file files votes as a program does that sends only the required fields.

func requiredFields() sim.Object {
	return sim.Object{
		"animal":   ownersVote,
		"estate":   "望江花园",
		"title":    "屋面改造",
		"question": "是否同意改造方案？",
		"proposer": "residents_committee",
	}
}

// dissentersArea is the area of the first home, which no other has.
const dissentersArea = 188_10

// openPlainVote opens a vote of six homes, whose roll also has four parking spaces of other people. It returns the
// voters' letters. The first four homes make the quorum.
func openPlainVote(w *sim.World) (*consentPoll, []consentLetter) {
	return openPlainVoteOf(w, dissentersArea, 190_00, 191_00, 192_00, 93_00, 94_00)
}

// openPlainVoteOf is openPlainVote for homes of other areas.
func openPlainVoteOf(w *sim.World, areas ...int64) (*consentPoll, []consentLetter) {
	p := fileUndriven(w.Actor("0101", procedure.CommunityDirector), requiredFields())
	sim.SendAnswer(p.Case, "advice", procedure.Agree, sim.Reply{}).Must()

	roll := writeHomes(w, areas...)
	for range 4 {
		roll.addUnit(parkingUnit, 12_00, roll.newPerson())
	}
	importRollFile(p, roll)

	sim.SendAnswer(p.Case, "roll", procedure.Publish, sim.Reply{}).Must()
	publishScheme(p, p.organiser().Attach())
	passWait(p.Case, "roll")
	sim.SendAnswer(p.Case, "roll-objections", procedure.Submit, sim.Reply{}).Must()
	passWait(p.Case, "notice")

	var letters struct{ Items []consentLetter }
	p.post("/letters", sim.Object{"limit": 200}).Into(&letters)
	return p, letters.Items
}

func TestAPlainOwnersVoteHasProxiesAndAnExtensionAndNoParkingSpaces(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p, letters := openPlainVote(w)

		require.Len(t, letters, 6)
		require.EqualValues(t, mandatesPerAgent, p.poll().Proxies)
		require.Equal(t, 7, p.poll().Extension)
	})
}

func TestACodeAloneNeitherReadsNorChangesABallotOfAPlainVote(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		_, letters := openPlainVote(w)
		code := letters[0].Code
		var cast struct{ Tracker string }
		w.Stranger("voter").Post("/vote/cast", sim.Object{"code": code, "choice": "no"}).Must().Into(&cast)

		const choice = `"choice":"no"`
		printer := w.Stranger("printer")
		require.False(t, printer.Post("/vote/open", sim.Object{"code": code}).Must().Mentions(choice))
		require.False(t, printer.Post("/vote/cast", sim.Object{"code": code, "choice": "yes"}).OK())

		withReceipt := sim.Object{"code": code, "receipt": cast.Tracker}
		require.True(t, w.Stranger("voter").Post("/vote/open", withReceipt).Must().Mentions(choice))
	})
}

func TestAPlainVoteCountsThePaperOfTheNextMorningAndHidesTheDissentersArea(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p, letters := openPlainVote(w)
		for i, choice := range []string{"no", "yes", "yes", "yes"} {
			w.Stranger("voter").Post("/vote/cast", sim.Object{"code": letters[i].Code, "choice": choice}).Must()
		}

		passWait(p.Case, voting.VotingClock)
		w.Advance(w.Now().Add(9 * time.Hour))
		first, second := p.twoOrganisers()
		for _, letter := range letters[4:] {
			paper := sim.Object{"voter": letter.No, "choice": "yes"}
			first.Post("/polls/"+p.Number+"/sheets", paper).Must()
			second.Post("/polls/"+p.Number+"/sheets", paper).Must()
		}

		sim.SendAnswer(p.Case, "count", procedure.Submit, sim.Reply{By: first}).Must()
		sim.SendAnswer(p.Case, "witness", procedure.Agree, sim.Reply{}).Must()

		result := p.poll().Result
		require.EqualValues(t, votePassed, result.Verdict.Outcome, "without the papers, the area falls short")
		require.EqualValues(t, 5, result.Totals.Yes.Heads)
		require.EqualValues(t, dissentersArea, result.Totals.No.Area)

		published, err := json.Marshal(readPublicPoll(p).Result)
		require.NoError(t, err)
		require.Contains(t, string(published), `"passed"`)
		for _, area := range []string{"18810", "188.10", "76000", "760.00"} { // hers, and that of all others
			require.NotContains(t, string(published)+sim.NoticeTexts(p.Case, "provisional")[0], area)
		}
	})
}

func TestAPlainVoteWhoseQuorumIsOnPaperIsNotExtended(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p, letters := openPlainVoteOf(w, 80_00, 81_00, 90_00, 91_00, 82_00, 83_00)
		for _, letter := range letters[2:4] {
			w.Stranger("voter").Post("/vote/cast", sim.Object{"code": letter.Code, "choice": "yes"}).Must()
		}
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "vote")[0], "登记的张数一并计算")

		isAsked := func() bool { return p.organiser().Get("/duties").Must().Mentions("已收到的纸质票") }
		require.False(t, isAsked())
		w.Advance(p.poll().Closes.Add(-7 * time.Hour))
		require.True(t, isAsked())
		p.post("/sheets/received", sim.Object{"ballots": 2}).Must()
		require.False(t, isAsked())

		passWait(p.Case, voting.VotingClock)
		w.Advance(w.Now().Add(9 * time.Hour))
		first, second := p.twoOrganisers()
		for _, letter := range letters[:2] {
			paper := sim.Object{"voter": letter.No, "choice": "yes"}
			first.Post("/polls/"+p.Number+"/sheets", paper).Must()
			second.Post("/polls/"+p.Number+"/sheets", paper).Must()
		}
		late := sim.Object{"code": letters[4].Code, "choice": "no"}
		require.False(t, w.Stranger("voter").Post("/vote/cast", late).OK())

		sim.SendAnswer(p.Case, "count", procedure.Submit, sim.Reply{By: first}).Must()
		task := sim.OpenTask(p.Case, "witness")
		brief := w.Actor(task.Holder.Unit, task.Holder.Role).Get("/cases/" + p.Number).Must()
		require.True(t, brief.Mentions("纸质票 2 张；此后录入 2 张"))
		require.True(t, brief.Mentions("尚未计入的 2 张表决票"))

		result := p.poll().Result
		require.EqualValues(t, votePassed, result.Verdict.Outcome)
		require.Equal(t, []int64{4, 0}, []int64{result.Totals.Yes.Heads, result.Totals.No.Heads})
	})
}

func TestASettingThatIsOffStaysOffThroughCorrections(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		off := sim.Object{"exclude_parking": false, "proxy": false, "extension": 0}
		form := requiredFields()
		maps.Copy(form, off)
		p := fileUndriven(w.Actor("0101", procedure.CommunityDirector), form)

		sim.CorrectAndConfirm(p.Case, sim.Object{"hidden": false, "revisable": false})
		sim.CorrectAndConfirm(p.Case, sim.Object{"title": "屋面防水改造"})

		terms := p.poll().Terms
		require.Equal(t, "望江花园：屋面防水改造", terms.Title)
		require.Zero(t, terms.Proxies)
		require.Zero(t, terms.Extension)
		require.False(t, terms.Options.ExcludeParking)
		require.False(t, terms.Hidden)
		require.False(t, terms.Revisable)
	})
}

func TestASettingThatTheStoredFormOmitsIsSwitchedOff(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		intake := w.Program.Cases.Intakes[consent.Kind]
		todays := intake.Defaults
		intake.Defaults = func(form []byte) map[string]any { // earlier releases stored no default
			defaults := todays(form)
			defaults["hidden"] = nil
			return defaults
		}
		w.Program.Cases.Intakes[consent.Kind] = intake
		p := fileUndriven(w.Actor("0101", procedure.CommunityDirector), requiredFields())
		require.NotContains(t, p.Form(), "hidden")
		require.True(t, sim.Correct(p.Case, p.organiser(), sim.Object{"hidden": true}).Says("correction.unchanged"))

		sim.CorrectAndConfirm(p.Case, sim.Object{"hidden": false})
		require.False(t, p.poll().Hidden)
		var view corrections.CorrectionsView
		p.organiser().Get("/cases/" + p.Number + "/corrections").Must().Into(&view)
		change := procedure.ChangedValue{Field: "hidden", Title: "截止前不公开各选项的票数", Was: "是", Now: "否"}
		require.Equal(t, []procedure.ChangedValue{change}, view.Made[0].Changes)

		sim.CorrectAndConfirm(p.Case, sim.Object{"hidden": true})
		require.True(t, p.poll().Hidden)
	})
}

func TestANewVoteHasNoSwitchForLateEntry(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		form := requiredFields()
		form["late_entry"] = false

		_, r := w.File(w.Actor("0101", procedure.CommunityDirector), "consent", form)

		require.Equal(t, http.StatusUnprocessableEntity, r.Status)
		require.True(t, r.Mentions("late_entry"))
	})
}

func TestTheWitnessIsWarnedOfAVoteThatShowsItsTotals(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: justMet}
		p := fileVote(w, aim, sim.Object{"hidden": false})
		withoutDetours(p.Case, "roll")
		sim.StepTo(p.Case, "witness")

		witness := w.Actor(p.Case.Case.Unit, procedure.Witness)
		require.True(t, witness.Get("/cases/"+p.Number).Must().Mentions("consent.late_entry"))
	})
}
