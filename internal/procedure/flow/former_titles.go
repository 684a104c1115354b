package flow

import (
	"slices"

	"gongzhi/internal/procedure"
)

// formerTitles are the titles by which files that were written for earlier releases give values of enumerations.
var formerTitles = map[any][]string{
	MeansDone:                 {"办完"},
	DuringStage:               {"在这一步开始到填写当天之间"},
	procedure.FieldUnit:       {"一个单位"},
	procedure.FieldUnits:      {"几个单位"},
	procedure.ReadersCase:     {"能看来源办件的人"},
	procedure.ReadersPosts:    {"能看来源办件的人，和指定的岗位"},
	procedure.ReadersDistrict: {"全区的工作人员"},
	procedure.KeyCase:         {"每件办件各一条"},
	procedure.KeyField:        {"证件号码相同的合为一条"},
	procedure.KeyName:         {"名称相同的合为一条"},
}

// formerChoiceTitles are the titles that top-level choices of the built-in forms have in earlier releases, by code.
// A published definition may pass a choice to a linked case by such a title.
var formerChoiceTitles = map[string][]string{
	"none":             {"不用报送"},
	"exactSet":         {"业主完全相同的算一人"},
	"anySharedOwner":   {"有一名共同业主的就算一人"},
	"thresholds":       {"不公布，只公布是否达到比例"},
	"owners_committee": {"业委会或者物管会"},
	"both":             {"先党组织，再居民委员会"},
	"committee":        {"只换居民委员会", "选举委员会没有依法产生（从推选选举委员会重来）"},
	"offices":          {"部分职务的选举，只重选这些职务"},
	"winners":          {"个别人当选无效，只补这些名额"},
	"candidates":       {"候选人没有依法产生（从提名重来）"},
	"margin":           {"没有实行差额选举（从提名重来）"},
	"turnout":          {"参加投票的人数不够（重新投票）"},
	"count":            {"没有公开唱票、计票（重新投票）"},
	"result":           {"没有当场公布结果（重新投票）"},
	"own":              {"自己发现登记有误，更正已经备案的结果"},
	"part":             {"预留一部分：由中小企业参与或者承接分包"},
	"lot":              {"采购文件没有规定，随机抽取"},
}

// hadTitle reports whether value is a former title of c.
func (c childChoice) hadTitle(value any) bool {
	code, _ := c.Const.(string)
	title, _ := value.(string)
	return slices.Contains(formerChoiceTitles[code], title)
}

// formerMatchingTexts holds the matchingText that a line of a template with legal rules has in stored copies of an
// earlier wording, by the names of the template and the line.
var formerMatchingTexts = map[string]map[string]string{
	"assembly": {
		"dissolved": "业主大会没有成立，筹备组已解散",
		"refused":   "还不符合成立业主大会的条件",
	},
	"deliberation": {
		"until_talk": "协商的日子",
		"until_vote": "表决的日子",
		"inquorate":  "到会人数不够",
		"slipped":    "不能在前办完，社区将重定日期",
		"stopped":    "没有办成，原因已向居民公开",
		"dropped":    "没有议定，不再协商",
		"refused":    "没有列入议题；补充情况后可以再提",
	},
	"fund": {
		"until_vote": "表决的日子",
		"inquorate":  "到会人数不够",
		"dropped":    "社区不再办这个项目",
		"refused":    "额度已用完，或者不属于惠民资金的用途",
	},
	"lift": {
		"lost": "业主表决没有达到民法典第二百七十八条的比例",
	},
	"matching": {
		"referred": "没有合用的资源，改用惠民资金或者购买服务，须另行发起",
		"unmet":    "暂时没有资源，需求留在清单上",
		"refused":  "没有记入需求清单",
	},
	"membership": {
		"nominate":     "确定发展对象",
		"target_filed": "发展对象备案",
		"defeated":     "赞成的没有超过应到会有表决权人数的半数",
		"rejected":     "党工委没有批准",
	},
	"resolution": {
		"until_party":  "党员大会的日子",
		"until_forum":  "决议会议的日子",
		"rejected":     "居民（代表）会议没有通过",
		"not_endorsed": "党员大会审议没有通过",
	},
}
