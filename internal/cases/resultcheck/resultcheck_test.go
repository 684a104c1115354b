package resultcheck

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// TestCheck has each rule beside the lawful case that is nearest to it. test/system/released reads records that
// a release has really written.
func TestCheck(t *testing.T) {
	t.Parallel()
	day := time.Date(2026, time.November, 16, 0, 0, 0, 0, time.UTC)
	event := func(kind procedure.EventType, payload any, fields string) procedure.Event {
		e := procedure.NewEvent(kind, day, procedure.Actor{User: "other"}, "", payload)
		e.Fields = json.RawMessage(fields)
		return e
	}

	answer := func(stage string, a procedure.Answer, form string) procedure.Event {
		return event(procedure.TaskAnswered, procedure.Answered{Stage: stage, Answer: a}, form)
	}
	by := func(a procedure.Actor, e procedure.Event) procedure.Event { e.Actor = a; return e }
	counted := func(n int, office string) procedure.Event {
		return event(procedure.BallotCounted, procedure.Counted{Ballot: n},
			`{"result":{"offices":[`+office+`],"seated":[{"name":"甲"},{"name":"丙","sitting":true}]}}`)
	}
	closed := func(result string) procedure.Event {
		return event(procedure.CaseClosed, procedure.Closed{Outcome: procedure.Outcome{Result: result}}, "")
	}

	notice := func(what, note string) procedure.Event {
		e := event(procedure.NoticePosted, procedure.Posted{What: what}, "")
		e.Note = note
		return e
	}

	type events = []procedure.Event
	vetted := func(name string) events {
		return events{
			answer("nomination", "submit", `{"people":[{"name":"`+name+`"}]}`),
			answer("vetting", "agree", ""),
		}
	}

	revetted := func(name string) events {
		return events{
			answer("renomination", "submit", `{"people":[{"name":"`+name+`"}]}`),
			answer("revetting", "agree", ""),
		}
	}

	elected := counted(1, `{"elected":["甲"]}`)
	bar := answer("bar", "submit", `{"barred":[" 甲"]}`)
	filed := answer("review", "agree", "")
	hadVotes := event(procedure.BallotCounted, procedure.Counted{Ballot: 1},
		`{"sheet":{"offices":[{"votes":[{"name":"甲"}]}]}}`)

	ruled := func(ruling procedure.Answer, votes string) events {
		return events{
			answer("base", ruling, ""),
			answer("session", "submit", `{"due":46,"secretary":"甲","votes":[{"name":"甲","for":`+votes+`}]}`),
			answer("approval", "agree", ""),
		}
	}

	awarded := func(channel, offers string, then ...procedure.Event) events {
		return append(events{
			answer("start", "publish", ""),
			answer("report", "submit", `{"channel":"`+channel+`","offers":[`+offers+`]}`),
			notice("result-1", "供应商：甲；成交价：1.00 元"),
		}, then...)
	}

	reworded := func(winner string) procedure.Event {
		return event(procedure.NoticePosted, procedure.Posted{What: "result-2"}, `{"facts":{"winner":`+winner+`}}`)
	}
	const first, others = `{"name":"甲","price":100}`, `,{"name":"乙","price":200},{"name":"丙","price":300}`

	waits := func(days int) procedure.Event {
		return event(procedure.WaitOpened, procedure.Waiting{
			What:  "challenge",
			Until: new(day.AddDate(0, 0, days)),
		}, "")
	}

	signed := answer("signed", "submit", "")
	signedAfter := func(days int, form string) procedure.Event {
		e := answer("signed", "submit", form)
		e.At = day.AddDate(0, 0, days)
		return e
	}
	for name, test := range map[string]struct {
		kind   procedure.Kind
		events events
		want   string
		// challengeDays is the length of the period for challenges.
		challengeDays int
	}{
		"another decides": {kind: "admission", events: events{answer("decision", "agree", "")}, want: ""},
		"the applicant corrects": {
			kind:   "admission",
			events: events{by(procedure.Actor{User: "applicant"}, answer("correction", "submit", ""))},
			want:   "",
		},
		"the applicant decides": {
			kind:   "admission",
			events: events{by(procedure.Actor{User: "applicant"}, answer("decision", "agree", ""))},
			want:   "self_approval",
		},
		"his deputy decides": {
			kind:   "admission",
			events: events{by(procedure.Actor{User: "other", For: "applicant"}, answer("decision", "agree", ""))},
			want:   "self_approval",
		},
		"all seats filled": {kind: "party", events: events{closed("应选 5 人，当选 5 人")}, want: ""},
		"one too many":     {kind: "party", events: events{closed("应选 5 人，当选 6 人")}, want: "election.seats"},
		"one too many, in any words": {
			kind: "party",
			events: events{
				event(procedure.CaseClosed, procedure.Closed{
					Outcome: procedure.Outcome{Mandates: &procedure.Mandates{Seats: 5, Filled: 6}},
				}, ""),
			},
			want: "election.seats",
		},
		"vetted": {kind: "election", events: append(vetted("甲"), elected, filed), want: ""},
		"written in": {
			kind:   "election",
			events: append(vetted("乙"), counted(1, `{"elected":["甲"],"write_ins":["甲"]}`), filed),
			want:   "",
		},
		"nominated later": {
			kind:   "election",
			events: slices.Concat(vetted("乙"), revetted("甲"), events{elected, filed}),
			want:   "",
		},
		"written in, then standing": {
			kind:   "election",
			events: append(vetted("乙"), hadVotes, counted(2, `{"elected":["甲"]}`), filed),
			want:   "",
		},
		"listed without vetting": {
			kind: "election",
			events: append(vetted("乙"), answer("final", "submit", `{"people":[{"name":"甲"}]}`), hadVotes,
				elected, filed),
			want: "election.unvetted",
		},
		"never vetted": {
			kind:   "by-election",
			events: append(vetted("乙"), elected, filed),
			want:   "election.unvetted",
		},
		"voided": {
			kind:   "election",
			events: append(vetted("甲"), elected, bar, elected, filed),
			want:   "election.voided",
		},
		"voided, not yet filed": {kind: "election", events: append(vetted("甲"), elected, bar, elected), want: ""},
		"voided and elected again": {
			kind:   "election",
			events: append(vetted("甲"), elected, bar, counted(2, `{"elected":["甲"]}`), filed),
			want:   "",
		},
		"secretary with 24 of 46": {kind: "party", events: ruled("object", "24"), want: ""},
		"secretary with 23 of 46": {kind: "party", events: ruled("object", "23"), want: "party.leader"},
		"23 by the other reading": {kind: "party", events: ruled("agree", "23"), want: ""},
		"a sound tender":          {kind: "purchase", events: awarded("tender", first+others), want: ""},
		"an invalid winner": {
			kind:   "purchase",
			events: awarded("talks", `{"name":"甲","price":100,"void":true}`+others),
			want:   "purchase.invalid",
		},
		"an invalid winner on record": {
			kind:   "purchase",
			events: awarded("talks", `{"name":"甲","price":100,"void":true}`+others, reworded(first)),
			want:   "purchase.invalid",
		},
		"a valid winner on record": {
			kind: "purchase",
			events: awarded("talks", `{"name":"甲","price":100,"void":true}`+others,
				reworded(`{"name":"乙","price":200}`)),
			want: "",
		},
		"an award that was voided": {
			kind:   "purchase",
			events: awarded("talks", first, notice("void", "")),
			want:   "",
		},
		"talks with one": {kind: "purchase", events: awarded("talks", first), want: "purchase.too_few"},
		"talks with two": {kind: "purchase", events: awarded("talks", first+`,{"name":"乙"}`), want: ""},
		"a tender with two": {
			kind:   "purchase",
			events: awarded("tender", first+`,{"name":"乙","void":true},{"name":"丙"}`),
			want:   "purchase.too_few",
		},
		"an overtyped price": {
			kind:   "purchase",
			events: awarded("tender", `{"name":"甲","price":90}`+others),
			want:   "purchase.price",
		},
		"an overtyped price by code": {
			kind:   "purchase",
			events: awarded("tender", `{"name":"甲","code":"A","price":90}`+others),
			want:   "purchase.price",
		},
		"a namesake's paper offer": {
			kind:   "purchase",
			events: awarded("tender", `{"name":"甲","code":"B","price":90}`+others),
			want:   "",
		},
		"a corrected price": {
			kind:   "purchase",
			events: awarded("tender", `{"name":"甲","price":90,"correction":"sum"}`+others),
			want:   "",
		},
		"a last offer in talks": {
			kind:   "purchase",
			events: awarded("talks", `{"name":"甲","price":90}`+others),
			want:   "",
		},
		"a timely challenge": {
			kind:   "purchase",
			events: awarded("talks", first+others, waits(9), signed),
			want:   "purchase.challenge",
		},
		"a late challenge": {
			kind:   "purchase",
			events: awarded("talks", first+others, waits(8), signed),
			want:   "",
		},
		"a timely challenge without a wait": {
			kind:          "purchase",
			challengeDays: 10,
			events:        awarded("talks", first+others, signedAfter(9, "")),
			want:          "purchase.challenge",
		},
		"a late challenge without a wait": {
			kind:          "purchase",
			challengeDays: 8,
			events:        awarded("talks", first+others, signedAfter(9, "")),
			want:          "",
		},
		"a challenge after the signing": {
			kind:          "purchase",
			challengeDays: 10,
			events:        awarded("talks", first+others, signedAfter(7, "")),
			want:          "",
		},
		"a challenge between the signing and its entry": {
			kind:          "purchase",
			challengeDays: 10,
			events:        awarded("talks", first+others, signedAfter(9, `{"signed_on":"2026-11-20"}`)),
			want:          "",
		},
		"a registered challenge": {
			kind: "purchase",
			events: awarded("talks", first+others, waits(9),
				event(procedure.ChildOpened, procedure.Child{Case: "ZY-1"}, ""), signed),
			want: "",
		},
	} {
		started := by(procedure.Actor{User: "applicant"},
			event(procedure.CaseStarted, procedure.Started{Filing: procedure.Filing{Kind: test.kind}}, ""))
		all := slices.Concat(events{started}, test.events)
		for i := range all {
			all[i].Seq = int64(i + 1)
		}

		found, err := Check(Case{
			Events: all,
			Judges: func(stage string) bool { return stage == "decision" },
			SealedPrices: func(round int) map[string][]int64 {
				return map[int]map[string][]int64{1: {"甲": {100}, "A": {100}}}[round]
			},
			ChallengesEnd: day.AddDate(0, 0, test.challengeDays),
			Challenges:    []Challenge{{By: "乙", At: day.AddDate(0, 0, 8), Case: "ZY-1"}},
		})
		require.NoError(t, err, name)
		codes := ""
		for _, f := range found {
			codes += f.Code
		}

		require.Equal(t, test.want, codes, name)
	}
}

