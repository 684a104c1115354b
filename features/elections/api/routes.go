package api

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/procedure"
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
			"一次选举的全部公告，公布了的和还没有公布的", rest.Bind(s.listNoticeSeries)).
			Described("notice 是已经公布的那一份；over 是它的环节已经过去而没有公布，这次选举不需要它。"),

		rest.Get("/elections", "elections", access.Sees, "换届选举进度", rest.Bind(s.listElections)).
			Described("您能查看的、还没有办结的选举，先到期的在前，一页至多 50 个；line 是各项日程的进度。"),
		rest.Get("/elections/totals", "electionTotals", access.Sees, "各街道的换届结果和投票率",
			rest.Bind(s.electionTotals)),
		rest.Get("/elections/posts", "duePosts", access.Sees, "换届以后还没有调整的岗位", rest.Bind(s.listDuePosts)),
		rest.Get("/elections.xlsx", "electionsXLSX", access.Sees, "下载换届选举进度和计票", rest.Bind(s.electionsXLSX)).
			Described(
				"进度一张表，一个社区一行、一个环节一列，只列没有办结的；计票一张表，一人一行，含已经办结的选举。",
			),
		rest.Get("/elections/{number}", "election", access.Sees, "一个社区的换届选举", rest.Bind(s.getElection)).
			Described("candidates 之外的人当选，也列在 result 里。计票单由两个人各录一次；两人一致以前，谁也看不到对方的数字，" +
				"differences 只写哪几项不一致和自己的数字。每一次录入都在 readings 里。"),
		rest.Get("/elections/roll-template", "electorateTemplate", access.SignedIn, "选民名单模板",
			rest.Bind(s.downloadRollTemplate)),
		rest.Get("/elections/{number}/roll", "electorate", access.Sees, "选民名单", rest.Bind(s.getElectorate)),
		rest.Get("/elections/{number}/roll/voters", "rollVoters", access.SeesVoters, "选民",
			rest.Bind(s.listRollVoters)),
		rest.Post("/elections/{number}/roll/search", "searchRoll", access.SeesVoters, "填表时从选民名单里找人",
			rest.Bind(s.searchRoll)).WithoutKey(),
		rest.Get("/elections/{number}/choices", "electionChoices", access.Sees, "填表时可以选的候选人和当选人",
			rest.Bind(s.formChoices)),
		rest.Post("/elections/{number}/roll/check", "checkElectorate", access.Organises, "选民名单导入前核对",
			rest.Bind(s.previewRollImport)).WithoutKey(),
		rest.Post("/elections/{number}/roll", "importElectorate", access.Organises, "导入选民名单",
			rest.Once(s.importElectorate)),
		rest.Post("/elections/{number}/roll/former", "takeOverRoll", access.Organises, "补选沿用上次的选民名单",
			rest.Once(s.copyPreviousRoll)),
		rest.Post("/elections/{number}/roll/corrections", "correctElectorate", access.Organises, "更正选民名单",
			rest.Once(s.correctElectorate)),
		rest.Post("/elections/{number}/roll/objections", "objectToRoll", access.Organises, "登记对选民名单的申诉",
			rest.Once(s.addRollObjection)),
		rest.Post("/elections/{number}/roll/objections/{id}/answer", "answerRollObjection", access.Organises,
			"答复对选民名单的申诉", rest.Once(s.answerRollObjection)),
		rest.Get("/elections/{number}/trial", "electionTrial", access.Sees, "推算另一个选举日",
			rest.Bind(s.previewElectionDay)),
		rest.Get("/terms", "terms", access.Sees, "各社区居民委员会的任期", rest.Bind(s.listTerms)),
		rest.Put("/terms", "enterTerms", enterTermsPolicy, "填写任期届满的日期", rest.Once(s.enterTerms)),
		rest.Get("/committees", "committees", access.Sees, "新一届居民委员会的构成", rest.Bind(s.listCommittees)),
		rest.Post("/elections/{number}/ballots/{ballot}/sheets", "enterCount", access.Enters, "录入计票单",
			rest.Once(s.enterCount)).
			Described("count 是一个投票站的计票单，boxes 是与它混合计票的票箱。投票结束以前不受理。不可能的数字被拒，并说明哪一条；有疑点的须带 explanation。两人一致以后不能再改。"),
		rest.Put("/elections/{number}/ballots/{ballot}/recount", "chooseRecount", access.Enters, "选择重新清点的投票站",
			rest.Once(s.chooseRecount)).
			Described("「监票」答复 object 以前调用：只有这些投票站重新录入，其余的保留。没有选择的，全部重新录入。"),
		rest.Put("/elections/{number}/ballots/{ballot}/close", "closePolls", access.Enters, "登记投票结束",
			rest.Once(s.closePollsEarly)).
			Described("名单上的每个人都投过票的，登记以后不必等到公布的时间就可以录入计票单。"),
		rest.Delete("/elections/{number}/ballots/{ballot}/close", "reopenPolls", access.Enters, "撤销投票结束的登记",
			rest.Once(s.reopenPolls)).
			Described("在公布的投票时间以内、提交计票以前受理。其间录入的计票单作废，结果里写明这段经过。"),
		rest.Get("/elections/voting", "votingNow", access.Sees, "正在投票的社区有多少人领票",
			rest.Bind(s.getLiveTurnout)),
		rest.Get("/elections/{number}/ballots/{ballot}/voters", "tableVoters", access.Enters, "领票时查找选民",
			rest.Bind(s.searchTableVoters)),
		rest.Put("/elections/{number}/ballots/{ballot}/voters/{no}", "handOut", access.Enters, "登记领票",
			rest.Once(s.recordHandout)),
		rest.Delete("/elections/{number}/ballots/{ballot}/voters/{no}", "takeBackHandout", access.Enters,
			"撤销领票登记", rest.Once(s.takeBackHandout)),
	}
}
