package ballot_test

import (
	"cmp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
)

// Nothing is published before it exists, and nothing is settled over an objection: each refusal says what to bring.
func TestReady(t *testing.T) {
	t.Parallel()
	imported := time.Date(2026, 9, 14, 2, 0, 0, 0, time.UTC)
	roll := []ballot.RollVersion{{Version: 2, At: imported}}
	open := []ballot.Objection{{ID: "o1"}}
	answered := []ballot.Objection{{ID: "o1", Answered: &imported}}

	upheld := []ballot.Objection{{ID: "o2", Answered: &imported, Upheld: true}}
	once := &ballot.Poll{Imported: &ballot.Certified{By: "a"}}
	twice := &ballot.Poll{Imported: &ballot.Certified{By: "a", Second: "b"}}
	firstSettle, _ := consent.Procedure().InVersion(1).Stage(consent.Settle.Name)
	for name, test := range map[string]struct {
		kept   kept
		stage  procedure.Stage
		answer procedure.Answer
		shown  time.Time
		code   string // empty: ready
	}{
		"a notice of no roll": {
			kept:   kept{},
			stage:  consent.Roll,
			answer: procedure.Publish,
			shown:  time.Time{},
			code:   ballot.CodeRoll,
		},
		"a notice of a roll": {
			kept:   kept{versions: roll},
			stage:  consent.Roll,
			answer: procedure.Publish,
			shown:  time.Time{},
		},
		"no roll is frozen": {
			kept:   kept{},
			stage:  consent.RollObjections,
			answer: procedure.Submit,
			shown:  imported,
			code:   ballot.CodeRoll,
		},
		"no roll is shown again": {
			kept:   kept{},
			stage:  consent.RollObjections,
			answer: consent.Renew,
			shown:  imported,
			code:   ballot.CodeRoll,
		},
		"a roll that came after the display": {
			kept:   kept{versions: roll},
			stage:  consent.RollObjections,
			answer: procedure.Submit,
			shown:  imported.Add(-time.Second),
			code:   ballot.CodeShown,
		},
		"such a roll is shown again": {
			kept:   kept{versions: roll},
			stage:  consent.RollObjections,
			answer: consent.Renew,
			shown:  imported.Add(-time.Second),
		},
		"a roll that was shown": {
			kept:   kept{versions: roll, objections: answered},
			stage:  consent.RollObjections,
			answer: procedure.Submit,
			shown:  imported,
		},
		"a roll that somebody objects to": {
			kept:   kept{versions: roll, objections: open},
			stage:  consent.RollObjections,
			answer: procedure.Submit,
			shown:  imported,
			code:   ballot.CodeObjection,
		},
		"no certificate": {
			kept:   kept{poll: &ballot.Poll{}},
			stage:  consent.Certify,
			answer: procedure.Submit,
			shown:  time.Time{},
			code:   ballot.CodeResult,
		},
		"a certificate that one person entered": {
			kept:   kept{poll: once},
			stage:  consent.Certify,
			answer: procedure.Submit,
			shown:  time.Time{},
			code:   ballot.CodeResult,
		},
		"a certificate that two have entered": {
			kept:   kept{poll: twice},
			stage:  consent.Certify,
			answer: procedure.Submit,
			shown:  time.Time{},
		},
		"a result that somebody objects to": {
			kept:   kept{objections: open},
			stage:  consent.Settle,
			answer: procedure.Submit,
			shown:  time.Time{},
			code:   ballot.CodeObjection,
		},
		"a result after a rejected objection": {
			kept:   kept{objections: answered},
			stage:  consent.Settle,
			answer: procedure.Submit,
			shown:  time.Time{},
		},
		"a result after an upheld objection": {
			kept:   kept{objections: upheld},
			stage:  consent.Settle,
			answer: procedure.Submit,
			shown:  time.Time{},
			code:   ballot.CodeUpheld,
		},
		"a referral of an upheld objection": {
			kept:   kept{objections: upheld},
			stage:  consent.Settle,
			answer: consent.Refer,
			shown:  time.Time{},
		},
		"a referral of a rejected objection": {
			kept:   kept{objections: answered},
			stage:  consent.Settle,
			answer: consent.Refer,
			shown:  time.Time{},
			code:   ballot.CodeNotUpheld,
		},
		"a ruling over an open objection": {
			kept:   kept{objections: append(open, upheld...)},
			stage:  consent.Ruling,
			answer: procedure.Keep,
			shown:  time.Time{},
			code:   ballot.CodeObjection,
		},
		"a recount is always possible": {
			kept:   kept{objections: open},
			stage:  firstSettle,
			answer: consent.Recount,
			shown:  time.Time{},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test.kept.poll = cmp.Or(test.kept.poll, &ballot.Poll{})
			option, ok := test.stage.Option(test.answer)
			require.True(t, ok)
			err := ballot.CheckPrecondition(t.Context(), &test.kept, "", option.Requires, test.shown)
			if test.code == "" {
				require.NoError(t, err)
				return
			}
			var refusal *procedure.Error
			require.ErrorAs(t, err, &refusal)
			require.Equal(t, test.code, refusal.Code)
		})
	}
}

func TestARollWithAnUpheldObjectionIsFrozenOnlyWithAReason(t *testing.T) {
	t.Parallel()
	shown := time.Date(2026, 9, 14, 2, 0, 0, 0, time.UTC)
	registered := shown.Add(time.Hour)
	store := &kept{
		poll:       &ballot.Poll{},
		versions:   []ballot.RollVersion{{Version: 2, At: shown}},
		objections: []ballot.Objection{{At: registered, Answered: &registered, Upheld: true}},
	}

	require.NoError(t, ballot.CheckPrecondition(t.Context(), store, "", polls.OnUncorrectedRoll, shown))

	var refusal *procedure.Error
	require.ErrorAs(t, ballot.CheckPrecondition(t.Context(), store, "", voting.OnShownRoll, shown), &refusal)
	require.Equal(t, ballot.CodeUncorrected, refusal.Code)
}

// On the notice board everybody finds the own line, and reads nobody else's name, number or telephone.
func TestWall_ShowsNoPerson(t *testing.T) {
	t.Parallel()
	k := &kept{
		lines: []ballot.Line{{
			Code:     "1-1-101",
			Building: "1",
			Area:     8850,
			Contact:  "13800001001",
			Voter:    "王小明",
			Owners:   []ballot.Owner{{Name: "王小明", ID: "990101********1001"}, {Name: "李秀英", ID: "990101********1002"}},
		}},
	}

	_, wall, err := ballot.ReadWallRoll(t.Context(), k, "")
	require.NoError(t, err)
	require.Equal(t, []ballot.WallLine{
		{Building: "1", Code: "1-1-101", Area: 8850, Names: "王*、李*", Speaker: "王*"},
	}, wall)
}