func TestCheckJudgesByTheCorrectedValues(t *testing.T) {
	t.Parallel()
	event := func(kind procedure.EventType, payload any, fields string) procedure.Event {
		e := procedure.NewEvent(kind, time.Time{}, procedure.Actor{}, "", payload)
		e.Fields = json.RawMessage(fields)
		return e
	}

	answer := func(stage string, a procedure.Answer) procedure.Event {
		return event(procedure.TaskAnswered, procedure.Answered{Stage: stage, Answer: a}, "")
	}
	form := func(votes string) string {
		return `{"due":46,"secretary":"甲","votes":[{"name":"甲","for":` + votes + `}]}`
	}

	entered := func(votes string) procedure.Event {
		return event(procedure.TaskAnswered, procedure.Answered{
			Stage:  "session",
			Amends: &procedure.Amends{},
		}, form(votes))
	}

	corrected := func(votes string, goesBack bool) procedure.Event {
		return event(procedure.CaseCorrected, procedure.Corrected{GoesBack: goesBack}, form(votes))
	}
	approved, confirmed := answer("approval", procedure.Agree), answer(procedure.ConfirmationStage, procedure.Agree)
	closed := event(procedure.CaseClosed, procedure.Closed{}, "")
	overfilled := event(procedure.CaseClosed, procedure.Closed{
		Outcome: procedure.Outcome{Mandates: &procedure.Mandates{Seats: 5, Filled: 6}},
	}, "")
	type events = []procedure.Event

	for name, c := range map[string]struct {
		events events
		want   string
	}{
		"right after the correction": {events{entered("23"), approved, corrected("32", false), closed}, ""},
		"wrong after the correction": {
			events{entered("32"), approved, closed, confirmed, corrected("23", false)},
			"party.leader",
		},
		"being decided again": {events{entered("32"), approved, corrected("23", true)}, ""},
		"refused the second time": {
			events{entered("32"), approved, corrected("23", true), answer("approval", procedure.Object), closed},
			"",
		},
		"a confirmation after it": {events{entered("32"), approved, overfilled, confirmed}, "election.seats"},
	} {
		started := event(procedure.CaseStarted, procedure.Started{Filing: procedure.Filing{Kind: "party"}}, "")
		all := append(events{started, answer("base", procedure.Object)}, c.events...)
		for i := range all {
			all[i].Seq = int64(i + 1)
		}
		found, err := Check(Case{Events: all})
		require.NoError(t, err, name)
		codes := ""
		for _, f := range found {
			codes += f.Code
		}
		require.Equal(t, c.want, codes, name)
	}
}
