package checker

import (
	"regexp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
)

// This file guesses from the Chinese title of a form field whether it holds personal data: an identity number, a bank
// account, a telephone number or health details. The author of the definition is warned if such a field is not private.

// endOfTerm matches the end of a term that says what a field holds. Thus 联系电话 ("contact telephone") names a
// telephone number, but 电话回访情况 ("result of the telephone follow-up") does not.
const endOfTerm = `(号码?|信息)?($|\P{Han}|[和及与或等一二])`

var (
	cardTitle      = regexp.MustCompile(`(身份证件?|(身份|证件|护照|社会保障|社保|残疾人?证)号码?)` + endOfTerm)
	accountTitle   = regexp.MustCompile(`([账帐][号户]|卡号|(银行|社保|医保)卡|一卡通|存折)` + endOfTerm)
	telephoneTitle = regexp.MustCompile(`(电话|手机|联系方式|联系号码)` + endOfTerm)
	illnessTitle   = regexp.MustCompile(`病[情史种因历症名状]|(患.*病|(疾|生|重|大|伤|慢性)病|症状|残疾|(^|医院|医生|临床|[出入]院|疾病|主要)诊断|(健康|身体)[状情]况)` +
		`([状情]况|名称|类[型别]|种类|等级|说明|描述|证明|结[果论]|意见|原因)?` + endOfTerm)

	// officialTitle marks a telephone or an account as official, whoever uses it.
	officialTitle = regexp.MustCompile(`办公|值班|热线|对公|公用|公开|公众|对外|工作电话`)
	// bodyTitle marks one as that of an organisation or a service, unless individualTitle matches too.
	bodyTitle = regexp.MustCompile(
		`单位|部门|科室|机构|机关|组织|公司|企业|供应商|物业|街道|社区|委员?会|中心|窗口|学校|医院|[局站科]|派出所|` +
			`咨询|监督|举报|投诉|异议|受理|服务|客服|报名|报修|预约|救援|财政|资金|专用|基本|监管|集体|(付款|支出|转出)(方|银行)?[账帐]`,
	)
	individualTitle = regexp.MustCompile(`[人者]|居民($|[^委])|业主($|[^委大])|家[属长庭]|对象|手机`)
	// warningInTitle matches a remark on what not to enter, as in 事由（不写病情）, "reason (do not state the
	// illness)".
	warningInTitle = regexp.MustCompile(`(不要?|勿)[写填含].*`)
)

// describePersonalData returns the kind of personal data that the title of f or of one of its columns names, or "". It
// is narrower than procedure.Column.LooksPersonal, because a name or an address may be shown to those who see the case.
func describePersonalData(f flow.Field) string {
	for _, column := range f.Columns {
		if kind := describePersonalData(column); kind != "" {
			return kind
		}
	}

	is := func(types ...procedure.FieldType) bool { return slices.Contains(types, f.Type) }
	title := warningInTitle.ReplaceAllString(f.Title, "")
	holdsWords := is(procedure.FieldText, procedure.FieldLong, procedure.FieldChoice, procedure.FieldChoices,
		procedure.FieldYes)
	holdsDigits := is(procedure.FieldText, procedure.FieldLong, procedure.FieldPhone) ||
		(is(procedure.FieldNumber) && f.Unit == "")

	isOfBody := bodyTitle.MatchString(title) && !individualTitle.MatchString(title)
	switch {
	case holdsWords && illnessTitle.MatchString(title):
		return "健康情况"
	case !holdsDigits:
		return ""
	case cardTitle.MatchString(title):
		return "证件号码"
	case isOfBody || officialTitle.MatchString(title):
		return ""
	case accountTitle.MatchString(title):
		return "账号"
	case telephoneTitle.MatchString(title):
		return "电话"
	}

	return ""
}

// warnAboutOpenPersonalData warns of each field that seems to hold personal data, and that people who do not handle
// the case can read.
func (c *checker) warnAboutOpenPersonalData() {
	for _, f := range c.d.Form {
		isProtected := len(f.Only) > 0 || (c.d.Confined && !c.d.PublishesField(f.Name))
		kind := describePersonalData(f)
		if isProtected || kind == "" {
			continue
		}
		c.at = flow.Flaw{Field: f.Name, Message: "字段「" + f.Title + "」"}
		c.addWarning(
			"private.open",
			"本字段可能涉及个人%s但未设为保密，可查看办件的人员均可查看%s。请在「查看范围」中选择环节%s",
			kind,
			describeOutlets(c.d, f),
			phrase.If(accountTitle.MatchString(f.Title) || telephoneTitle.MatchString(f.Title),
				"；属于单位信息的，请在名称中写明，如“办公电话”“对公账户”"),
		)
	}
}
