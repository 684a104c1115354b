package purchase

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/rules"
)

// takeProposals fills the empty fields with what a stage proposes, as the console does.
func (r *trial) takeProposals(stage string) {
	r.t.Helper()
	for range 3 { // a proposed value leads to further ones
		var fields map[string]any
		raw, err := json.Marshal(r.Form)
		require.NoError(r.t, err)
		require.NoError(r.t, json.Unmarshal(raw, &fields))
		for path, value := range Check(r.Form, stage, r.c).Proposed {
			if outer, inner, isNested := strings.Cut(path, "."); isNested {
				path, value = outer, map[string]any{inner: value}
			}
			if fields[path] == nil || fields[path] == "" || (stage == "" && path != "contact") {
				fields[path] = value
			}
		}
		raw, err = json.Marshal(fields)
		require.NoError(r.t, err)
		r.Form, err = Parse(raw)
		require.NoError(r.t, err)
	}
}

// answersQuietly takes the proposals of a stage on a day, types the rest, and requires that the check
// has nothing to say.
func (r *trial) answersQuietly(stage string, today calendar.Date, types func()) {
	r.t.Helper()
	r.c.Today = today
	r.takeProposals(stage)
	types()
	require.Empty(r.t, Check(r.Form, stage, r.c).Findings, "%q on %s", stage, today)
	r.c.Stored = r.Form
}

func TestNoProposedValueDrawsAFinding(t *testing.T) {
	t.Parallel()
	for _, budget := range []int64{600_000_00, 2_400_000_00} {
		for filed := day(t, "2026-06-01"); filed.Before(day(t, "2026-09-01")); filed = filed.AddDays(5) {
			sample := homeCare(t)
			thisTrial := &trial{t: t, c: contextOf(t, filed.String())}
			thisTrial.c.Days, thisTrial.c.Stored = map[string]calendar.Date{}, Form{}

			thisTrial.Form = Form{
				Version:     versions.Latest(),
				Title:       sample.Title,
				Item:        sample.Item,
				Nature:      sample.Nature,
				Need:        sample.Need,
				Communities: sample.Communities,
				Budget:      budget,
				BudgetLine:  sample.BudgetLine,
				Contact:     sample.Contact,
				Reserve:     KeptOpen,
				KeptWhy:     sample.KeptWhy,
			}

			thisTrial.answersQuietly("", filed, func() {})
			thisTrial.answersQuietly(Need.Name, filed.AddDays(8), func() {
				thisTrial.Asked, thisTrial.Heard = sample.Asked, sample.Heard
			})
			require.Equal(t, []string{usualIndustry, "服务期满一次验收、支付"},
				[]string{thisTrial.Industry, thisTrial.Rhythm.Title()})

			thisTrial.answersQuietly(Invitation.Name, thisTrial.Start, func() {})
			thisTrial.c.ScoringPublished = true
			for i, name := range thisTrial.Asked {
				thisTrial.c.Offered = append(thisTrial.c.Offered, purchases.OpenedOffer{
					Name: name,
					Code: []string{codeA, codeC, codeD}[i],
					Fen:  budget - int64(i+1)*10_000_00,
				})
			}

			thisTrial.answersQuietly(Open, thisTrial.Open, func() {
				for i := range thisTrial.Bidders {
					thisTrial.Bidders[i].Passed = true
				}
			})

			thisTrial.takeProposals(Reported)
			for _, f := range Check(thisTrial.Form, Reported, thisTrial.c).Findings {
				require.True(t, f.Level == procedure.Fine || f.Field == "judges" || f.Field == "sheets",
					"nothing is typed yet: %v", f)
			}

			thisTrial.answersQuietly(Reported, thisTrial.Open, func() {
				thisTrial.Judges = sample.Judges
				for i, o := range thisTrial.Offers {
					if o.Price == 0 {
						thisTrial.Offers[i].Price = thisTrial.Bidders[i].Price - 1_000_00
					}
					for _, judge := range thisTrial.Judges {
						thisTrial.Sheets = append(thisTrial.Sheets, purchases.ScoreSheet{
							Expert: judge.Name,
							Bidder: o.Name,
							Marks:  "40 20 10",
							Total:  "70",
						})
					}
				}
			})

			thisTrial.answersQuietly(Signed, thisTrial.From.AddDays(-1), func() {})
		}
	}
}

func TestTheSigningFollowsTheAnnouncedRhythm(t *testing.T) {
	t.Parallel()
	r := &trial{t: t, Form: homeCare(t), c: contextOf(t, "2026-11-20")}
	r.Rhythm, r.Until = "quarterly", day(t, "2027-07-31")
	r.Parts, r.c.Stored = nil, r.Form
	r.answersQuietly(Signed, r.c.Today, func() {})
	require.Equal(t, []Part{
		{day(t, "2027-02-28"), 342_000_00},
		{day(t, "2027-05-31"), 342_000_00},
		{r.Until, 228_000_00},
	}, r.Parts)
	r.Parts = []Part{{r.Until, 912_000_00}}
	r.doubts(Signed, "purchase.rhythm")
}

func TestAnUndecidedSignBlocksTheReportButNotItsCorrection(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	r.Signs = []purchases.Sign{{Key: "contact-81e07185", Text: "甲、乙的联系人相同", Bidders: []string{"甲", "乙"}}}
	r.finds(Reported, procedure.Block, evaluation.CodeSign, "甲、乙的联系人相同。请评审人员认定")
	r.c.IsRecheck = true
	r.passes(Reported)
	r.doubts(Reported, evaluation.CodeSign)
	r.c.IsRecheck = false
	r.Signs[0].Decision = purchases.Cleared
	r.Signs[0].Reason = "同名人"
	r.passes(Reported)
}

func TestASingleSourceNeedsExpertsFromTheTenderThreshold(t *testing.T) {
	t.Parallel()
	for budget, level := range map[int64]procedure.Weight{1_999_999_99: procedure.Warn, 2_000_000_00: procedure.Block} {
		r := &trial{t: t, Form: homeCare(t), c: contextOf(t, "2026-09-24")}
		r.Version = versions.Latest()
		r.Channel = rules.SoleSource
		r.Budget = budget
		r.finds(Invitation.Name, level, "purchase.notice_incomplete", "论证意见")
	}
}

func TestTheReportProposesTheDayOfTheOpening(t *testing.T) {
	t.Parallel()
	r := current(t)
	r.Open = r.c.Today.AddDays(-3)
	require.Equal(t, r.Open, Check(r.Form, Reported, r.c).Proposed["meeting.day"])
	r.FinalDay = r.Open.AddDays(1)
	require.Equal(t, r.FinalDay, Check(r.Form, Reported, r.c).Proposed["meeting.day"])
}
