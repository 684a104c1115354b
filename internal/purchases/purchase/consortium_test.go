package purchase

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

var (
	codeC, codeD, codeE, codeF = creditCode("91510100MA0000021"), creditCode("91510100MA0000032"),
		creditCode("91510100MA0000043"), creditCode("91510100MA0000054")
	codeOfInstitution = creditCode("12510100MB0000065")
	codeOfLawFirm     = creditCode("31510100MD0000076")
)

// checkCreditCode appends the check digit.
func creditCode(first string) string {
	for _, last := range "0123456789ABCDEFGHJKLMNPQRTUWXY" {
		if code, valid := identity.CreditCode(first + string(last)); valid {
			return code
		}
	}
	return ""
}

// pair is 甲 leading a consortium with the small firm 戊.
func pair(share int64) []purchases.ConsortiumMember {
	return []purchases.ConsortiumMember{
		{Name: "甲", Code: codeA, Share: 100 - share},
		{Name: "戊", Code: codeE, Share: share, Small: true},
	}
}

// joint is a purchase at its report in which 甲 leads a consortium.
func joint(t *testing.T, channel rules.Channel, share int64) *trial {
	t.Helper()
	r := reported(t, channel)
	r.Bidders[0].Code = codeA
	r.Bidders[0].Members = pair(share)
	r.ConsortiumDeduction = 5
	r.c.Stored = r.Form
	return r
}

func TestCeiling(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	for _, stage := range []string{"", Need.Name, Invitation.Name, Change.Name, Again.Name} {
		r.Ceiling = r.Budget + 1
		r.finds(stage, procedure.Block, "purchase.ceiling", "不得高于预算")
		r.Ceiling = r.Budget
		codes, _ := r.found(stage, procedure.Block)
		require.NotContains(t, codes, "purchase.ceiling")
	}
	for stage, writable := range map[string]bool{
		Invitation.Name: true,
		Change.Name:     true,
		Opening.Name:    false,
		Evaluation.Name: false,
		Signature.Name:  false,
	} {
		written, err := Procedure().Write(stage, []byte(`{"ceiling":5}`), []byte(`{"ceiling":6}`))
		require.NoError(t, err)
		require.Equal(t, writable, len(written.Refused) == 0, stage)
	}

	r.Ceiling, r.Bidders[2].Price = 950_000_00, 955_000_00
	r.passes(Open)
	r.finds(Open, procedure.Warn, "purchase.over_limit", "以最后报价为准")
	r.passes(Reported)
	require.Equal(t, 3, r.candidates(), "the final price counts, and may equal the ceiling")
	r.Ceiling--
	r.finds(Reported, procedure.Block, rules.CodeOffer, "高于最高限价 949,999.99 元")
	require.Equal(t, 2, r.candidates())
	r.Offers[2].Void, r.Offers[2].Proof = true, "高于最高限价"
	r.passes(Reported)

	r.Channel = rules.Tender
	r.Offers = nil
	r.Judges = nil
	require.Equal(t, "报价 955,000.00 元高于最高限价 949,999.99 元",
		Check(r.Form, Reported, r.c).Proposed["offers"].([]map[string]any)[2]["proof"])
}

func TestLowPriceIsMeasuredAgainstTheCeiling(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	r.Offers[0].Price = 400_000_00
	r.Offers[1].Price = 500_000_00
	r.Offers[2].Price = 550_000_00
	r.finds(Reported, procedure.Block, rules.CodeLowReview, "960,000.00 元的 45%")
	r.Ceiling = 600_000_00
	r.passes(Reported)
}

func TestConsortiumDeduction(t *testing.T) {
	t.Parallel()
	evaluated := func(r *trial) string {
		row, found := standingsOf(t, r.Form).RowOf(identity.Firm{Code: codeE})
		require.True(t, found)
		return row.Evaluated
	}

	for share, want := range map[int64]string{29: "500,000.00", 30: "475,000.00", 99: "475,000.00"} {
		r := joint(t, rules.Talks, share)
		r.Offers[0].Declared = memberSizeDeclaration(r.Bidders[0].Members)
		r.passes(Reported)
		require.Equal(t, want, evaluated(r), share)
		s := standingsOf(t, r.Form)
		notes := map[int64]string{30: "联合体，小微企业份额 30%，报价扣除 5%", 99: "联合体，小微企业份额 99%，报价扣除 5%"}
		require.Equal(t, notes[share], r.Form.evaluationFacts(s, false).Bids[0].Note)
		require.Contains(t, r.ranking(), "1. 联合体（甲、戊） 500,000.00 元")
	}

	r := joint(t, rules.Talks, 40)
	r.finds(Reported, procedure.Warn, "purchase.declaration", "不予价格扣除")
	require.Equal(t, "500,000.00", evaluated(r))
	r.Offers[0].Small, r.Offers[0].Declared = true, "小型企业"
	r.finds(Reported, procedure.Block, "purchase.not_small", "的成员并非均为小微企业")
	r.Bidders[0].Members[0].Small = true
	r.passes(Reported)
	require.Equal(t, "450,000.00", evaluated(r))
}

