package polls

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// withoutDetours has everybody give the first answer that leads on, except in the stages that need the model's input.
func withoutDetours(c *sim.Case, stages ...string) {
	answer := c.Driver.Answer
	c.Driver.Answer = func(t *sim.Turn) {
		if slices.Contains(stages, t.Task.Stage) {
			answer(t)
		}
	}
}

// noticeUntil moves the last day of each notice of a kind to the first day of a year.
func noticeUntil(rule, what, year string) sim.RecordFault {
	return sim.RecordFault{
		Rule: rule,
		On:   `"what":"` + what + `"`,
		From: `"until":"[\d-]+"`,
		To:   `"until":"` + year + `-01-01"`,
	}
}

func TestEachThresholdDecidesAVote(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		var polls []*consentPoll
		for _, aim := range voteAims() {
			p := fileVote(w, aim, sim.Object{"vote_only": true})
			withoutDetours(p.Case, "roll", "certify")
			polls = append(polls, p)
		}
		w.PlayOut()
		ends := map[string]procedure.CaseState{justMet: procedure.Completed, justShort: procedure.Rejected}
		for _, p := range polls {
			require.Positive(t, w.Coverage[p.aim.key()], p.aim.key())
			require.Equal(t, ends[p.aim.side], p.Case.Case.State, p.aim.key())
		}
	})
}

func TestConsecutiveCasesTakeEveryAim(t *testing.T) {
	t.Parallel()
	var aims []int
	for n := range 33 {
		aims = append(aims, n)
		var taken []int
		for earlier := range aims {
			taken = append(taken, nextAim(&sim.World{Cases: make([]*sim.Case, earlier)}, aims))
		}
		require.ElementsMatch(t, aims, taken)
	}
}

func TestTheModelKnowsEveryVoteRule(t *testing.T) {
	t.Parallel()
	var schema struct {
		Properties struct {
			Rule struct{ OneOf []struct{ Const string } }
		}
	}
	require.NoError(t, json.Unmarshal(consent.Procedure().Schema, &schema))
	var offered []string
	for _, rule := range schema.Properties.Rule.OneOf {
		if !strings.HasPrefix(rule.Const, "local.") { // the simulated district offers no share of its own
			offered = append(offered, rule.Const)
		}
	}
	require.ElementsMatch(t, offered, slices.Collect(maps.Keys(voteRules)))
}

// TestVoteInvariantsNoticeFaults spoils the responses and the record of one vote that has passed.
func TestVoteInvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		aim := voteAim{rule: "seed75.of_participating", threshold: consentHeads, side: justMet}
		p := fileVote(w, aim, sim.Object{
			"counting":    "household",
			"affects_all": true,
			"vote_only":   false,
			"extension":   0,
		})
		withoutDetours(p.Case, "roll", "works")
		w.PlayOut()
		require.Equal(t, procedure.Completed, p.Case.Case.State)

		for rule, f := range map[string]sim.PlantedFault{
			"consent.totals":    {On: "GET /polls/", From: `"abstain":\{"heads":`, To: `"abstain":{"heads":-1,"was":`},
			"consent.threshold": {On: "GET /polls/", From: `"strict":true`, To: `"strict":false`},
			"consent.result":    {On: "GET /polls/", From: `"outcome":"passed"`, To: `"outcome":"invalid"`},
			"consent.art278":    {On: "GET /polls/", From: `"satisfied":false`, To: `"satisfied":true`},
			"consent.open":      {On: "GET /polls/", From: `"state":"final"`, To: `"state":"open"`},
		} {
			require.Equal(t, []string{rule}, sim.ViolationsWithFault(p.Case, f, p.check))
		}

		for _, f := range []sim.RecordFault{
			noticeUntil("consent.display.roll", "roll", "2020"),
			noticeUntil("consent.display.vote", "vote", "2020"),
			noticeUntil("consent.display.provisional", "provisional", "2020"),
			noticeUntil("consent.display.result", "result", "2020"),
			noticeUntil("consent.cut.vote", "vote", "2030"),
			noticeUntil("consent.cut.provisional", "provisional", "2030"),
			{Rule: "consent.cut.window", From: `00:00 至 \d{4}`, To: "00:00 至 2020"},
			{Rule: "consent.cut.window", From: `00:00 至 \d{4}`, To: "00:00 至 2030"},
			{Rule: "consent.unapproved", From: `"stage":"meeting"`, To: `"stage":"other"`},
			{Rule: "consent.stopped", From: `"stage":"accounts"`, To: `"stage":"other"`},
			{Rule: "consent.unreviewed", From: `"stage":"deliberation"`, To: `"stage":"other"`},
		} {
			require.Equal(t, []string{f.Rule}, sim.ViolationsInRecord(t, p.Case, f, p.check))
		}

		longRoll := noticeUntil("consent.cut.roll", "roll", "2030")
		require.Equal(t, []string{longRoll.Rule, "consent.cut.between"},
			sim.ViolationsInRecord(t, p.Case, longRoll, p.check))

		for rule, spoil := range map[string]func(p *consentPoll){
			"consent.cut.correction": func(p *consentPoll) { p.imported = w.Now() },
			"consent.extension":      func(p *consentPoll) { p.heldBack = true },
			"consent.unapproved":     func(p *consentPoll) { p.choices = nil },
		} {
			spoiled := *p
			spoil(&spoiled)
			require.Contains(t, sim.ViolationsOf(w, spoiled.check), rule)
		}
	})
}

