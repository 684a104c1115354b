package polls

import (
	"gongzhi/internal/access"
	"gongzhi/server/rest"
)

func (h *Handlers) routes() []rest.Route {
	return []rest.Route{
		rest.Get("/polls", "polls", access.Sees, "表决列表", rest.Bind(h.List)).
			Described("范围同办件列表，按发起时间倒序排列；每行包含参与情况、通过可能性和下一步操作。"),
		rest.Get("/polls.xlsx", "pollsXLSX", access.Sees, "下载表决列表", rest.Bind(h.ListXLSX)).
			Described("条件同表决列表，导出全部；超过 20000 件时返回 422 export.many。"),
		rest.Get("/polls/roll-template", "rollTemplate", access.SignedIn, "清册模板", rest.Bind(h.RollTemplate)).
			Described("counting 取值为 owner（业主）、household（户）或 resident18（年满十八周岁的居民）。"),
		rest.Get("/polls/duties", "pollDuties", access.SignedIn, "本人的入户和录票任务", rest.Bind(h.Duties)).
			Described("仅列出尚未结束的表决，不分页。"),
		rest.Get("/polls/{number}", "poll", access.Sees, "表决", rest.Bind(h.Board)).
			Described("may 列出当前可执行的操作。组织者指定的经办人可办理清册、通知信、走访和录票，但无法查看各户的表决意见。" +
				"表决人不足 10 名的楼栋合并显示；不足 10 票时仅返回参与情况，不返回表决意见（quiet）。" +
				"截止前隐藏结果的表决，到期后方返回 totals 和 forecast。forecast.certain 仅在已投表决票均不可更改时为真。" +
				"面积以 0.01 平方米为单位。"),
		rest.Get("/polls/{number}/roll", "roll", access.Sees, "清册版本", rest.Bind(h.Roll)),
		rest.Get("/polls/{number}/roll/lines", "rollLines", access.SeesVoters, "清册", rest.Bind(h.RollLines)),
		rest.Post("/polls/{number}/roll/check", "checkRoll", access.Organises, "清册导入前核对",
			rest.Bind(h.CheckRoll)).WithoutKey().
			Described("不保存任何数据。支持 10 MiB 以内的 xlsx、csv 和制表符分隔的 txt。" +
				"需人工确认的问题列于 questions：请以问题的 id 为键、所选的 value 为值构成 JSON 对象，通过 answers 提交后重新核对。"),
		rest.Post("/polls/{number}/roll", "importRoll", access.Organises, "导入清册", rest.Once(h.ImportRoll)).
			Described("存在未回答的问题，或存在错误行且未设置 skip_bad 时，拒绝导入。自第二版起 why 必填。"),
		rest.Get("/polls/{number}/roll/earlier", "earlierRolls", access.Organises, "可沿用的清册",
			rest.Bind(h.EarlierRolls)).
			Described("本单位其他表决中计票单位相同且未删除的清册，同一小区的在前，最多 5 份。本次表决已有清册时为空。"),
		rest.Post("/polls/{number}/roll/earlier", "takeRoll", access.Organises, "沿用清册", rest.Once(h.TakeRoll)).
			Described("将本单位另一表决的现行清册存为本次表决的第 1 版，须有权查看该清册，并记为一次查看。表决票和投票码不沿用，清册照常公示。"),
		rest.Get("/polls/{number}/objections", "objections", access.Sees, "异议", rest.Bind(h.Objections)),
		rest.Post("/polls/{number}/objections", "object", access.Enters, "登记异议", rest.Once(h.Object)).
			Described("监票人也可登记结果异议。清册确定后登记的异议，一律记为结果异议。"),
		rest.Post("/polls/{number}/objections/{id}/answer", "answerObjection", access.Organises, "答复异议",
			rest.Once(h.AnswerObjection)),
		rest.Get("/polls/{number}/voters", "voters", access.SeesVoters, "走访名单", rest.Bind(h.Voters)),
		rest.Get("/polls/{number}/voters/{no}/ballots", "voterBallots", access.SeesVoters, "住户历次表决票",
			rest.Bind(h.VoterBallots)),
		rest.Post("/polls/{number}/letters", "letters", access.Organises, "打印表决通知信", rest.Bind(h.Letters)).
			WithoutKey().
			Described("投票码每次由密钥生成，不作保存。系统先登记领取人和领取范围（见看板的 letters），再返回通知信；连续翻页视为同一次领取。二维码由页面根据链接生成。"),
		rest.Post("/polls/{number}/letters/reissue", "reissueLetter", access.Organises, "补发投票码",
			rest.Once(h.ReissueLetter)).
			Described("仅适用于须凭回执的表决（poll.needs_receipt）。原投票码立即作废，此后打印的通知信使用新码；已投表决票不变。记录在看板的 reissues。"),
		rest.Get("/polls/{number}/spot-check", "spotCheck", access.SeesVoters, "网上票抽查", rest.Bind(h.SpotCheck)).
			Described("仅适用于须凭回执的表决（poll.needs_receipt），开票后可查看。名单在开票时随机抽取一次，仅向监票人和审计人员提供。"),
		rest.Post("/polls/{number}/spot-check", "recordCall", access.Enters, "登记抽查回访结果",
			rest.Bind(h.RecordCall)).WithoutKey().
			Described("由监票人在结果确定前登记。denied 不可更改，同时记为成立的异议。"),
		rest.Get("/polls/{number}/sheets/print", "printSheets", access.Organises, "打印表决票",
			rest.Bind(h.PrintSheets)),
		rest.Get("/polls/{number}/sheets", "sheets", access.SeesVoters, "纸质票录入", rest.Bind(h.Sheets)),
		rest.Post("/polls/{number}/sheets", "enterSheet", access.Enters, "录入纸质票", rest.Once(h.EnterPaper)).
			Described("由两人分别录入，一致后计入并返回 receipt；此前双方均无法查看对方的录入内容。signed 为签字清单，替代网上票时必填，" +
				"poll.needs_receipt 时无需提供；again 为已计入的表决票重新录入的原因，两次录入一致前原录入仍然有效，登记不计入即撤回；" +
				"proxy 为受托人，须在 files 中附委托书。poll.entering 时，截止前收到的表决票可在 entry_until 前录入，已初录的可在开票前复录。"),
		rest.Post("/polls/{number}/sheets/received", "statePaper", access.Organises, "登记未录入纸质票的张数",
			rest.Once(h.StatePaper)).
			Described("截止前可登记，以最后一次为准。登记的票和已初录的票仅用于判断是否延长表决期，经两人录入后方可计票。" +
				"面积按未表决人中最小的计；登记后录入的纸质票从中扣减。仅适用于 poll.counts_received_paper 且尚可延长的表决。"),
		rest.Post("/polls/{number}/sheets/aside", "setSheetAside", access.Enters, "登记不计入的表决票",
			rest.Once(h.SetAside)).
			Described("无论是否已录入均可登记，已计票的除外。登记后可重新录入，期限同录入纸质票；原登记保留在 former 中。"),
		rest.Get("/polls/{number}/door", "door", access.Enters, "入户表决见证人及待确认表决票", rest.Bind(h.Door)).
			Described("组织者指定的入户人员，在表决结束前也可读取，并录入本人经手的入户票。"),
		rest.Get("/polls/{number}/door/homes", "doorHomes", access.Enters, "待走访住户", rest.Bind(h.DoorHomes)).
			Described("仅含票号和地址，入户人员也可读取。指定 voter 时仅返回该票号的住户，不论是否已表决，录票人员也可读取。"),
		rest.Post("/polls/{number}/canvassers", "nameCanvassers", access.Organises, "指定入户人员",
			rest.Bind(h.NameCanvassers)).Replacing().WithoutKey().
			Described("提交的名单整体替换原名单。入户人员仅可录入、见证入户票，无法查看清册和其他表决票。"),
		rest.Post("/polls/{number}/enterers", "nameEnterers", access.Organises, "指定录票人员",
			rest.Bind(h.NameEnterers)).Replacing().WithoutKey().
			Described(
				"提交的名单整体替换原名单。录票人员可在表决结束前录入纸质票，但无法查看清册和他人录入的内容，也无权登记不计入。",
			),
		rest.Get("/polls/{number}/paper", "paperEntry", access.Enters, "待本人复录的纸质票",
			rest.Bind(h.PaperEntry)).
			Described("组织者指定的录票人员，在表决结束前也可读取。"),
		rest.Post("/polls/{number}/days", "chooseVotingDays", access.Organises, "选定表决日期",
			rest.Bind(h.ChooseDays)).WithoutKey().
			Described("表决公告发布前可修改。因公告发布较晚导致公告期不足的，起止日期一并顺延。"),
		rest.Post("/polls/{number}/door", "castAtDoor", access.Enters, "入户表决", rest.Once(h.CastAtDoor)).
			Described("须有照片和见证人。见证人使用本人账号对同一票号复录后方可计票。受托代投和 signed 同纸质票。"),
		rest.Post("/polls/{number}/signed", "markSigned", access.Enters, "登记签收", rest.Once(h.MarkSigned)),
		rest.Post("/polls/{number}/certified", "certified", access.Organises, "录入官方平台结果",
			rest.Once(h.SaveCertified)).
			Described("经第二人复录且内容一致后方可采用，file 沿用第一人上传的文件。"),
		rest.Post("/polls/{number}/withhold-areas", "withholdAreas", access.Organises, "设置不公布各选项面积",
			rest.Bind(h.WithholdAreas)).WithoutKey().
			Described("对外仅公布各选项的人数及面积是否达到比例。可在表决公告发布前设置，设置后不可撤销。"),
		rest.Get("/polls/{number}/export", "exportFullPoll", access.SeesVoters, "下载完整的表决数据",
			rest.Bind(h.FullExport)).
			Described("内容同公开的表决数据，另含未对外公布的各选项面积，可用于完整地重新计票。"),
		rest.Get("/polls/{number}/choices.xlsx", "choicesXLSX", access.SeesVoters, "下载表决明细表",
			rest.Bind(h.ChoicesXLSX)).
			Described("计票后各户的房号、姓名、面积、表决意见、投票方式和时间，附汇总。仅限可查看表决意见的人员（may.table），" +
				"记为一次名单查阅和一次导出。表决人超过 20000 名时返回 422 export.many。"),
		rest.Post("/polls/{number}/resume", "resumePoll", access.Administers, "记录缺失后恢复收票",
			rest.Once(h.Resume)),
		rest.Post("/polls/{number}/reminders", "reminders", access.Organises, "提醒未表决住户", rest.Bind(h.Remind)).
			WithoutKey().
			Described("返回未表决户数和提醒信的打印地址，并通知本单位的社区主任、党组织书记、业委会主任（told），每栋每日最多一次。"),
		rest.Get("/polls/{number}/text-reminder", "textReminder", access.Organises, "短信提醒的范围和内容",
			rest.Bind(h.TextReminder)).
			Described("不发送短信。已发送的返回 sent，当前无法发送的返回 refusal。"),
		rest.Post("/polls/{number}/text-reminder", "sendTextReminder", access.Organises, "短信提醒未表决住户",
			rest.Bind(h.SendTextReminder)).WithoutKey().
			Described("每次表决限发一次，重复请求返回首次的记录。短信不含投票码和链接，同一号码只发一条，夜间不发送；" +
				"发出前已表决、已交票或表决已结束的，不再发送。无法发送时返回 409 poll.reminder 或 poll.not_open。"),
		rest.Post("/vote/open", "openVote", access.HasCode, "凭投票码打开表决", rest.Bind(h.OpenVote)).WithoutKey().
			Described("ballots 为历次投票和回执，按时间倒序排列，以最新一张为准，最多 50 张。" +
				"poll.needs_receipt 时须提供 receipt，仅列出该回执及此前的票，是否已表决见 voted；补发后原码返回 409 poll.code_ended。投票码错误时一律返回 404 poll.code；" +
				"同一地址连续输错 10 次后通常返回 429 vote.too_many，正确的投票码不受影响。"),
		rest.Post("/vote/cast", "castVote", access.HasCode, "凭投票码表决", rest.Bind(h.CastVote)).
			Described("截止后不再收票。投票时间以数据库取得投票记录锁之后的时刻为准。" +
				"poll.needs_receipt 时，更改须提供最后一次的 receipt，否则返回 409 poll.needs_receipt。"),
		rest.Get("/public/polls/{number}", "publicPoll", access.Public, "表决公示", rest.Bind(h.Public)),
		rest.Get("/public/polls/{number}/receipts/{tracker}", "receipt", access.Public, "核对回执",
			rest.Bind(h.Receipt)).
			Described("回执已记入投票记录的证明，可离线核对：gongzhi verify receipt。"),
		rest.Get("/public/polls/{number}/files/{file}", "publicPollFile", access.Public, "随公告公开的文件",
			rest.Bind(h.DownloadPublicFile)).
			Described("方案、施工进展和决算的附件。地址见表决公示的 enclosures。"),
		rest.Get("/public/polls/{number}/export", "exportPoll", access.Public, "下载表决数据", rest.Bind(h.Export)).
			Described("监票人核对后提供的全部数据，逐行 JSON，不含姓名和住址；可使用 gongzhi verify vote 重新计票。最多同时下载两份。" +
				"不公布各选项面积的表决，格式为 gongzhi.vote/4，不含各选项面积。"),
	}
}
