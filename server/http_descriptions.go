package server

// descriptions say of a route, in the OpenAPI document, what its name and its types do not. What all routes have in common stands in
// docs/api.md.
var descriptions = map[string]string{
	"check": "什么也不保存。发现分三级：block 的改好才能提交，warn 请留意，ok 是符合；stops 的说明这件事本身不能申请。" +
		"proposed 是给没有填写的栏目的值。时间表按每一步用足期限推算。",
	"proveDefinition": "什么也不保存。先查定义本身，再查本区的岗位、模板里法律定死的数字、名称和前缀；diary 是用真正的流程和工作日历走出来的。",
	"publishDefinition": "有问题的不发布，422 definition.flawed。本区任命过系统管理、运行监控、审计以后，要第二个人复核：version 不变，proposer 有值。" +
		"在办的办件仍按原来的版本办理。",
	"filePublicly": "查询码由 Idempotency-Key 得出，所以它须是随机的，并且保密。同一地址连续提交 60 件以后停 5 分钟，429 resident.paced。",
	"draft":        "files 各附件的名称、大小、类型和摘要在 attachments 里。",
	"listDiff": "op 是 add、change 或 remove；新增的没有 old，移出的没有 new。" +
		"办件新增的事项由系统编号：2026.3-1 是 2026.3 版新增的第一项。",
	"searchList": "还没有清单的区回答 404 list.not_found。",
	"checkList":  "与现行清单的差别；什么也不保存。bad 有内容时不能导入。",
	"importList": "整份清单一起换，经准入列入的照旧保留。base 是核对时的版本，还没有清单时为空；清单在这期间变了则 409 list.moved。",
	"caseList":   "公布以后清单和公告的样子。",
	"alikeCases": "相同工作的其他在办申请，只有编号、申请单位和状态。",
	"notices": "登录的人都看得到全部公告，最近公布的在前；case_visible 说明能不能打开它的办件。" +
		"until、objections 是公示、异议的最后一天（含当天）。open 指仍在公示（公布清单的，还须是现行版本）或仍可提异议。",
	"noticeFile":      "按《党政机关公文格式》（GB/T 9704-2012）排版，可以接着改。",
	"previewNotices":  "什么也不保存。form 是正在填的申请表，没有就按现在的；填得还不够写出公告的，回空的列表。",
	"electionNotices": "notice 是已经公布的那一份；over 是它的环节已经过去而没有公布，这次选举不需要它。",
	"changeUnit": "没写的不变。改名立即生效，已经写进记录的名称不变。停用的单位办完手上的待办，不再发起，也不再接收办件、待办、任职和下级单位。" +
		"下级还在使用的不能停用，上级已停用的不能恢复。",

	"deeds": "本区的，和各区共用的（工作日历、通知模板），最近的在前。只增不改；每条的 hash 盖住它和以前的全部。" +
		"密码、密钥不在其中。超过保存期限的按月整体删除。",
	"officers": "notes 是要补正的：三个岗位没有分开，一个人兼任两个，最后一位系统管理员快到期。",
	"createPost": "系统管理、运行监控、审计在本区都任命过以后，再任命其中一个要第二个人复核：waits 为真，出现在待复核的事项里。" +
		"一个人不能同时担任两个，409 post.apart。",
	"endPost":     "最后一位系统管理员的岗位免不去，409 post.last_admin。",
	"verifyDeeds": "从保存的第一条核到最后一条，broken 为空就是没有改动过。",
	"signIns":     "最近 50 次，含失败的。",
	"users":       "系统管理员只看到本区的账号，市级的看到全市的；没有岗位的账号归最后任职的区，或者新建它的人所在的区。",
	"changeUser": "在别的区也有岗位的，409 user.elsewhere：由市级的系统管理员修改。" +
		"三个岗位都任命过以后，重置其中任何一人的密码要第二个人复核：waits 为真，单独提出。",
	"resetFactor": "系统管理、运行监控、审计的，同重置密码一样要第二个人复核。",

	"polls": "范围同办件列表，最近发起的在前；每行有参与、还能不能通过、下一步。",
	"poll": "may 说明此刻能做什么。不足 10 个表决人的楼栋合并；不足 10 票的只有参与，没有意见（quiet）。" +
		"截止前隐藏结果的，到期以后才有 totals 和 forecast。forecast.certain 只在已投的票都不能再变时为真。" +
		"面积以 0.01 平方米为单位。",
	"elections":     "您能查看的、还没有办结的选举，先到期的在前，一页至多 50 个；line 是每一天的进度。",
	"electionsXLSX": "进度一张表，一个社区一行、一个环节一列，只列没有办结的；计票一张表，一人一行，含已经办结的选举。",
	"election": "candidates 之外的人当选，也列在 result 里。计票单由两个人各录一次；两人都录完以前，谁也看不到对方录了什么，" +
		"不一致的列在 differences 里。",
	"enterCount": "count 是一个投票站的计票单。数字合不上的被拒，并说明哪一条；两人一致以后不能再改。",

	"contracts":        "金额一律是分。本单位购买的、为本单位服务的，最近签订的在前。",
	"registerContract": "各节点合计须等于合同金额。超出期限、保证金比例和预算的拒绝，并写明条款。",
	"awaitedContracts": "本单位办理中的采购里已经签订的，terms 是采购办件知道的部分，其余由登记的人填写。",
	"readSchedule":     "什么也不保存，读出的 milestones 可以直接用来登记合同。收 2 MiB 以内的 xlsx、csv。",
	"contract":         "accounts 各账户合计总是零；lines 是全部登记，只增不改，写错的支付用 undo 冲销。",
	"contractRelease":  "开放合同数据标准 1.1 的一个 release package，没有经办人姓名。",
	"writeContract": "一次一项。acceptance 逐项写结论，rework 的改好后再验收；payment 不能超过已验收未付的数额和当年预算，" +
		"同一凭证号只能登记一次。社区只能登记 work。",

	"checkRoll": "什么也不保存。收 10 MiB 以内的 xlsx、csv 和制表符分隔的 txt。" +
		"只有人才知道的列在 questions：把所选的 value 按问题的 id 写成 JSON 对象，放在 answers 里再核对一次。",
	"importRoll": "还有问题没有回答，或者有坏行而没有 skip_bad 时被拒。第二版起 why 必填。",
	"letters":    "投票口令每次由密钥算出，哪里都不保存。谁取了哪几封，先登记后给出，列在看板的 letters；接着上一页的算同一次。二维码由页面按链接画。",
	"enterSheet": "两个人各录一次，一致才计入，这时有 receipt；一致以前谁也看不到对方录了什么。signed 是签字清单，有它才能替代网上票；" +
		"proxy 是受托人，须在 files 附委托书。",
	"castAtDoor": "须有照片和见证人。见证人用自己的账号对同一票号再录一遍才计票。受托代投和 signed 同纸质票。",
	"certified":  "第二个人再录一次相同的才可采用，file 用第一人上传的那一份。",
	"reminders":  "还有多少户未表决，提醒信在哪里打印；同时告诉本单位的社区主任、党组织书记、业委会主任（told），每栋每天至多一次。",
	"openVote": "ballots 是历次投票和回执，新的在前，第一张计票，至多 50 张。口令不对一律 404 poll.code；" +
		"一个地址连错 10 次以后多半是 429 vote.too_many，输对的不受影响。",
	"castVote":     "截止以后的不收。以数据库取得账本的锁以后的时刻为准。",
	"receipt":      "回执在账本里的证明，可以离线核对：gongzhi verify receipt。",
	"exportPoll":   "计票以后的全部数据，逐行 JSON，没有姓名和住址；用 gongzhi verify vote 重新计票。同时至多两份。",
	"rollTemplate": "counting 是 owner（业主）、household（户）或 resident18（年满十八周岁的居民）。",

	"readMessages":     "through 是看见的最新一条，其后来的仍是未读。",
	"saveNotifyChoice": "整体替换；secret 不写就不变，从不读出。站内总是开着。选了没有配置的渠道 422 notify.unconfigured。",
	"notifyChoice": "available 说明哪些渠道没有配置。lost 是机器人的地址和密钥已不能解密，要重新填写。" +
		"refusal 是机器人拒绝最近一条消息的原因，附厂商原话。",
	"tryRobot": "给已保存的机器人发一条，当场回答收下没有。",
	"deliveries": "告诉了谁、哪个渠道、何时发出、何时读、为什么没送到；没有地址。" +
		"sent 是对方服务器已收下，dropped 是发出以前待办已经办结，held 以前不发。",
	"retryDelivery": "只对 failed 的。",
	"saveNotifyTemplate": "用示例试填，填不了的拒绝（422 notify.template，errors 指明是 subject 还是 text）。" +
		"改成与 default 相同就是恢复。",
	"previewNotifyTemplate": "三份示例：内容齐全、内容最少、名称里有标记。",
	"notifyHealth":          "ran 超过一分钟没动，或者 outbox 一直增长：worker 没在运行，或引擎不通。nobody 是发给没有人担任的岗位的。",

	"incidents": "一个原因一行。危害大的种类在前，同种类早的在前；state 空是没有解决的，resolved 按解决时间倒排，all 全部。" +
		"cases 只列本人看得到的办件，count 是全部。",
	"incidentCounts":  "各种类、各状态、各单位的件数（空代码是机器），近 14 日每天新增和解决的件数。",
	"incidentRuns":    "每个检测的上一次运行。lag 是清单可能落后的秒数，-1 是有一个从没成功过；超过 120 时清单是旧的，多半是数据库或引擎不通。",
	"sweepIncidents":  "至多等 10 秒；done 为 false 是还在进行。",
	"assignIncident":  "指派的人须有本区的运行监控、系统管理、审计或督查岗位。",
	"resolveIncident": "原因还在的不再打开，直到原因消失过，或停住的办件更多了。",
	"remedyIncident": "做完立即检测一遍。outcome：mended 原因已消除；gone 原因不在了，但不是这次处置的结果；" +
		"waiting 到 until 以后仍看不到才算消除；stands 还在；closed 有人人工关闭；unknown 检测没有完成。" +
		"second 的回 pending，等另一位同事复核。",
	"confirmRemedy": "不能是提出人。同意即以提出人的名义执行。",
	"opsHealth": "各部分各问各的，2 秒内没有答案的在自己的 error 里说明；答案保留 3 秒。lag、outbox_lag 是机器时间的秒数。" +
		"state：taken 有程序在取，slow 没有及时取走，deserted 没有程序在取。",
	"caseInside":   "历史长度、没做完的动作、第几次、上一次的错误。url 是在 Temporal 控制台里的地址。",
	"saveView":     "编号由保存的人给，一人至多 100 个。有链接的同事都能打开。",
	"createBatch":  "cases 与 incidents 取一。选定以后不增不减，至多 1000 件；预演不做任何事。",
	"batchItems":   "plan 是预演，text 是结果。skipped 是选定时或轮到时不能办，failed 是系统出错。",
	"confirmBatch": "second 的要先由另一位同事复核整批；复核人不能执行。",
	"runBatch":     "每一件都以执行人的名义办理，编号由批号、办件和待办算出，中途被杀再来一遍也只做一次。执行人离开岗位，这一批自动停止。",
	"dueBoard":     "只列本岗位监督的单位。一件待办只在一列：某一天，或 overdue、later、paused、undated。off 是不上班的日子。",
	"performance": "期内办结的待办用了几个工作日：收到当日不计，办结当日计入，时钟暂停的不计。median、p90 是实际发生过的时长。" +
		"转办的计在最后办理的单位，撤回又办的只计最后一次。late 的分母是 dated。",
	"readCalendar":    "text 是通知全文、通行的 days／isOffDay 格式或本系统的 JSON。什么也不保存。",
	"previewCalendar": "哪些天会变，哪些在办期限由哪天到哪天。什么也不保存。",
	"saveCalendar":    "暂定的期限随后自动重算，已经确定的不动。version 写空串则由服务器编号。",
	"redate":          "cases 或 all，和 reason。一次至多 1000 件，left 是余下的，pending 是稍后完成的。已公告的末日不动。",
	"setDemoFault":    "各种故障见 docs/handbook/demo.md。重新启动后都没有了。",
	"stream":          "见 docs/api.md。",
}
