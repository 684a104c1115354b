package purchase

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func dossierOf(l caseLog, unsent purchases.Unsent) purchases.Dossier {
	l.t.Helper()
	d, err := intakeOf(l).Dossier(l.t.Context(), l.number, unsent)
	require.NoError(l.t, err)
	return d
}

// listPapers names the documents of a dossier by their stage and round, and marks drafts and void ones.
func listPapers(d purchases.Dossier) string {
	acts := slices.Concat(
		slicex.Map(d.Solicitations, func(p purchases.Solicitation) purchases.Act { return p.Act }),
		slicex.Map(d.Openings, func(p purchases.Opening) purchases.Act { return p.Act }),
		slicex.Map(d.Evaluations, func(p purchases.Evaluation) purchases.Act { return p.Act }),
		slicex.Map(d.Awards, func(p purchases.Award) purchases.Act { return p.Act }),
		slicex.Map(d.Contracts, func(p purchases.Contract) purchases.Act { return p.Act }),
	)
	return strings.Join(slicex.Map(acts, func(a purchases.Act) string {
		name := fmt.Sprint(a.Stage, a.Round)
		if a.Draft {
			name += "(draft)"
		}
		if a.Void != "" {
			name += "(void)"
		}
		return name
	}), " ")
}

func TestTheDossierHasWhatHappenedAndADraftOfWhatIsDue(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	for want, l := range map[string]caseLog{
		"start1(draft)":                                    c.preparing,
		"start1":                                           c.invited,
		"start1 change1":                                   c.invited.post(NoticeChange),
		"start1 open1(draft)":                              c.invited.enter(Opening),
		"start1 open1 report1(draft)":                      c.opened.enter(Evaluation),
		"start1(void) start2(draft) open1":                 c.opened.fail(),
		"start1 open1 report1 result1(draft)":              c.evaluated.enter(Notice),
		"start1 open1 report1 result1 signed1(draft)":      c.awarded,
		"start1 open1 report1 result1(void)":               c.declined,
		"start1 open1 report1 result1 signed1":             c.signed,
		"start1 open1 report1 result1(void) signed1(void)": c.signed.propose(2),
	} {
		require.Equal(t, want, listPapers(dossierOf(l, purchases.Unsent{})))
	}
}

func TestTheDocumentsListTheirCorrections(t *testing.T) {
	t.Parallel()
	corrected := courseOf(t).invited.on("2026-09-28").post(NoticeChange)
	all := dossierOf(corrected, purchases.Unsent{
		Stage: Change.Name,
		Form:  []byte(`{"change": "改在三楼。"}`),
	}).Solicitations
	require.Equal(t, []bool{true, false, false}, slicex.Map(all, func(s purchases.Solicitation) bool {
		return s.Replaced
	}))
	corrections := all[2].Corrections
	require.Len(t, corrections, 2)
	require.Equal(t, day(t, "2026-09-28"), calendar.DateOf(corrections[0].At))
	require.Equal(t, purchases.Correction{Text: "改在三楼。"}, corrections[1])
}

