package purchase

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
)

// This file scans the texts of a purchase for conditions that unfairly exclude suppliers, such as admitting only
// local firms. The code calls such a condition a barrier.

// clause is the part of a pattern that stays within one clause of a sentence.
const clause = `[^，。；,;\n]`

// placeName matches the end of a place's name, and firmKind a word for suppliers.
const (
	placeName = `(?:[省市县镇乡]|街道|[^社小]区|本社区|本地)`
	firmKind  = `(?:单位|企业|公司|供应商|机构|社会组织|社会团体)`
)

// barriers are wordings that may keep suppliers out for a reason unrelated to the service (政府采购法实施条例 art.
// 20). A match proves nothing, so it only warns, and the reviewers decide.
var barriers = []struct {
	what    string
	wording *regexp.Regexp
}{
	{
		"限定供应商的所在地或者业绩的地域",
		regexp.MustCompile(`(?:[本我](?:地|省|市|区|县|街道|镇|乡|社区|辖区)|当地|辖区内)` + `(?:` + clause +
			`{0,6}(?:注册|登记的|纳税|设立|设有|分支机构|分公司|办公场所|业绩|获奖|奖项)|内?的?(?:单位|企业|公司|供应商|机构|社会组织))` +
			`|在` + clause + `{1,12}[省市区县道]内?(?:注册|登记|纳税)|注册地|(?:不接受|排除|不含|不得为)外地` + `|` +
			placeName + clause + `{0,6}(?:登记|注册|备案|成立)的?` + firmKind + `|` + placeName +
			`(?:民政|市场监管|行政审批)` + clause + `{0,4}(?:登记|注册)` + `|` + placeName +
			`(?:范围|辖区)?内?的?(?:同类|类似)?(?:业绩|奖项|表彰)` +
			`|(?:(?:承接|承担|完成|实施|服务|做)过|[只仅][算限认计]|限于|须[为是])` + clause + `{0,10}` + placeName +
			clause + `{0,8}(?:项目|业绩|合同|` + firmKind + `)`),
	},
	{
		"以与采购人的合作经历为条件",
		regexp.MustCompile(`[与和同]` + clause + `{0,6}(?:街道|采购人|[本我]单位)` + clause +
			`{0,3}合作(?:过|的?(?:经历|经验|业绩|年限|记录))`),
	},
	{
		"以规模为条件",
		regexp.MustCompile(
			`注册资[本金]|资产总额|净资产|营业收入|营业额|年利润|纳税额|从业人员(?:人数|不少于|达到|\d)`,
		),
	},
	{
		"以经营年限为条件",
		regexp.MustCompile(
			`(?:成立|注册|设立|经营)` + clause + `{0,5}[\d一二两三四五六七八九十]+周?年|(?:成立|注册|经营)年限`,
		),
	},
	{"限定所有制或者组织形式", regexp.MustCompile(`国有企业|国有控股|国企|民营企业|外资|所有制`)},
	{"指定品牌或者供应商", regexp.MustCompile(`指定的?(?:品牌|商标|供应商|厂家)`)},
}

// findBarriers returns a warning for each kind of barrier in the need, the qualifications, the factors and
// the last correction.
func (f Form) findBarriers() (found procedure.Findings) {
	scan := func(field, where, text string) {
		for _, b := range barriers {
			if words := b.wording.FindString(strings.ReplaceAll(text, " ", "")); words != "" {
				found.Warn("purchase.barrier", field,
					"%s中的“%s”可能属于%s，会排斥其他供应商。与履行合同无关的，请删除（%s第二十条）",
					where, words, b.what, lawDetail)
			}
		}
	}

	scan("need", "需求", f.Need)
	scan("qualifications", "资格要求", f.Qualifications)
	for _, lot := range f.Lots {
		scan("lots", "采购包的需求", lot.Need)
	}

	for _, c := range f.Criteria {
		scan("criteria", "评审因素", c.Name+"\n"+c.Standard)
	}
	scan("change", "澄清、修改的内容", f.Change)
	return found
}

// doubtUnreviewedBarriers reports each barrier (a condition that may keep suppliers out) that the form adds. It is
// recorded as a doubt if the answer publishes it without a review, and is only a warning if a review follows.
func (ch *checker) doubtUnreviewedBarriers() {
	known := ch.Stored.findBarriers()
	isReviewed := ch.form.findLapse(Invitation.Name, ch.Stored).Reviews
	for _, barrier := range ch.form.findBarriers() {
		if !slices.Contains(known, barrier) {
			barrier.Doubt = !isReviewed
			ch.Findings = append(ch.Findings, barrier)
		}
	}
}

// checkLateBarriers runs doubtUnreviewedBarriers at a stage that may enter scoring rules without a review.
func (ch *checker) checkLateBarriers() {
	if ch.form.Has(LateScoring) {
		ch.doubtUnreviewedBarriers()
	}
}
