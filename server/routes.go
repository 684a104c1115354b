package server

import (
	"net/http"

	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// route is one line of the table below.
type route struct {
	method, path, id string
	policy           Policy
	summary          string
	bind             rest.Binder
	key              keyRule
}

// keyRule says whether a write needs an Idempotency-Key.
type keyRule int

const (
	keyByMethod keyRule = iota // every method but GET needs one
	keyExempt                  // login, logout, what never writes, what says the same however often it is asked, and what hands over a secret: answers are stored
	keySecret                  // needs one, but the body holds a password: its digest must not be stored
)

func (r route) needsKey() bool { return r.method != http.MethodGet && r.key != keyExempt }

var (
	public   = Policy{Who: Public}
	signedIn = Policy{Who: SignedIn}
	visible  = Policy{Who: SignedIn, Object: Visible}
	own      = Policy{Who: SignedIn, Object: Own}
	early    = Policy{Who: SignedIn, Object: Own, Early: true}
	mayStart = Policy{Who: SignedIn, Object: MayStart}
	perform  = Policy{Who: SignedIn, Object: PerAction}
	audit    = Policy{Who: InRole, Roles: []procedure.Role{procedure.Auditor}, Object: Visible}
	adminish = Policy{Who: InRole, Roles: []procedure.Role{procedure.Admin}, Object: Visible}
	organise = Policy{Who: SignedIn, Object: Organises}
	enter    = Policy{Who: SignedIn, Object: Enters}
	persons  = Policy{Who: SignedIn, Object: PollPeople}
	byCode   = Policy{Who: Public, Object: PersonalCode}
	watch    = Policy{Who: InRole, Roles: watchers, Object: Visible}
	operate  = Policy{Who: InRole, Roles: operators, Object: Visible}
	second   = Policy{Who: InRole, Roles: confirmers, Object: Visible}
	other    = Policy{Who: InRole, Roles: deciders, Object: Visible}
	ownView  = Policy{Who: InRole, Roles: watchers, Object: Own}

	buy   = Policy{Who: SignedIn, Object: Buys}
	opens = Policy{Who: SignedIn, Object: OpensOffers}

	design = Policy{Who: InRole, Roles: procedure.Separated(), Object: Visible}
	review = Policy{Who: InRole, Roles: reviewers, Object: Visible}

	trusts = Policy{Who: InRole, Roles: buyers}

	keepTerms = Policy{Who: InRole, Roles: []procedure.Role{procedure.StreetOffice, procedure.Admin}, Object: Visible}
	keepList  = Policy{Who: InRole, Roles: []procedure.Role{procedure.AdmissionOffice}}

	demoOperate = Policy{Who: InRole, Roles: operators, Object: DemoOnly}
)

// routes is every route of the API, on one screen.
func (s *Server) routes() []route {
	const get, post, put, del = http.MethodGet, http.MethodPost, http.MethodPut, http.MethodDelete
	v := s.polls
	return []route{
		{post, "/session", "login", public, "登录", rest.Bind(s.login), keyExempt},
		{del, "/session", "logout", early, "退出", rest.Bind(s.logout), keyExempt},
		{get, "/sso", "offerSSO", public, "有没有统一身份认证", rest.Bind(s.offerSSO), 0},
		{post, "/sso/attempts", "beginSSO", public, "前往统一身份认证", rest.Bind(s.beginSSO), keyExempt},
		{post, "/sso/session", "finishSSO", public, "用统一身份认证登录", rest.Bind(s.finishSSO), keyExempt},
		{del, "/sso/session", "leaveSSO", early, "退出，连同统一身份认证", rest.Bind(s.leaveSSO), keyExempt},
		{get, "/session/notice", "signInNotice", public, "登录前的个人信息告知", rest.Bind(s.signInNotice), 0},
		{get, "/session", "me", early, "当前用户", rest.Bind(s.me), 0},
		{put, "/session/post", "switchPost", own, "切换岗位", rest.Once(s.switchPost), 0},
		{put, "/session/password", "changePassword", early, "修改密码", rest.Once(s.changePassword), keySecret},
		{post, "/session/proof", "prove", early, "再次确认身份", rest.Bind(s.prove), keyExempt},
		{get, "/session/rules", "signInRules", adminish, "登录规则", rest.Bind(s.getSignInRules), 0},
		{put, "/session/rules", "saveSignInRules", adminish, "修改登录规则", rest.Once(s.saveSignInRules), 0},
		{get, "/demo/accounts", "demoAccounts", Policy{Who: Public, Object: DemoOnly}, "演示账号", rest.Bind(s.demoAccounts), 0},
		{get, "/demo/faults", "demoFaults", demoOperate, "演示故障", rest.Bind(s.listFaults), 0},
		{put, "/demo/faults/{fault}", "setDemoFault", demoOperate, "制造或排除演示故障", rest.Once(s.setFault), 0},

		{get, "/procedures", "procedures", signedIn, "事项目录", rest.Bind(s.listProcedures), 0},
		{get, "/procedures/{kind}", "procedure", signedIn, "事项", rest.Bind(s.getProcedure), 0},
		{post, "/procedures/{kind}/check", "check", mayStart, "申请前校核", rest.Bind(s.check), keyExempt},
		{post, "/procedures/{kind}/forecast", "formForecast", mayStart, "申请前试算", rest.Bind(s.formForecast), keyExempt},
		{get, "/procedures/{kind}/standing", "standing", visible, "在办的办件各到哪一步", rest.Bind(s.standings), 0},

		{get, "/definitions", "definitions", design, "本区设计的事项和模板", rest.Bind(s.listDefinitions), 0},
		{post, "/definitions", "createDefinition", adminish, "从模板或文件新建事项", rest.Once(s.createDefinition), 0},
		{get, "/definitions/{kind}", "definition", design, "一个事项的定义和版本", rest.Bind(s.getDefinition), 0},
		{put, "/definitions/{kind}", "draftDefinition", adminish, "保存事项的草稿", rest.Once(s.draftDefinition), 0},
		{get, "/definitions/{kind}/file", "definitionFile", design, "导出事项", rest.Bind(s.definitionFile), 0},
		{post, "/definitions/{kind}/proof", "proveDefinition", design, "检查并预演事项", rest.Bind(s.proveDefinition), keyExempt},
		{post, "/definitions/{kind}/discard", "discardDefinition", adminish, "放弃事项的草稿", rest.Once(s.discardDefinition), 0},
		{post, "/definitions/{kind}/versions", "publishDefinition", adminish, "发布事项", rest.Once(s.publishDefinition), 0},
		{post, "/definitions/{kind}/review", "reviewDefinition", review, "复核事项的发布", rest.Once(s.reviewDefinition), 0},
		{put, "/definitions/{kind}/retirement", "retireDefinition", adminish, "停用或恢复事项", rest.Once(s.retireDefinition), 0},

		{get, "/public/forms", "publicForms", public, "居民可以提交的事项", rest.Bind(s.publicForms), 0},
		{post, "/public/cases", "filePublicly", public, "居民报事", rest.Bind(s.filePublicly), 0},
		{post, "/public/cases/follow", "followCase", byCode, "凭查询码看进展", rest.Bind(s.followCase), keyExempt},
		{post, "/public/cases/answer", "answerAsResident", byCode, "凭查询码答复回访", rest.Bind(s.answerAsResident), 0},

		{get, "/drafts", "drafts", own, "草稿箱", rest.Bind(s.listDrafts), 0},
		{post, "/drafts", "createDraft", own, "保存新草稿", rest.Once(s.createDraft), 0},
		{get, "/drafts/{id}", "draft", own, "草稿", rest.Bind(s.getDraft), 0},
		{put, "/drafts/{id}", "saveDraft", own, "保存草稿", rest.Once(s.saveDraft), 0},
		{del, "/drafts/{id}", "deleteDraft", own, "删除草稿", rest.Once(s.deleteDraft), 0},
		{post, "/attachments", "upload", signedIn, "上传附件", rest.Once(s.upload), 0},
		{get, "/attachments/{id}", "download", visible, "下载附件", rest.Bind(s.download), 0},

		{post, "/cases", "startCase", mayStart, "发起办件", rest.Bind(s.startCase), 0},
		{get, "/cases", "cases", visible, "办件列表", rest.Bind(s.listCases), 0},
		{get, "/cases/{number}", "case", visible, "办件", rest.Bind(s.getCase), 0},
		{get, "/cases/{number}/events", "caseEvents", visible, "经过", rest.Bind(s.caseEvents), 0},
		{get, "/cases/{number}/deadlines/{clock}", "caseDeadline", visible, "期限逐日台账", rest.Bind(s.caseDeadline), 0},
		{get, "/cases/{number}/days", "caseDays", visible, "按日期排定的计划", rest.Bind(s.caseDays), 0},
		{post, "/cases/{number}/forecast", "caseForecast", visible, "试算哪天办结", rest.Bind(s.caseForecast), keyExempt},
		{get, "/cases/{number}/offers", "caseOffers", visible, "供应商递交的响应文件", rest.Bind(s.caseOffers), 0},
		{get, "/cases/{number}/offers/{offer}/files/{file}", "offerFile", opens, "下载响应文件", rest.Bind(s.offerFile), 0},
		{get, "/cases/{number}/archive", "caseArchive", visible, "办件的全部材料", rest.Bind(s.caseArchive), 0},
		{post, "/cases/{number}/archive.zip", "exportCase", visible, "导出档案", rest.Bind(s.exportCase), keyExempt},
		{get, "/public/archive-keys/{number}", "archiveKey", public, "核验档案用的公钥", rest.Bind(s.archiveKey), 0},
		{get, "/cases/{number}/letters", "caseLetters", visible, "供应商的来函", rest.Bind(s.caseLetters), 0},
		{post, "/cases/{number}/letters/{letter}", "registerLetter", opens, "登记供应商的来函", rest.Bind(s.registerLetter), 0},
		{get, "/suppliers", "suppliers", trusts, "供应商", rest.Bind(s.listSuppliers), 0},
		{post, "/suppliers/{id}/mandates/{mandate}", "judgeMandate", trusts, "核实供应商的授权委托书", rest.Once(s.judgeMandate), 0},
		{get, "/suppliers/{id}/mandates/{mandate}", "mandateFile", trusts, "下载供应商的授权委托书", rest.Bind(s.mandateFile), 0},
		{post, "/suppliers/{id}/reset", "giveResetCode", trusts, "给供应商重设码", rest.Bind(s.giveResetCode), keyExempt},
		{get, "/cases/{number}/verify", "verifyCase", visible, "校验记录链", rest.Bind(s.verifyCase), 0},
		{get, "/cases/{number}/retention", "retention", visible, "名单的保存期限", rest.Bind(s.retention), 0},
		{put, "/cases/{number}/retention", "holdRoll", audit, "暂缓删除名单", rest.Once(s.holdRoll), 0},
		{get, "/cases/{number}/list", "caseList", visible, "办件将怎样改清单", rest.Bind(s.caseList), 0},
		{get, "/cases/{number}/alike", "alikeCases", visible, "相同的在办申请", rest.Bind(s.alikeCases), 0},
		{post, "/cases/{number}/actions", "actOnCase", perform, "对办件的操作", rest.Bind(s.actOnCase), 0},

		{get, "/tasks", "tasks", visible, "工作台", rest.Bind(s.listTasks), 0},
		{get, "/tasks/counts", "counts", visible, "工作台计数", rest.Bind(s.counts), 0},
		{get, "/tasks/{id}", "task", visible, "待办", rest.Bind(s.getTask), 0},
		{post, "/tasks/{id}/actions", "actOnTask", perform, "对待办的操作", rest.Bind(s.actOnTask), 0},
		{post, "/tasks/{id}/check", "checkCorrection", perform, "补正申请表前校核", rest.Bind(s.checkCorrection), keyExempt},
		{post, "/tasks/{id}/notices", "previewNotices", perform, "办理以后会公布的公告", rest.Bind(s.previewNotices), keyExempt},
		{get, "/copies", "copies", visible, "抄送", rest.Bind(s.listCopies), 0},
		{post, "/copies/{id}/read", "readCopy", own, "已阅", rest.Bind(s.readCopy), 0},
		{get, "/commands/{id}", "command", own, "操作结果", rest.Bind(s.getCommand), 0},

		{get, "/lists", "lists", signedIn, "清单版本", rest.Bind(s.listLists), 0},
		{get, "/lists/{district}/versions/{version}", "list", signedIn, "清单", rest.Bind(s.getList), 0},
		{get, "/lists/{district}/diff", "listDiff", signedIn, "清单对比", rest.Bind(s.diffLists), 0},
		{get, "/lists/{district}/search", "searchList", signedIn, "清单检索", rest.Bind(s.searchList), 0},
		{get, "/lists/{district}/question", "askList", signedIn, "一件事能不能要求社区做", rest.Bind(s.askList), 0},
		{get, "/lists/{district}/table", "listTable", signedIn, "清单表格（导入模板）", rest.Bind(s.listTable), 0},
		{post, "/lists/{district}/check", "checkList", keepList, "清单导入前核对", rest.Bind(s.checkList), keyExempt},
		{post, "/lists/{district}/versions", "importList", keepList, "导入清单", rest.Once(s.importList), 0},

		{get, "/me/sessions", "sessions", own, "我登录的设备", rest.Bind(s.listSessions), 0},
		{del, "/me/sessions", "endOtherSessions", own, "退出我登录的其他设备", rest.Once(s.endOtherSessions), 0},
		{del, "/me/sessions/{id}", "endSession", own, "退出我登录的一台设备", rest.Once(s.endSession), 0},
		{get, "/me/factor", "factor", early, "我的动态口令", rest.Bind(s.myFactor), 0},
		{post, "/me/factor", "prepareFactor", early, "准备动态口令", rest.Bind(s.prepareFactor), keyExempt},
		{put, "/me/factor", "startFactor", early, "启用动态口令", rest.Bind(s.startFactor), keyExempt},
		{del, "/me/factor", "dropFactor", own, "停用动态口令", rest.Once(s.dropFactor), 0},
		{post, "/me/factor/recoveries", "renewRecoveries", own, "重新生成恢复码", rest.Bind(s.renewRecoveries), keyExempt},
		{get, "/me/messages", "messages", own, "我的消息", rest.Bind(s.listMessages), 0},
		{post, "/me/messages/{id}/read", "readMessage", own, "消息已读", rest.Bind(s.readMessage), keyExempt},
		{post, "/me/messages/read-all", "readMessages", own, "消息全部已读", rest.Bind(s.readMessages), keyExempt},
		{get, "/me/notify", "notifyChoice", own, "我的通知设置", rest.Bind(s.getChoice), 0},
		{put, "/me/notify", "saveNotifyChoice", own, "修改我的通知设置", rest.Bind(s.saveChoice), keyExempt},
		{post, "/me/notify/trial", "tryRobot", own, "给我的机器人发一条测试消息", rest.Once(s.tryRobot), 0},
		{get, "/cases/{number}/deliveries", "deliveries", visible, "通知送达记录", rest.Bind(s.caseDeliveries), 0},
		{post, "/cases/{number}/deliveries/{id}/retry", "retryDelivery", operate, "重发没有送达的通知", rest.Once(s.retryDelivery), 0},
		{get, "/notify/templates", "notifyTemplates", adminish, "通知模板", rest.Bind(s.listTemplates), 0},
		{get, "/notify/templates/{kind}", "notifyTemplate", adminish, "一种通知的模板", rest.Bind(s.getTemplate), 0},
		{put, "/notify/templates/{kind}", "saveNotifyTemplate", adminish, "修改通知模板", rest.Once(s.saveTemplate), 0},
		{post, "/notify/templates/{kind}/preview", "previewNotifyTemplate", adminish, "预览通知模板", rest.Bind(s.previewTemplate), keyExempt},
		{get, "/notify/health", "notifyHealth", Policy{Who: InRole, Roles: watchers}, "通知发送情况", rest.Bind(s.notifyHealth), 0},

		{get, "/notices", "notices", signedIn, "公告", rest.Bind(s.listNotices), 0},
		{get, "/notices/{id}", "notice", signedIn, "一份公告", rest.Bind(s.getNotice), 0},
		{get, "/notices/{id}/docx", "noticeFile", signedIn, "下载公告的 Word 文件", rest.Bind(s.noticeFile), 0},
		{get, "/elections/{number}/notices", "electionNotices", visible, "一次选举的全部公告，公布了的和还没有公布的", rest.Bind(s.noticeSeries), 0},

		{get, "/polls", "polls", visible, "表决列表", rest.Bind(v.List), 0},
		{get, "/polls/roll-template", "rollTemplate", signedIn, "清册模板", rest.Bind(v.RollTemplate), 0},
		{get, "/polls/{number}", "poll", visible, "表决", rest.Bind(v.Board), 0},
		{get, "/polls/{number}/roll", "roll", visible, "清册版本", rest.Bind(v.Roll), 0},
		{get, "/polls/{number}/roll/lines", "rollLines", persons, "清册", rest.Bind(v.RollLines), 0},
		{post, "/polls/{number}/roll/check", "checkRoll", organise, "清册导入前核对", rest.Bind(v.CheckRoll), keyExempt},
		{post, "/polls/{number}/roll", "importRoll", organise, "导入清册", rest.Once(v.ImportRoll), 0},
		{get, "/polls/{number}/objections", "objections", visible, "异议", rest.Bind(v.Objections), 0},
		{post, "/polls/{number}/objections", "object", organise, "登记异议", rest.Once(v.Object), 0},
		{post, "/polls/{number}/objections/{id}/answer", "answerObjection", organise, "答复异议", rest.Once(v.AnswerObjection), 0},
		{get, "/polls/{number}/voters", "voters", persons, "走访名单", rest.Bind(v.Voters), 0},
		{get, "/polls/{number}/voters/{no}/ballots", "voterBallots", persons, "一户的历次表决票", rest.Bind(v.VoterBallots), 0},
		{post, "/polls/{number}/letters", "letters", organise, "打印投票口令信", rest.Bind(v.Letters), keyExempt},
		{get, "/polls/{number}/sheets/print", "printSheets", organise, "打印表决票", rest.Bind(v.PrintSheets), 0},
		{get, "/polls/{number}/sheets", "sheets", persons, "纸质票录入", rest.Bind(v.Sheets), 0},
		{post, "/polls/{number}/sheets", "enterSheet", enter, "录入纸质票", rest.Once(v.EnterSheet), 0},
		{post, "/polls/{number}/door", "castAtDoor", enter, "入户表决", rest.Once(v.CastAtDoor), 0},
		{post, "/polls/{number}/signed", "markSigned", enter, "登记签收", rest.Once(v.MarkSigned), 0},
		{post, "/polls/{number}/certified", "certified", organise, "录入官方平台结果", rest.Once(v.SaveCertified), 0},
		{post, "/polls/{number}/resume", "resumePoll", adminish, "缺少记录的表决继续收票", rest.Once(v.Resume), 0},
		{post, "/polls/{number}/reminders", "reminders", organise, "提醒未表决的", rest.Bind(v.Remind), keyExempt},
		{post, "/vote/open", "openVote", byCode, "凭投票口令打开表决", rest.Bind(v.OpenVote), keyExempt},
		{post, "/vote/cast", "castVote", byCode, "凭投票口令表决", rest.Bind(v.CastVote), 0},
		{get, "/public/polls/{number}", "publicPoll", public, "表决公示", rest.Bind(v.Public), 0},
		{get, "/public/polls/{number}/receipts/{tracker}", "receipt", public, "核对回执", rest.Bind(v.Receipt), 0},
		{get, "/public/polls/{number}/export", "exportPoll", public, "下载表决数据", rest.Bind(v.Export), 0},

		{get, "/elections", "elections", visible, "换届选举进度", rest.Bind(s.listElections), 0},
		{get, "/elections.xlsx", "electionsXLSX", visible, "下载换届选举进度和计票", rest.Bind(s.electionsXLSX), 0},
		{get, "/elections/{number}", "election", visible, "一个社区的换届选举", rest.Bind(s.getElection), 0},
		{get, "/elections/roll-template", "electorateTemplate", signedIn, "选民名单模板", rest.Bind(s.electorateTemplate), 0},
		{get, "/elections/{number}/roll", "electorate", visible, "选民名单", rest.Bind(s.getElectorate), 0},
		{get, "/elections/{number}/roll/voters", "rollVoters", persons, "选民", rest.Bind(s.listRollVoters), 0},
		{post, "/elections/{number}/roll/check", "checkElectorate", organise, "选民名单导入前核对", rest.Bind(s.checkElectorate), keyExempt},
		{post, "/elections/{number}/roll", "importElectorate", organise, "导入选民名单", rest.Once(s.importElectorate), 0},
		{post, "/elections/{number}/roll/former", "takeOverRoll", organise, "补选沿用上次的选民名单", rest.Once(s.takeOverRoll), 0},
		{post, "/elections/{number}/roll/corrections", "correctElectorate", organise, "更正选民名单", rest.Once(s.correctElectorate), 0},
		{post, "/elections/{number}/roll/objections", "objectToRoll", organise, "登记对选民名单的申诉", rest.Once(s.objectToRoll), 0},
		{post, "/elections/{number}/roll/objections/{id}/answer", "answerRollObjection", organise, "答复对选民名单的申诉", rest.Once(s.answerRollObjection), 0},
		{get, "/elections/{number}/trial", "electionTrial", visible, "试算另一个选举日", rest.Bind(s.tryDay), 0},
		{get, "/terms", "terms", visible, "各社区居民委员会的任期", rest.Bind(s.listTerms), 0},
		{put, "/terms", "enterTerms", keepTerms, "填写任期届满的日期", rest.Once(s.enterTerms), 0},
		{get, "/committees", "committees", visible, "新一届居民委员会的构成", rest.Bind(s.listCommittees), 0},
		{post, "/elections/{number}/ballots/{ballot}/sheets", "enterCount", enter, "录入计票单", rest.Once(s.enterCount), 0},
		{get, "/elections/voting", "votingNow", visible, "正在投票的社区有多少人领票", rest.Bind(s.votingNow), 0},
		{get, "/elections/{number}/ballots/{ballot}/voters", "tableVoters", enter, "领票时查找选民", rest.Bind(s.tableVoters), 0},
		{put, "/elections/{number}/ballots/{ballot}/voters/{no}", "handOut", enter, "登记领票", rest.Once(s.handOut), 0},
		{del, "/elections/{number}/ballots/{ballot}/voters/{no}", "takeBackHandout", enter, "撤销领票登记", rest.Once(s.takeBackHandout), 0},

		{get, "/contracts", "contracts", visible, "政府购买服务合同", rest.Bind(s.listContracts), 0},
		{post, "/contracts", "registerContract", buy, "登记合同", rest.Once(s.registerContract), 0},
		{get, "/contracts.xlsx", "contractsXLSX", visible, "下载合同台账", rest.Bind(s.contractsXLSX), 0},
		{get, "/contracts/awaited", "awaitedContracts", own, "已签订而没有登记的合同", rest.Bind(s.awaitedContracts), 0},
		{get, "/contracts/schedule", "scheduleTemplate", signedIn, "合同节点表的模板", rest.Bind(s.scheduleTemplate), 0},
		{post, "/contracts/schedule", "readSchedule", signedIn, "读取合同节点表", rest.Bind(s.readSchedule), keyExempt},
		{get, "/contracts/{id}", "contract", visible, "一份合同", rest.Bind(s.getContract), 0},
		{get, "/contracts/{id}/xlsx", "contractXLSX", visible, "下载合同的节点、经过和账簿", rest.Bind(s.contractXLSX), 0},
		{get, "/contracts/{id}/release", "contractRelease", visible, "合同的开放数据（OCDS 1.1）", rest.Bind(s.contractRelease), 0},
		{post, "/contracts/{id}/entries", "writeContract", buy, "登记服务、验收、支付、变更和退还", rest.Once(s.writeContract), 0},

		{get, "/incidents", "incidents", watch, "运行监控", rest.Bind(s.listIncidents), 0},
		{get, "/incidents/counts", "incidentCounts", watch, "运行监控计数", rest.Bind(s.incidentCounts), 0},
		{get, "/incidents/runs", "incidentRuns", watch, "检测的最近一次运行", rest.Bind(s.incidentRuns), 0},
		{get, "/ops/health", "opsHealth", Policy{Who: InRole, Roles: watchers}, "程序、队列、数据库和引擎的情况", rest.Bind(s.opsHealth), 0},
		{post, "/incidents/sweep", "sweepIncidents", Policy{Who: InRole, Roles: operators}, "立即检测", rest.Bind(s.sweepNow), 0},
		{get, "/incidents/{id}", "incident", watch, "一件卡住的事", rest.Bind(s.getIncident), 0},
		{post, "/incidents/{id}/acknowledge", "acknowledgeIncident", operate, "登记知悉", rest.Once(s.acknowledgeIncident), 0},
		{post, "/incidents/{id}/assign", "assignIncident", operate, "指派", rest.Once(s.assignIncident), 0},
		{post, "/incidents/{id}/comment", "commentIncident", operate, "备注", rest.Once(s.commentIncident), 0},
		{post, "/incidents/{id}/resolve", "resolveIncident", operate, "人工关闭", rest.Once(s.resolveIncident), 0},
		{post, "/incidents/{id}/remedies", "remedyIncident", operate, "处置", rest.Once(s.remedy), 0},
		{get, "/remedies", "remedies", watch, "待复核的处置和任职", rest.Bind(s.listProposals), 0},
		{post, "/remedies/{id}/confirm", "confirmRemedy", other, "复核同意并执行", rest.Once(s.confirmProposal), 0},
		{post, "/remedies/{id}/decline", "declineRemedy", other, "复核不同意", rest.Once(s.declineProposal), 0},
		{get, "/batches", "batches", watch, "批量处置", rest.Bind(s.listBatches), 0},
		{post, "/batches", "createBatch", operate, "选定一批办件并预演", rest.Once(s.createBatch), 0},
		{get, "/batches/remedies", "batchRemedies", watch, "可以成批的处置", rest.Bind(s.batchRemedies), 0},
		{get, "/batches/{id}", "batch", watch, "一批处置", rest.Bind(s.getBatch), 0},
		{get, "/batches/{id}/items", "batchItems", watch, "一批处置的逐件结果", rest.Bind(s.batchItems), 0},
		{post, "/batches/{id}/confirm", "confirmBatch", second, "复核一批处置", rest.Once(s.confirmBatch), 0},
		{post, "/batches/{id}/run", "runBatch", operate, "开始执行", rest.Once(s.runBatch), 0},
		{post, "/batches/{id}/stop", "stopBatch", operate, "停止执行", rest.Once(s.stopBatch), 0},
		{post, "/batches/{id}/resume", "resumeBatch", operate, "继续执行", rest.Once(s.resumeBatch), 0},
		{get, "/cases/{number}/inside", "caseInside", watch, "办件在引擎里的情况", rest.Bind(s.caseInside), 0},
		{get, "/views", "views", ownView, "保存的视图", rest.Bind(s.listViews), 0},
		{get, "/views/{id}", "view", watch, "凭链接打开视图", rest.Bind(s.getView), 0},
		{put, "/views/{id}", "saveView", ownView, "保存视图", rest.Once(s.saveView), 0},
		{del, "/views/{id}", "deleteView", ownView, "删除视图", rest.Once(s.deleteView), 0},

		{get, "/board/deadlines", "dueBoard", visible, "期限看板", rest.Bind(s.dueBoard), 0},
		{get, "/board/deadlines/tasks", "dueTasks", visible, "期限看板的一格", rest.Bind(s.dueTasks), 0},
		{get, "/reports/performance", "performance", visible, "效能报表", rest.Bind(s.performance), 0},
		{get, "/reports/performance.xlsx", "performanceXLSX", visible, "下载效能报表", rest.Bind(s.performanceXLSX), 0},

		{get, "/registers", "registers", visible, "台账", rest.Bind(s.listRegisters), 0},
		{get, "/registers/rows", "registerRows", visible, "一本台账的各条", rest.Bind(s.registerRows), 0},
		{get, "/registers/names", "registerNames", signedIn, "填表时提示台账里的名称", rest.Bind(s.registerNames), 0},
		{get, "/registers.xlsx", "registerXLSX", visible, "下载一本台账", rest.Bind(s.registerXLSX), 0},
		{get, "/indicators", "indicators", visible, "一个单位的指标", rest.Bind(s.reckonIndicators), 0},
		{get, "/indicators/items", "indicatorItems", visible, "一项指标的来源", rest.Bind(s.indicatorItems), 0},
		{get, "/indicators/sheets/{district}", "indicatorSheet", adminish, "一个区的指标设置", rest.Bind(s.indicatorSheet), 0},
		{put, "/indicators/sheets/{district}", "saveIndicatorSheet", adminish, "修改指标", rest.Once(s.saveIndicatorSheet), 0},

		{get, "/roles", "roles", signedIn, "岗位种类", rest.Bind(s.listRoles), 0},
		{get, "/units", "units", signedIn, "单位", rest.Bind(s.listUnits), 0},
		{post, "/units", "createUnit", adminish, "新建单位", rest.Once(s.createUnit), 0},
		{put, "/units/{code}", "changeUnit", adminish, "修改单位", rest.Once(s.changeUnit), 0},
		{get, "/units/{code}/people", "unitPeople", signedIn, "单位人员", rest.Bind(s.unitPeople), 0},
		{get, "/people", "people", signedIn, "按姓名、岗位、单位找人", rest.Bind(s.findPeople), 0},
		{get, "/users", "users", signedIn, "人员检索", rest.Bind(s.listUsers), 0},
		{post, "/users", "createUser", adminish, "新建账号", rest.Once(s.createUser), keySecret},
		{put, "/users/{id}", "changeUser", adminish, "修改账号", rest.Once(s.changeUser), keySecret},
		{del, "/users/{id}/factor", "resetFactor", adminish, "清除别人的动态口令", rest.Once(s.resetFactor), 0},
		{get, "/users/{id}/handover", "openWork", adminish, "一个人要交接的岗位和待办", rest.Bind(s.openWork), 0},
		{post, "/users/{id}/handover", "handOver", adminish, "交接工作", rest.Once(s.handOver), 0},
		{get, "/staff/table", "staffTable", adminish, "单位、人员和岗位的导入模板", rest.Bind(s.staffTable), 0},
		{post, "/staff/check", "checkStaff", adminish, "单位、人员和岗位导入前核对", rest.Bind(s.checkStaff), keyExempt},
		{post, "/staff", "importStaff", adminish, "导入单位、人员和岗位", rest.Bind(s.importStaff), keyExempt},
		{post, "/posts", "createPost", adminish, "任职", rest.Once(s.createPost), 0},
		{del, "/posts/{id}", "endPost", adminish, "免去岗位", rest.Once(s.endPost), 0},
		{get, "/delegations", "delegations", own, "委托授权", rest.Bind(s.listDelegations), 0},
		{post, "/delegations", "createDelegation", own, "新建委托授权", rest.Once(s.createDelegation), 0},
		{del, "/delegations/{id}", "revokeDelegation", own, "收回委托授权", rest.Once(s.revokeDelegation), 0},

		{get, "/officers", "officers", Policy{Who: InRole, Roles: procedure.Separated(), Object: Visible}, "三员分立的情况", rest.Bind(s.officers), 0},
		{get, "/deeds", "deeds", audit, "管理记录", rest.Bind(s.listDeeds), 0},
		{get, "/deeds.xlsx", "deedsXLSX", audit, "下载管理记录", rest.Bind(s.deedsXLSX), 0},
		{get, "/deeds/verify", "verifyDeeds", audit, "校验管理记录的链", rest.Bind(s.verifyDeeds), 0},
		{get, "/me/sign-ins", "signIns", own, "我的登录记录", rest.Bind(s.ownSignIns), 0},

		{get, "/calendars", "calendars", signedIn, "工作日历", rest.Bind(s.listCalendars), 0},
		{post, "/calendars/read", "readCalendar", adminish, "读取一年的放假安排", rest.Bind(s.readCalendar), keyExempt},
		{get, "/calendars/changes", "calendarChanges", adminish, "与现行工作日历不一致的期限", rest.Bind(s.calendarChanges), 0},
		{post, "/calendars/redate", "redate", adminish, "按现行工作日历重算期限", rest.Once(s.redate), 0},
		{post, "/calendars/{year}/preview", "previewCalendar", adminish, "载入年度工作日历会改变什么", rest.Bind(s.previewCalendar), keyExempt},
		{put, "/calendars/{year}", "saveCalendar", adminish, "载入年度工作日历", rest.Once(s.saveCalendar), 0},
		{post, "/rules/preview", "previewRules", adminish, "新版规则包会改变什么", rest.Bind(s.previewRules), keyExempt},
		{get, "/clock", "clock", signedIn, "平台时间", rest.Bind(s.clock), 0},
		{post, "/clock/jump", "jump", Policy{Who: SignedIn, Object: DemoOnly}, "快进（演示）", rest.Once(s.jump), 0},
		{get, "/stream", "stream", visible, "实时更新", rest.Bind(s.stream), 0},
		{get, "/openapi.json", "openapi", public, "接口文档", rest.Bind(s.openapi), 0},
	}
}