func TestTheDossierStatesTheRecordOfEachStep(t *testing.T) {
	t.Parallel()
	signed := courseOf(t, func(f *Form) {
		f.Bidders[3].Why = "没有执照"
		f.Offers[0].Proof = "自有食堂"
		f.Offers[0].Correction = "words"
		f.Offers[0].CorrectionNote = "已确认"
		f.Replaced, f.ContractNo = []purchases.Replacement{{Name: "六", Why: "回避"}}, "HT-1"
	}).signed

	d := dossierOf(signed.typed(func(f *Form) { f.TerminatedOn = f.From }), purchases.Unsent{})
	opening := d.Openings[0]
	report := d.Evaluations[0]
	contract := d.Contracts[0]
	require.True(t, *opening.Bids[0].Qualified)
	require.False(t, *opening.Bids[3].Qualified)
	require.Equal(t, "没有执照", opening.Bids[3].Why)
	require.Equal(t, NoticeStart, report.Notice)
	require.Equal(t, []string{"六（回避）"}, report.Replaced)
	require.False(t, report.Failed)
	require.Equal(t, []int{3, 2, 1, 0}, slicex.Map(report.Bids, func(b purchases.Bid) int { return b.Rank }))
	require.Equal(t, "报价经修正，以大写金额为准：已确认；报价的说明和审查意见：自有食堂", report.Bids[0].Note)
	require.Equal(t, []string{"", purchases.BidUnqualified.Title()}, []string{
		report.Bids[2].Invalid,
		report.Bids[3].Invalid,
	})

	winner := d.Awards[0].Winner
	require.Equal(t, "丙", winner.Name)
	require.Equal(t, int64(912_000_00), winner.Final)
	require.Equal(t, "820,800.00", winner.Evaluated)
	require.Equal(t, "18.95", winner.PriceScore)
	require.Equal(t, "74.60", winner.OtherScore)
	require.Equal(t, "HT-1", contract.ContractNumber)
	require.Equal(t, day(t, "2026-11-20"), contract.SignedOn)
	require.Equal(t, signed.form.From, contract.TerminatedOn)
	require.True(t, contract.Published)
	require.Equal(t, "春晖路 8 号", contract.ProviderContact.Address)
	require.Equal(t, 2, len(contract.Parts))

	says(t, dossierOf(signed.fail(), purchases.Unsent{}).Contracts[0].Void, "质疑或投诉成立，采购结果已于2026年11月20日")
}

func TestTheDocumentsStateOnlyTheTermsOfTheirMethod(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		channel rules.Channel
		reserve Reserve
		want    string // whether it is for small firms only, the two reserved sums, the deduction and the weight
	}{
		{rules.Talks, KeptOpen, "false 0 0 10 20"},
		{rules.Talks, KeptWhole, "true 0 3 10 20"},
		{rules.Negotiation, KeptPart, "false 5 3 10 0"},
		{rules.SoleSource, KeptWhole, "false 0 0 0 0"},
	} {
		f := homeCare(t)
		f.Channel = row.channel
		f.Reserve = row.reserve
		f.Kept = 5
		f.KeptSmall = 3
		p := f.projectFacts("CG-1")
		require.Equal(t, row.want, fmt.Sprint(p.SmallOnly, p.Reserved, p.ReservedSmall, p.Deduction, p.Weight))
	}
}

func TestADraftShowsWhatIsTypedSoFar(t *testing.T) {
	t.Parallel()
	c := courseOf(t, divide, func(f *Form) { f.ScoringRules, f.Deposit = ScoringRules{}, 9_600_00 })
	documents := dossierOf(c.preparing, purchases.Unsent{
		Stage: Need.Name,
		Form:  []byte(`{"qualifications": "有许可证"}`),
	}).Solicitations[0]
	require.Equal(t, "有许可证", documents.Qualifications)
	require.True(t, documents.DefaultScoring)
	require.Equal(t, int64(20), documents.Weight)
	require.Equal(t, int64(2_600_00), documents.Lots[1].Deposit)

	openings := dossierOf(c.opened.enter(Opening), purchases.Unsent{
		Stage: Open,
		Form:  []byte(`{"bidders": [{"name": "戊", "price": 5, "passed": true}]}`),
	}).Openings
	require.Len(t, openings, 1, "it replaces the record of its round")
	require.Equal(t, []purchases.Bid{{Name: "戊", First: 5, Qualified: new(true)}}, openings[0].Bids)

	reports := dossierOf(c.evaluated.enter(Evaluation), purchases.Unsent{}).Evaluations
	require.Len(t, reports, 1)
	require.True(t, reports[0].Blank)
	require.False(t, reports[0].Failed)
	require.Empty(t, reports[0].Bids[0].Invalid)
	require.Equal(t, purchases.BidUnqualified.Title(), reports[0].Bids[3].Invalid)
}

func TestAnOpeningThatIsEnteredLateIsDatedAtTheClosing(t *testing.T) {
	t.Parallel()
	late := courseOf(t).invited.on("2026-10-14").pass(Opening, procedure.Submit)
	require.Equal(t, late.form.Open, calendar.DateOf(dossierOf(late, purchases.Unsent{}).Openings[0].At))
}
