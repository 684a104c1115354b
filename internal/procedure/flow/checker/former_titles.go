package checker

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