func TestConsortiumRateIsPublished(t *testing.T) {
	t.Parallel()
	f, c := homeCare(t), contextOf(t, "2026-09-24")
	require.Equal(t, int64(4), Check(f, Invitation.Name, c).Derived["consortium_deduction"])
	require.Nil(t, Check(f, Change.Name, c).Derived, "a correction adds no rule by itself")
	r := planned(t, "2026-09-24")
	r.ConsortiumDeduction = 7
	r.finds(Start, procedure.Block, rules.CodeScoring, "4% 至 6%")
	r.ConsortiumDeduction = 6
	r.passes(Start)
	require.Contains(t, r.scoringText(), "占 30% 以上的，报价扣除 6%")
	r.NoConsortia = true
	require.NotContains(t, r.scoringText(), "联合体")
}

func TestSealedConsortiumAtTheOpening(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	r.c.Offered = []purchases.OpenedOffer{{Name: "甲", Code: codeA, Fen: 500_000_00, Members: pair(40)}}
	for _, typed := range []string{"甲", "联合体（甲、戊）"} {
		r.Bidders[0].Name = typed
		r.passes(Open)
		require.Equal(t, Bidder{
			Name:    "甲",
			Code:    codeA,
			Passed:  true,
			Members: pair(40),
		}, Check(r.Form, Open, r.c).Derived["bidders"].([]Bidder)[0])
	}

	r.Bidders[0].Members = pair(41)
	r.finds(Open, procedure.Block, purchases.CodeConsortium, "须与网上递交的一致")
	r.Bidders[0].Members, r.NoConsortia = nil, true
	r.finds(Open, procedure.Block, "purchase.excluded", "不接受联合体")
}

func TestPaperConsortium(t *testing.T) {
	t.Parallel()
	r := joint(t, rules.Talks, 40)
	r.Bidders[0].Members[0] = purchases.ConsortiumMember{Share: 60}
	r.passes(Open)
	require.Equal(t, pair(40), Check(r.Form, Open, r.c).Derived["bidders"].([]Bidder)[0].Members,
		"the lead is typed once")
	for words, spoil := range map[string]func(m []purchases.ConsortiumMember){
		"合计 101%": func(m []purchases.ConsortiumMember) { m[1].Share++ },
		"未填写或有误":  func(m []purchases.ConsortiumMember) { m[1].Code = "" },
		"每家仅填写一次": func(m []purchases.ConsortiumMember) { m[1].Code = codeA },
		"是社会组织":   func(m []purchases.ConsortiumMember) { m[1].Code = codeB },
	} {
		r := joint(t, rules.Talks, 40)
		spoil(r.Bidders[0].Members)
		r.finds(Open, procedure.Block, purchases.CodeConsortium, words)
		r.Bidders[0].Passed, r.Bidders[0].Why = false, "联合体不合格"
		r.passes(Open)
	}
}

func TestMemberBidsTwice(t *testing.T) {
	t.Parallel()
	for name, second := range map[string]Bidder{
		"alone": {Name: "戊"},
		"in another consortium": {
			Name:    "己",
			Code:    codeF,
			Members: []purchases.ConsortiumMember{{Share: 50}, {Name: "戊公司", Code: codeE, Share: 50}},
		},
		"the lead on paper": {Name: "甲", Code: codeA, Price: 1},
	} {
		r := joint(t, rules.Talks, 40)
		r.c.Offered = []purchases.OpenedOffer{{Name: "甲", Code: codeA, Fen: 500_000_00, Members: pair(40)}}
		r.Bidders[3] = second
		r.finds(Open, procedure.Block, "purchase.excluded", "请勿为联合体（甲、戊）勾选")
		r.Bidders[0].Passed, r.Bidders[3].Passed = false, true
		r.finds(Open, procedure.Block, "purchase.excluded", "相关响应均无效")
		r.Bidders[3].Passed = false
		r.passes(Open)
		require.Contains(t, Check(r.Form, Open, r.c).Derived["bidders"].([]Bidder)[3].Why, "第二十二条", name)
	}

	r := joint(t, rules.Talks, 40)
	r.Bidders[3], r.Bidders[0].Members[1].Unsigned = Bidder{Name: "戊", Passed: true}, true
	r.finds(Open, procedure.Block, "purchase.excluded", "未经全体成员签署")
	r.Bidders[0].Passed = false
	r.passes(Open) // a firm that was named without its consent stays in
}

func TestMembersCountAsBidders(t *testing.T) {
	t.Parallel()
	r := joint(t, rules.Talks, 40)
	for _, tie := range []string{"戊", codeE} {
		r.Judges[0].Ties = []string{tie}
		r.finds(Reported, procedure.Block, rules.CodeConflict, "戊")
	}
	r.Judges[0].Ties = []string{"己"}
	r.passes(Reported)
	require.True(t, r.TookPart(identity.Firm{Name: "戊", Code: codeE}))
	require.False(t, r.TookPart(identity.Firm{Name: "己", Code: codeF}))
}

