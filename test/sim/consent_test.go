package sim

import (
	"encoding/json"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/consent"
)

// withoutDetours has everybody give the first answer that leads on, except in the stages that need the model's input.
func withoutDetours(c *Case, stages ...string) {
	answer := c.driver.Answer
	c.driver.Answer = func(t *Turn) {
		if slices.Contains(stages, t.Task.Stage) {
			answer(t)
		}
	}
}

// recordEdit replaces a pattern in the JSON of a case's events.
type recordEdit struct{ from, to string }

// violationsAfterEdit returns the rules that a check reports of an edited record.
func violationsAfterEdit(t *testing.T, c *Case, edit recordEdit, check func()) []string {
	t.Helper()
	events := c.Events
	defer func() { c.Events = events }()
	raw, err := json.Marshal(events)
	require.NoError(t, err)
	require.Regexp(t, edit.from, string(raw))
	c.Events = nil
	require.NoError(t, json.Unmarshal(regexp.MustCompile(edit.from).ReplaceAll(raw, []byte(edit.to)), &c.Events))
	return violationsOf(c.W, check)
}

// noticeUntil moves the last day of each notice of a kind to the first day of a year.
func noticeUntil(what, year string) recordEdit {
	return recordEdit{`"until":"[\d-]+"((?:,"objections":"[\d-]+")?,"what":"` + what + `")`, `"until":"` + year + `-01-01"$1`}
}

func TestEachThresholdDecidesAVote(t *testing.T) {
	t.Parallel()
	playScript(t, scriptSeed, consentModel(), func(w *World) {
		var polls []*consentPoll
		for _, aim := range voteAims() {
			p := fileVote(w, aim, Object{"vote_only": true})
			withoutDetours(p.Case, "roll", "certify")
			polls = append(polls, p)
		}
		w.PlayOut()
		ends := map[string]procedure.CaseState{justMet: procedure.Completed, justShort: procedure.Rejected}
		for _, p := range polls {
			require.Positive(t, w.coverage[p.aim.key()], p.aim.key())
			require.Equal(t, ends[p.aim.side], p.Case.Case.State, p.aim.key())
		}
	})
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
		offered = append(offered, rule.Const)
	}
	require.ElementsMatch(t, offered, slices.Collect(maps.Keys(voteRules)))
}

// TestVoteInvariantsNoticeFaults spoils the responses and the record of one vote that has passed.
func TestVoteInvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	playScript(t, scriptSeed, consentModel(), func(w *World) {
		aim := voteAim{rule: "seed75.of_participating", threshold: consentHeads, side: justMet}
		p := fileVote(w, aim, Object{"counting": "household", "affects_all": true, "vote_only": false, "extension": 0})
		withoutDetours(p.Case, "roll", "works")
		w.PlayOut()
		require.Equal(t, procedure.Completed, p.Case.Case.State)

		for rule, f := range map[string]plantedFault{
			"consent.totals":    {on: "GET /polls/", from: `"abstain":\{"heads":`, to: `"abstain":{"heads":-1,"was":`},
			"consent.threshold": {on: "GET /polls/", from: `"strict":true`, to: `"strict":false`},
			"consent.result":    {on: "GET /polls/", from: `"outcome":"passed"`, to: `"outcome":"invalid"`},
			"consent.art278":    {on: "GET /polls/", from: `"satisfied":false`, to: `"satisfied":true`},
			"consent.open":      {on: "GET /polls/", from: `"state":"final"`, to: `"state":"open"`},
		} {
			require.Equal(t, []string{rule}, violationsWithFault(p.Case, f, p.check))
		}

		for _, tc := range []struct {
			rule string
			edit recordEdit
		}{
			{"consent.display.roll", noticeUntil("roll", "2020")},
			{"consent.display.vote", noticeUntil("vote", "2020")},
			{"consent.display.provisional", noticeUntil("provisional", "2020")},
			{"consent.display.result", noticeUntil("result", "2020")},
			{"consent.cut.roll", noticeUntil("roll", "2030")},
			{"consent.cut.vote", noticeUntil("vote", "2030")},
			{"consent.cut.provisional", noticeUntil("provisional", "2030")},
			{"consent.cut.result", noticeUntil("result", "2030")},
			{"consent.cut.window", recordEdit{`00:00 至 \d{4}`, "00:00 至 2020"}},
			{"consent.cut.window", recordEdit{`00:00 至 \d{4}`, "00:00 至 2030"}},
			{"consent.unapproved", recordEdit{`"stage":"meeting"`, `"stage":"other"`}},
			{"consent.stopped", recordEdit{`"stage":"accounts"`, `"stage":"other"`}},
			{"consent.unreviewed", recordEdit{`"stage":"deliberation"`, `"stage":"other"`}},
		} {
			require.Equal(t, []string{tc.rule}, violationsAfterEdit(t, p.Case, tc.edit, p.check))
		}

		for rule, spoil := range map[string]func(p *consentPoll){
			"consent.cut.correction": func(p *consentPoll) { p.imported = w.Now() },
			"consent.extension":      func(p *consentPoll) { p.heldBack = true },
			"consent.unapproved":     func(p *consentPoll) { p.choices = nil },
		} {
			spoiled := *p
			spoil(&spoiled)
			require.Contains(t, violationsOf(w, spoiled.check), rule)
		}
	})
}

// TestBallotAndFilingInvariantsNoticeFaults has the program give the wrong answer to letters, ballots and filings.
func TestBallotAndFilingInvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	playScript(t, scriptSeed, consentModel(), func(w *World) {
		aim := voteAim{rule: "lift.two_thirds_heads", threshold: consentHeads, side: justShort}
		p := fileVote(w, aim, nil)
		withoutDetours(p.Case, "roll")
		for p.Waiting("notice") == nil {
			w.step([]*Case{p.Case})
		}
		notices := func(rule string, f plantedFault, action func()) {
			t.Helper()
			require.Equal(t, []string{rule}, violationsWithFault(p.Case, f, action))
		}
		notices("consent.voters", plantedFault{on: "/letters", from: "1-1-101", to: "1-1-100"}, func() {
			other := *p
			other.printLetters()
		})
		w.PlayOut()

		// The vote has closed, so the program refuses each of these ballots.
		for _, way := range ballotWays {
			f := plantedFault{}
			if slices.Contains(refusedBallots, way) {
				f = plantedFault{on: "/vote/cast", status: http.StatusOK}
			}
			notices("consent.ballot."+way, f, func() { p.castOnline(way, p.anyHome(), "yes") })
		}

		notices("consent.cool-off", plantedFault{on: "POST /cases", requestEdit: [2]string{"期改造", "期新方案"}}, func() { tryLostScheme(w) })
		allSign := [2]string{`"petition_all_heads":(\d+)(.*)"petition_heads":\d+`, `"petition_all_heads":$1$2"petition_heads":$1`}
		notices("consent.petition", plantedFault{on: "POST /cases", requestEdit: allSign}, func() {
			form := p.Form()
			form["animal"], form["rule"], form["title"] = ownersVote, "cc278.special", "另一个方案"
			proposeByPetition(w, p.organiser(), form)
		})
	})
}
