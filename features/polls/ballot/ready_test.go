package ballot_test

import (
	"cmp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
)

// Nothing is published before it exists, and nothing is settled over an objection: each refusal says what to bring.
func TestReady(t *testing.T) {
	t.Parallel()
	imported := time.Date(2026, 9, 14, 2, 0, 0, 0, time.UTC)
	roll := []ballot.RollVersion{{Version: 2, At: imported}}
	open := []ballot.Objection{{ID: "o1"}}
	answered := []ballot.Objection{{ID: "o1", Answered: &imported}}
	upheld := []ballot.Objection{{ID: "o2", Answered: &imported, Upheld: true}}
	once, twice := &ballot.Poll{Imported: &ballot.Certified{By: "a"}}, &ballot.Poll{Imported: &ballot.Certified{By: "a", Second: "b"}}
	for name, tc := range map[string]struct {
		kept   kept
		stage  procedure.Stage
		answer procedure.Answer
		shown  time.Time
		code   string // empty: ready
	}{
		"a notice of no roll":                   {kept{}, consent.Roll, procedure.Publish, time.Time{}, ballot.CodeRoll},
		"a notice of a roll":                    {kept{versions: roll}, consent.Roll, procedure.Publish, time.Time{}, ""},
		"no roll is frozen":                     {kept{}, consent.RollObjections, procedure.Submit, imported, ballot.CodeRoll},
		"no roll is shown again":                {kept{}, consent.RollObjections, consent.Renew, imported, ballot.CodeRoll},
		"a roll that came after the display":    {kept{versions: roll}, consent.RollObjections, procedure.Submit, imported.Add(-time.Second), ballot.CodeShown},
		"such a roll is shown again":            {kept{versions: roll}, consent.RollObjections, consent.Renew, imported.Add(-time.Second), ""},
		"a roll that was shown":                 {kept{versions: roll, objections: answered}, consent.RollObjections, procedure.Submit, imported, ""},
		"a roll that somebody objects to":       {kept{versions: roll, objections: open}, consent.RollObjections, procedure.Submit, imported, ballot.CodeObjection},
		"no certificate":                        {kept{poll: &ballot.Poll{}}, consent.Certify, procedure.Submit, time.Time{}, ballot.CodeResult},
		"a certificate that one person entered": {kept{poll: once}, consent.Certify, procedure.Submit, time.Time{}, ballot.CodeResult},
		"a certificate that two have entered":   {kept{poll: twice}, consent.Certify, procedure.Submit, time.Time{}, ""},
		"a result that somebody objects to":     {kept{objections: open}, consent.Settle, procedure.Submit, time.Time{}, ballot.CodeObjection},
		"a result after a rejected objection":   {kept{objections: answered}, consent.Settle, procedure.Submit, time.Time{}, ""},
		"a result after an upheld objection":    {kept{objections: upheld}, consent.Settle, procedure.Submit, time.Time{}, ballot.CodeUpheld},
		"a referral of an upheld objection":     {kept{objections: upheld}, consent.Settle, consent.Refer, time.Time{}, ""},
		"a referral of a rejected objection":    {kept{objections: answered}, consent.Settle, consent.Refer, time.Time{}, ballot.CodeNotUpheld},
		"a ruling over an open objection":       {kept{objections: append(open, upheld...)}, consent.Ruling, procedure.Keep, time.Time{}, ballot.CodeObjection},
		"a recount is always possible":          {kept{objections: open}, consent.Settle, consent.Recount, time.Time{}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tc.kept.poll = cmp.Or(tc.kept.poll, &ballot.Poll{})
			option, ok := tc.stage.Option(tc.answer)
			require.True(t, ok)
			err := ballot.CheckPrecondition(t.Context(), &tc.kept, "", option.Requires, tc.shown)
			if tc.code == "" {
				require.NoError(t, err)
				return
			}
			var refusal *procedure.Error
			require.ErrorAs(t, err, &refusal)
			require.Equal(t, tc.code, refusal.Code)
		})
	}
}

// On the notice board everybody finds the own line, and reads nobody else's name, number or telephone.
func TestWall_ShowsNoPerson(t *testing.T) {
	t.Parallel()
	k := &kept{lines: []ballot.Line{{Code: "1-1-101", Building: "1", Area: 8850, Contact: "13800001001", Voter: "王小明",
		Owners: []ballot.Owner{{Name: "王小明", ID: "990101********1001"}, {Name: "李秀英", ID: "990101********1002"}}}}}
	_, wall, err := ballot.ReadWallRoll(t.Context(), k, "")
	require.NoError(t, err)
	require.Equal(t, []ballot.WallLine{{Building: "1", Code: "1-1-101", Area: 8850, Names: "王*、李*", Speaker: "王*"}}, wall)
}
