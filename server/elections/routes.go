package elections

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

var enterTermsPolicy = policy.Policy{
	Who:    policy.InRole,
	Roles:  []procedure.Role{procedure.StreetOffice, procedure.Admin},
	Object: policy.Visible,
}

func (s *Service) routes() []rest.Route {
	return []rest.Route{
		rest.Get("/elections/{number}/notices", "electionNotices", access.Sees,
			"选举的全部公告（含未公布的公告）", rest.Bind(s.listNoticeSeries)).
			Described("notice 为已公布的公告；over 表示该公告在所属环节结束时仍未公布，本次选举无需该公告。"),

		rest.Get("/elections", "elections", access.Sees, "换届选举进度", rest.Bind(s.listElections)).
			Described("返回您可查看的未办结选举，按到期时间排序，每页最多 50 个；line 为各项日程的进度。"),
		rest.Get("/elections/totals", "electionTotals", access.Sees, "各街道的换届结果和投票率",
			rest.Bind(s.electionTotals)),
		rest.Get("/elections/posts", "duePosts", access.Sees, "换届后待调整岗位", rest.Bind(s.listDuePosts)),
		rest.Get("/elections.xlsx", "electionsXLSX", access.Sees, "下载换届选举进度和计票", rest.Bind(s.electionsXLSX)).
			Described(
				"进度表每次选举一行、每个环节一列，已办结的排在最后；计票表每人一行。只能查看部分选举的，合计只含这些选举，末尾另附「查看范围」表。",
			),
		rest.Get("/elections/{number}", "election", access.Sees, "社区换届选举详情", rest.Bind(s.getElection)).
			Described("candidates 以外的当选人也列入 result。计票单由两人分别录入；核对一致前，双方均无法查看对方的数据，" +
				"differences 仅列出不一致的项目和本人录入的数据。历次录入记录见 readings。"),
		rest.Get("/elections/roll-template", "electorateTemplate", access.SignedIn, "选民名单模板",
			rest.Bind(s.downloadRollTemplate)),
		rest.Get("/elections/{number}/roll", "electorate", access.Sees, "选民名单", rest.Bind(s.getElectorate)),
		rest.Get("/elections/{number}/roll/voters", "rollVoters", access.SeesVoters, "选民列表",
			rest.Bind(s.listRollVoters)),
		rest.Post("/elections/{number}/roll/search", "searchRoll", access.SeesVoters, "填表时查询选民名单",
			rest.Bind(s.searchRoll)).WithoutKey(),
		rest.Get("/elections/{number}/choices", "electionChoices", access.Sees, "填表时可选的候选人和当选人",
			rest.Bind(s.formChoices)),
		rest.Post("/elections/{number}/roll/check", "checkElectorate", access.Organises, "选民名单导入前核对",
			rest.Bind(s.previewRollImport)).WithoutKey(),
		rest.Post("/elections/{number}/roll", "importElectorate", access.Organises, "导入选民名单",
			rest.Once(s.importElectorate)),
		rest.Post("/elections/{number}/roll/former", "takeOverRoll", access.Organises, "补选沿用上次的选民名单",
			rest.Once(s.copyPreviousRoll)),
		rest.Post("/elections/{number}/roll/corrections", "correctElectorate", access.Organises, "更正选民名单",
			rest.Once(s.correctElectorate)),
		rest.Post("/elections/{number}/roll/objections", "objectToRoll", access.Organises, "登记选民名单申诉",
			rest.Once(s.addRollObjection)),
		rest.Post("/elections/{number}/roll/objections/{id}/answer", "answerRollObjection", access.Organises,
			"答复选民名单申诉", rest.Once(s.answerRollObjection)),
		rest.Get("/elections/{number}/trial", "electionTrial", access.Sees, "推算其他选举日",
			rest.Bind(s.previewElectionDay)),
		rest.Get("/terms", "terms", access.Sees, "各社区居民委员会的任期", rest.Bind(s.listTerms)),
		rest.Put("/terms", "enterTerms", enterTermsPolicy, "填写任期届满日期", rest.Once(s.enterTerms)),
		rest.Get("/committees", "committees", access.Sees, "新一届居民委员会的构成", rest.Bind(s.listCommittees)),
		rest.Get("/committees.xlsx", "rosterXLSX", access.Sees, "下载两委花名册", rest.Bind(s.exportRoster)).
			Described("每名成员一行，交叉任职的合为一行。无权查看的个人信息写作「（无权查看）」，未登记的留空。每次导出记入操作日志。"),
		rest.Post("/elections/{number}/ballots/{ballot}/sheets", "enterCount", access.Enters, "录入计票单",
			rest.Once(s.enterCount)).
			Described("count 为单个投票站的计票单，boxes 为与其混合计票的票箱。投票结束前不予受理。数据未通过校验的，拒绝录入并说明原因；有疑点的须提供 explanation。两人核对一致后不得修改。"),
		rest.Put("/elections/{number}/ballots/{ballot}/recount", "chooseRecount", access.Enters, "选择重新清点的投票站",
			rest.Once(s.chooseRecount)).
			Described("在「监票」答复 object 前调用：仅所选投票站重新录入，其余保留。未选择时全部重新录入。"),
		rest.Put("/elections/{number}/ballots/{ballot}/close", "closePolls", access.Enters, "登记投票结束",
			rest.Once(s.closePollsEarly)).
			Described("名单所列人员均已投票的，登记后即可录入计票单，无需等到公布的结束时间。"),
		rest.Delete("/elections/{number}/ballots/{ballot}/close", "reopenPolls", access.Enters, "撤销投票结束登记",
			rest.Once(s.reopenPolls)).
			Described("仅在公布的投票时间内、提交计票前受理。其间录入的计票单作废，有关情况在结果中注明。"),
		rest.Get("/elections/voting", "votingNow", access.Sees, "正在投票的各社区领票人数",
			rest.Bind(s.getLiveTurnout)),
		rest.Get("/elections/{number}/ballots/{ballot}/voters", "tableVoters", access.Enters, "领票时查找选民",
			rest.Bind(s.searchTableVoters)),
		rest.Put("/elections/{number}/ballots/{ballot}/voters/{no}", "handOut", access.Enters, "登记领票",
			rest.Once(s.recordHandout)),
		rest.Delete("/elections/{number}/ballots/{ballot}/voters/{no}", "takeBackHandout", access.Enters,
			"撤销领票登记", rest.Once(s.takeBackHandout)),
	}
}