func TestOnlyEnterprisesAreSmall(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	r.Offers[0].Small, r.Offers[0].Declared = true, "微型企业"
	r.doubts(Reported, "purchase.small_code")
	for code, kind := range map[string]string{codeB: "社会组织", codeOfInstitution: "事业单位"} {
		r.Offers[0].Code = code
		r.finds(Reported, procedure.Block, "purchase.not_small", kind)
	}

	r.Offers[0].Code = codeOfLawFirm
	r.passes(Reported)
	r.finds(Reported, procedure.Warn, "purchase.not_small", "核对")
	r.Offers[0].Code, r.c.Offered = "", []purchases.OpenedOffer{{Name: "甲", Code: codeB, Fen: 500_000_00}}
	r.finds(Reported, procedure.Block, "purchase.not_small", "社会组织")
	r.c.Offered[0].Code = codeA
	r.passes(Reported)
}

func TestReservationExcludesOrganisations(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	r.Reserve = KeptWhole
	r.Bidders[1].Code = codeC
	r.Bidders[2].Code = codeD
	r.finds("", procedure.Warn, "purchase.reserve_excludes", "社会组织")
	r.doubts(Open, "purchase.small_code")
	r.Bidders[0].Code = codeB
	r.finds(Open, procedure.Block, "purchase.excluded", "甲是社会组织")
	r.finds(Reported, procedure.Block, "purchase.not_small", "响应无效") // an earlier release let it pass
	r.Bidders[0].Code = codeA
	r.passes(Open)
	r.Bidders[0].Members = pair(40)
	r.Bidders[0].Members[1] = purchases.ConsortiumMember{Name: "戊", Code: codeB, Share: 40}
	r.finds(Open, procedure.Block, "purchase.excluded", "戊是社会组织")
	r.Reserve = KeptOpen
	r.passes(Open)
}

func TestTheMembersOfAConsortiumMatchItsOffer(t *testing.T) {
	t.Parallel()
	members := func() []purchases.ConsortiumMember {
		return []purchases.ConsortiumMember{{Name: "甲", Code: codeA, Share: 60}, {Name: "戊", Code: codeE, Share: 40}}
	}
	online := func(r *trial, members []purchases.ConsortiumMember) {
		r.c.Offered = []purchases.OpenedOffer{{Name: "甲", Code: codeA, Members: members}}
	}
	const field = purchases.CodeConsortium + " bidders: "

	checkRows(t,
		func(r *trial) { r.Bidders[0].Code, r.Bidders[0].Members = codeA, members() },
		func(ch *checker) { ch.checkConsortium(ch.form.Bidders[0]) },
		when("as online", func(r *trial) { online(r, members()) }),
		when("alone online", func(r *trial) { online(r, nil) }, "block "+field+"单独递交"),
		when("other sizes", func(r *trial) {
			online(r, members())
			r.Bidders[0].Members[1].Small = true
		}, "warn "+field+"份额为 0%，此处登记为 40%"),
		when("no members", func(r *trial) { r.Bidders[0] = Bidder{Name: "甲戊联合体", Passed: true} }, "warn "+field+"逐家登记"),
		when("none, unqualified", func(r *trial) { r.Bidders[0] = Bidder{Name: "甲戊联合体"} }),
		when("a nameless member", func(r *trial) { r.Bidders[0].Members[1].Name = "" }, "block "+field+"未填写名称"),
		when("the lead is no member", func(r *trial) {
			r.Bidders[0].Name, r.Bidders[0].Code = "己", codeF
		}, "block "+field+"己是牵头方"),
	)
	require.Equal(t, Bidder{Name: "甲", Code: codeA, Members: members()},
		Bidder{Name: "甲戊联合体", Members: members()}.withLead())
}

func TestAConsortiumsDeclarationIsProposed(t *testing.T) {
	t.Parallel()
	r := current(t)
	r.Bidders[0].Members, r.Report = []purchases.ConsortiumMember{
		{Name: "甲", Share: 60},
		{Name: "戊", Share: 40, Small: true},
	}, Report{}
	require.Equal(t, map[string]any{
		"name":     "甲",
		"declared": "戊声明为小微企业，合同份额合计 40%",
		"small":    false,
	}, r.checker().offerProposals()[0])

	r.Bidders[0].Members[1].Name = strings.Repeat("戊", 250)
	require.Contains(t, memberSizeDeclaration(r.Bidders[0].Members), "戊声明")
	r.Bidders[0].Members[1].Name += "戊"
	require.Equal(t, "第 2 家成员声明为小微企业，合同份额合计 40%", memberSizeDeclaration(r.Bidders[0].Members))
	r.NoConsortia, r.ConsortiumDeduction = true, 5
	r.finds(Start, procedure.Warn, rules.CodeScoring, "所填比例不予公布")
}
