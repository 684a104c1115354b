package purchase

import (
	"cmp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/test/findingtest"
)

func TestAChallengeHasSevenWorkingDaysFromItsSubject(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	as := func(l caseLog, channel rules.Channel) caseLog { return l.typed(func(f *Form) { f.Channel = channel }) }
	const aboutAStep purchases.LetterAbout = "process"
	for name, row := range map[string]struct {
		log   caseLog
		about purchases.LetterAbout
		want  string
	}{
		"nothing is published":        {log: c.preparing, about: purchases.AboutDocuments, want: ""},
		"documents, from the closing": {log: c.invited, about: purchases.AboutDocuments, want: "2026-10-21"},
		"a single source's correction": {
			log:   as(c.invited, rules.SoleSource).on("2026-10-09").post(NoticeChange),
			about: purchases.AboutDocuments,
			want:  "2026-10-19",
		},
		"the last step":                {log: c.evaluated, about: aboutAStep, want: "2026-10-22"},
		"no result yet":                {log: c.evaluated, about: purchases.AboutOutcome, want: ""},
		"the result, after its notice": {log: c.awarded, about: purchases.AboutOutcome, want: "2026-11-04"},
		"one below the limit": {
			log:   as(c.awarded, rules.BelowLimit),
			about: purchases.AboutOutcome,
			want:  "2026-10-28",
		},
	} {
		s := row.log.state()
		require.Equal(t, row.want,
			row.log.form.ChallengeDeadline(row.about, s, calendar.Official(), s.pack).String(), name)
	}
}

func TestTheOpeningPointsOutUndecidedChallenges(t *testing.T) {
	t.Parallel()
	news := func(kind procedure.Kind, number string) procedure.ChildNews {
		return procedure.ChildNews{Child: procedure.Child{Kind: kind, Case: number}}
	}
	r := current(t)

	r.c.Children = []procedure.ChildNews{
		news(Challenge, "ZY-1"),
		news(Challenge, "ZY-1"),
		news(Challenge, "ZY-2"),
		news(Inquiry, "XW-1"),
		news(Complaint, "TS-1"),
	}

	r.c.Outcomes, r.Bidders = r.c.Children[2:3], r.Bidders[:3]
	findingtest.Require(t, Check(r.Form, Open, r.c).Findings,
		"doubt purchase.challenged bidders: ZY-1 尚未办结", "doubt purchase.challenged bidders: TS-1 尚未办结")
}

func TestAStageRefusesWhatTheMethodOrTheResultRulesOut(t *testing.T) {
	t.Parallel()
	awarded := courseOf(t).awarded
	for name, row := range map[string]struct {
		change      func(*Form)
		stage, code string
	}{
		"final prices in a consultation": {change: func(*Form) {}, stage: FinalCall.Name, code: ""},
		"final prices in a tender": {
			change: func(f *Form) { f.Channel = rules.Tender },
			stage:  FinalCall.Name,
			code:   "purchase.final_channel",
		},
		"a count in a tender": {
			change: func(f *Form) { f.Channel = rules.Tender },
			stage:  Count.Name,
			code:   "",
		},
		"a count in a consultation": {change: func(*Form) {}, stage: Count.Name, code: "purchase.count_channel"},
		"a lawful result":           {change: func(*Form) {}, stage: Signed, code: ""},
		"a void winner": {
			change: func(f *Form) { f.Offers[2].Void = true },
			stage:  Signed,
			code:   "purchase.award",
		},
		"a winner without an offer": {
			change: func(f *Form) { f.Offers = f.Offers[:2] },
			stage:  Signed,
			code:   "purchase.award",
		},
		"too few valid offers": {
			change: func(f *Form) { f.Offers = f.Offers[2:] },
			stage:  Signed,
			code:   rules.CodeSuppliers,
		},
	} {
		refused, err := intakeOf(awarded.typed(row.change)).RefusedAnswers(t.Context(), "CG-1", row.stage, time.Time{})
		require.NoError(t, err, name)
		require.Equal(t, row.code, cmp.Or(refused[procedure.Submit], &procedure.Error{}).Code, name)
	}
}
