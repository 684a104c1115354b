package purchases

import (
	"fmt"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// ProposalRows returns two proposals on paper, of which the first n have passed the screening.
func ProposalRows(n int) (rows []sim.Object) {
	for i, name := range paperBidders[:2] {
		rows = append(rows, sim.Object{"name": name, "title": "探访", "price": 50_000_00, "passed": i < n, "why": "材料不全"})
	}
	return rows
}

// ProposalSheets returns the sheets of three judges, who give the proposals 90 and 80 points. The very first mark
// is typed as first.
func ProposalSheets(first string) (sheets []sim.Object) {
	for _, judge := range threeJudges {
		for i, marks := range []string{"90", "80"} {
			sheets = append(sheets, sim.Object{
				"expert": judge["name"],
				"bidder": paperBidders[i],
				"marks":  marks,
				"total":  marks,
			})
		}
	}
	sheets[0]["marks"], sheets[0]["total"] = first, first
	return sheets
}

var paperBidders = []string{"示例-甲", "示例-乙", "示例-丙"}

// paperRows returns a row for each of paperBidders, with the prices 900,000, 901,000 and 904,000 yuan and the
// fields of its index.
func paperRows(fields func(i int) sim.Object) (rows []sim.Object) {
	for i, name := range paperBidders {
		rows = append(rows,
			sampleform.Override(sim.Object{"name": name, "price": 900_000_00 + i*i*1_000_00}, fields(i)))
	}
	return rows
}

// qualified returns the record of the opening, in which the first n bidders have passed.
func qualified(n int) []sim.Object {
	return paperRows(func(i int) sim.Object {
		if i >= n {
			return sim.Object{"passed": false, "why": "资格证明不齐全"}
		}
		return sim.Object{"passed": true}
	})
}

// markSheets returns the sheets of threeJudges, who give the bidders 70, 65 and 60 points. The very first mark
// is typed as first.
func markSheets(first int) (sheets []sim.Object) {
	for _, judge := range threeJudges {
		for i, name := range paperBidders {
			sheets = append(sheets, sim.Object{
				"expert": judge["name"],
				"bidder": name,
				"marks":  fmt.Sprint(70 - 5*i),
				"total":  fmt.Sprint(70 - 5*i),
			})
		}
	}
	sheets[0]["marks"], sheets[0]["total"] = fmt.Sprint(first), fmt.Sprint(first)
	return sheets
}

func paperOffers() []sim.Object { return paperRows(func(int) sim.Object { return nil }) }

// CorrectAndConfirm has the clerk correct values, and expects these posts to confirm.
func (s *ScriptedTender) CorrectAndConfirm(c *sim.Case, values sim.Object, confirmers ...procedure.Role) {
	s.Helper()
	preview := sim.PreviewCorrection(c, s.Clerk(), values)
	require.True(s, preview.OK, "%v", preview.Findings)
	require.ElementsMatch(s, confirmers, sim.ConfirmingRoles(preview))
	sim.Correct(c, s.Clerk(), values).Must()
	sim.ConfirmCorrection(c)
}

// passReviews has the counsel and the review group agree, and expects that the finance department is not asked.
func (s *ScriptedTender) passReviews() {
	s.Helper()
	for _, stage := range []string{"counsel", "review"} {
		require.Equal(s, []string{stage}, sim.OpenStageNames(s.C))
		s.Answer(s.C, stage, "agree", nil).Must()
	}
}

// talksForm is the application for a 磋商 of one year.
func (s *ScriptedTender) talksForm(fields sim.Object) sim.Object {
	sim.FillPurchasePosts(s.W, s.Street)
	from := s.W.Today().AddDays(100)
	form := s.purchaseForm(sim.Object{
		"title":   "居家养老",
		"from":    from.String(),
		"until":   from.AddMonths(12).AddDays(-1).String(),
		"deposit": 9_600_00,
	})
	return sampleform.Override(form, fields)
}

// announce files a 磋商 and publishes its notice.
func (s *ScriptedTender) announce(fields sim.Object) {
	s.prepare(s.talksForm(fields))
	s.Answer(s.C, "start", "publish", sim.Object{"open": sim.AddWorkingDays(s.W.Today(), 14).String()}).Must()
}

var threeJudges = []sim.Object{{"name": "评一", "expert": true}, {"name": "评二", "expert": true}, {"name": "评三"}}

// withoutDeposit returns the fields of a filing without a deposit, and further ones.
func withoutDeposit(fields sim.Object) sim.Object {
	return sampleform.Override(sim.Object{"deposit": 0}, fields)
}

// evaluateOnPaper opens three offers on paper, and scores them.
func (s *ScriptedTender) evaluateOnPaper() {
	s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(3)}).Must()
	s.Answer(s.C, "report", "submit", sim.Object{
		"offers": paperOffers(),
		"judges": threeJudges,
		"sheets": markSheets(70),
	}).Must()
}

// AwardAfterChange invites suppliers, extends their deadline by a notice, and awards the purchase to 示例-甲.
func (s *ScriptedTender) AwardAfterChange() {
	s.announce(withoutDeposit(nil))
	later := sim.AddWorkingDays(s.W.Today(), 16).String()
	s.Answer(s.C, "change", "publish", sim.Object{"change": "响应截止时间顺延。", "open": later}).Must()
	s.evaluateOnPaper()
	s.award(s.C)
}