// TestBallotAndFilingInvariantsNoticeFaults has the program give the wrong answer to letters, ballots and filings.
func TestBallotAndFilingInvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		aim := voteAim{rule: "lift.two_thirds_heads", threshold: consentHeads, side: justShort}
		p := fileVote(w, aim, nil)
		withoutDetours(p.Case, "roll")
		sim.StepUntil(p.Case, func() bool { return p.Waiting("notice") != nil && p.poll().Frozen })
		notices := func(rule string, f sim.PlantedFault, action func()) {
			t.Helper()
			require.Equal(t, []string{rule}, sim.ViolationsWithFault(p.Case, f, action))
		}
		notices("consent.voters", sim.PlantedFault{On: "/letters", From: "1-1-101", To: "1-1-100"}, func() {
			other := *p
			other.printLetters()
		})
		p.printLetters() // so that the model knows that they are printed, and does not look for the duty
		w.PlayOut()

		// The vote has closed, so the program refuses each of these ballots.
		for _, way := range ballotWays {
			f := sim.PlantedFault{}
			if slices.Contains(refusedBallots, way) {
				f = sim.PlantedFault{On: "/vote/cast", Status: http.StatusOK}
			}
			notices("consent.ballot."+way, f, func() { p.castOnline(way, p.anyHome(), "yes") })
		}

		notices("consent.cool-off", sim.PlantedFault{
			On:          "POST /cases",
			RequestEdit: [2]string{"期改造", "期新方案"},
		}, func() { tryLostScheme(w) })
		allSign := [2]string{
			`"petition_all_heads":(\d+)(.*)"petition_heads":\d+`,
			`"petition_all_heads":$1$2"petition_heads":$1`,
		}
		notices("consent.petition", sim.PlantedFault{On: "POST /cases", RequestEdit: allSign}, func() {
			form := p.Form()
			form["animal"] = ownersVote
			form["rule"] = "cc278.special"
			form["title"] = "另一个方案"
			proposeByPetition(w, p.organiser(), form)
		})
	})
}

// TestSheetInvariantsNoticeFaults spoils the responses about a vote whose paper ballots are entered after the close.
func TestSheetInvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: justMet}
		p := fileVote(w, aim, sim.Object{"extension": 0, "proxy": false, "vote_only": true})
		withoutDetours(p.Case, "roll")
		sim.StepUntil(p.Case, func() bool { return p.Waiting("notice") != nil })
		i := slices.IndexFunc(p.pending, func(v drawnVoter) bool { return v.choice == "yes" })
		p.paper.boxed = []drawnVoter{p.pending[i]} // it decides the vote
		p.pending = slices.Delete(p.pending, i, i+1)
		sim.StepTo(p.Case, "count")
		require.Empty(t, sim.ViolationsOf(w, p.checkSealed))
		leak := sim.PlantedFault{On: "/voters", From: `"voted":true`, To: `"choice":"yes"`}
		require.Equal(t, []string{"consent.sealed"}, sim.ViolationsWithFault(p.Case, leak, p.checkSealed))
		w.PlayOut()
		require.Equal(t, procedure.Completed, p.Case.Case.State)

		for rule, f := range map[string]sim.PlantedFault{
			"consent.lost":  {On: "/sheets", From: `"state":"counted"`, To: `"state":"once"`},
			"consent.marks": {On: "GET /polls/", From: `"late":(\d+)`, To: `"late":9$1`},
		} {
			require.Contains(t, sim.ViolationsWithFault(p.Case, f, p.checkSheets), rule)
		}
	})
}
