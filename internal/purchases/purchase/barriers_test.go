package purchase

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
)

func TestConditionsThatKeepOutsidersOutAreFlagged(t *testing.T) {
	t.Parallel()
	for text, flagged := range map[string]bool{
		"在本街道注册满五年": true, "注册资本500万元以上": true, "只许本街道的单位": true, "在江宁区注册的社会组织": true, "成立 3 年以上": true,
		"在本市设有分支机构": true, "有本区同类业绩": true, "须为国有企业": true, "年营业收入 1000 万元": true,
		"供应商须为青岚区民政局登记的社会组织": true, "近三年承接过东湖街道的养老项目": true, "只算青岚区内的项目": true, "只算本街道的项目": true,
		"与街道合作的经历": true, "与医院合作提供义诊": false, "与街道合作开展活动": false,
		"有江宁市同类业绩": true, "近三年承接过社区养老项目": false, "东湖街道居家养老项目": false, "服务对象仅限东湖街道的老人": false,
		"具有食品经营许可证": false, "为本街道 75 岁以上的老人送餐": false, "依法登记的社会组织或者企业": false, "近三年有同类业绩，不限地域": false,
	} {
		require.Equal(t, flagged, len(Form{NeedSurvey: NeedSurvey{Qualifications: text}}.findBarriers()) > 0, text)
	}
	require.Empty(t, Form{ScoringRules: ScoringRules{Criteria: usualCriteria(80)}}.findBarriers())
}

func hasDoubt(c hook.Check, code string) bool {
	return slices.ContainsFunc(c.Findings, func(f procedure.Finding) bool { return f.Doubt && f.Code == code })
}

func TestABarrierThatIsPublishedWithoutAReviewStaysOnTheRecord(t *testing.T) {
	t.Parallel()
	f, c := homeCare(t), contextOf(t, "2026-09-24")
	f.Criteria = []purchases.Criterion{{Name: "注册资本500万元以上", Most: 80}}
	require.False(t, hasDoubt(Check(f, Invitation.Name, c), "purchase.barrier"), "it is reviewed first")
	f.Version, c.Stored.Version = 1, 1
	require.True(t, hasDoubt(Check(f, Invitation.Name, c), "purchase.barrier"))
}

func TestScoringRulesThatComeAfterTheReviewAreChecked(t *testing.T) {
	t.Parallel()
	f, c := homeCare(t), contextOf(t, "2026-09-24")
	f.Version = 1
	c.Stored = f
	f.Criteria = []purchases.Criterion{{Name: "注册资本500万元以上", Most: 80}}
	for _, stage := range []procedure.Stage{Invitation, Change, Evaluation, Again} {
		require.True(t, hasDoubt(Check(f, stage.Name, c), "purchase.barrier"), stage.Name)
	}
	warnsOfStandard := func(f procedure.Finding) bool {
		return f.Code == "purchase.standard" && f.Level == procedure.Warn
	}
	require.True(t, slices.ContainsFunc(Check(f, Invitation.Name, c).Findings, warnsOfStandard))
}

func TestFactsTellScoringRulesApartOnlyWhereNoReviewHoldsThem(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	f.Version = 1
	published, other := f, f
	published.ConsortiumDeduction = 4
	other.Criteria = []purchases.Criterion{{Name: "与街道合作的经历", Most: 80}}
	require.NotEmpty(t, f.lateScoringDigest())
	require.Equal(t, f.lateScoringDigest(), published.lateScoringDigest())
	require.NotEqual(t, f.lateScoringDigest(), other.lateScoringDigest())
	other.Version = versions.Latest()
	require.Empty(t, other.lateScoringDigest())
}

func TestAContractIsHeldAgainstTheAnnouncedPayment(t *testing.T) {
	t.Parallel()
	f, c := homeCare(t), contextOf(t, "2026-11-20")
	f.AdvanceRate = 10
	f.Advance = 91_200_00
	doubts := func(code string) bool { return hasDoubt(Check(f, Signature.Name, c), code) }
	require.False(t, doubts("purchase.advance") || doubts("purchase.performance_bond") || doubts("purchase.early_part"))
	f.Advance, f.Bond = 200_000_00, 10_000_00
	require.True(t, doubts("purchase.advance") && doubts("purchase.performance_bond"))
	f.Advance, f.Parts = 0, []Part{{f.From.AddDays(1), 911_999_00}, {f.Until, 1_00}}
	require.True(t, doubts("purchase.early_part"))
}

func TestOnlyAFailedReservedRoundRulesOutReservingAgain(t *testing.T) {
	t.Parallel()
	f, c := homeCare(t), contextOf(t, "2026-09-24")
	f.Reserve, c.Stored.Bidders = KeptWhole, f.Bidders[:1]
	blocksReserve := func(f procedure.Finding) bool { return f.Level == procedure.Block && f.Field == "reserve" }
	require.False(t, slices.ContainsFunc(Check(f, Again.Name, c).Findings, blocksReserve))
	c.Stored.Reserve = KeptWhole
	require.True(t, slices.ContainsFunc(Check(f, Again.Name, c).Findings, blocksReserve))
}

func TestTheAgencyIsFoundAmongTheBiddersByItsCode(t *testing.T) {
	t.Parallel()
	agency := Agency{Name: "正信招标代理", Code: codeC}
	require.True(t, agency.isPartOfBidder(Bidder{Name: "正信咨询", Code: codeC}))
	require.False(t, agency.isPartOfBidder(Bidder{Name: agency.Name, Code: codeD}))
}
