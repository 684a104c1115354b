// Package barrier scans a text of a purchase for conditions that unfairly exclude suppliers, such as admitting only
// local firms. The code calls such a condition a barrier. Begin with [Find].
package barrier

import "regexp"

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

// Match is a passage of a text that may be a barrier.
type Match struct {
	What  string // the kind of barrier, in Chinese
	Words string
}

// Find returns the first passage of each kind of barrier in a text.
func Find(text string) (found []Match) {
	for _, b := range barriers {
		if words := b.wording.FindString(text); words != "" {
			found = append(found, Match{What: b.what, Words: words})
		}
	}
	return found
}
