package spreadsheet

import (
	"regexp"
	"slices"

	"gongzhi/rules/identity"
)

// An import summarises the columns that it does not use, in case they show that a row should be left out. This file
// decides which summaries are worth showing. It hides those of ordinary data, such as sex or education.

var (
	// everydayHeading is the heading of a column that describes a person, a home or a visit. Some rows
	// always differ in it.
	everydayHeading = regexp.MustCompile(
		`性别|民族|学历|学位|专业|文化|毕业|政治面貌|党员|入党|团员|代表$|职称|职级|证书|社工证|曾用名|` +
			`籍贯|出生|年龄|职业|工作单位|服务处所|婚|兵役|退[役伍]|军[人烈属]|优抚|残疾|[社医参低]保|保险|独居|空巢|高龄|老年|特殊人群|` +
			`志愿|楼[栋道]?长|宠物|养犬|特长|爱好|血型|接种|宗教|人口$|人数|家庭类|户[别型]|户[籍口](类型|性质)|朝向|装修|结构|电梯|` +
			`车[牌辆]|抵押|贷款|付款|[缴交欠]费|费(情况|状态|标准)?$|维修[资基]金|证件[种类]|电话|手机|联系方式|邮箱|微信|签[名字]|管家|` +
			`网格员|经办|填[表报]|录入|走访[人日时]|来源|提交|所用时间|诉求|建议|需求|满意|分工|分管|连任|交叉任职`,
	)
	// everydayText is a value that says how a home is used, or whether a fee is paid.
	everydayText = regexp.MustCompile(`^(自[住有用购]|出租|租[住赁]|空[置关]|装修中?|[已未欠][缴交][费清纳]?)$`)
	// standingHeading is the heading of a column that may say whether its row still counts.
	standingHeading = regexp.MustCompile(`状[态况]|情况|身份|编制|用工|在[职岗住]|居住|人员|去向|资格|标[记志]|属性`)
)

// mayServeReader reports whether a summary of these values of the unused column c could show somebody a row that does
// not count. A page leaves the other summaries out.
func (s Spec) mayServeReader(c *contents, values []string) bool {
	isUnexplained := func(v string) bool { return !everydayText.MatchString(v) && !s.votesElsewhere(c, v) }
	rows := c.countRows(values)

	switch {
	case !slices.ContainsFunc(values, isUnexplained):
		return false
	case remarkHeading.MatchString(c.head.key()):
		return true
	case everydayHeading.MatchString(c.key), s.Everyone && relationHeading.MatchString(c.key):
		return false
	case c.isCheck(), c.isYesOrNo(), standingHeading.MatchString(c.key):
		return true
	case c.kind != Text, c.isMostly(identity.IsCommonName): // these say something only by standing in few rows
		return 2*c.blank >= c.rows
	}
	return 5*rows <= c.rows || 2*c.blank >= c.rows
}

var relationHeading = regexp.MustCompile(`关系|称谓`)
