# What the answers of the templates mean, for stored copies that declare no meanings. It never changes.
# template → step → meaning → answers, each as its code and one of its labels. A step may also have waivers.
allowance:
  verify: {refusal: [unfit 不符合条件，报街道决定], done: [submit 情况属实，公示]}
  repeated: {refusal: [object 已经在领取, object 已在领取], done: [other 现在没有领取，继续办理, other 当前未领取，继续办理]}
  examine: {consent: [agree 同意], refusal: [object 不同意]}
  grant: {consent: [agree 同意], refusal: [object 不同意]}
  first_pay: {done: [paid 已发放]}
  alive: {done: [same 健在，继续发放, gone 已去世或者迁出，停发, gone 已去世，停发]}
  yearly_pay: {done: [paid 已发放]}
  unfit: {refusal: [object 不予发放，书面告知理由], return: [again 请社区重新核实]}
  gone: {done: [gone 登记，停发津贴, gone 已去世，停发津贴]}
  moved: {done: [reported 报街道核实]}
  rebank: {done: [changed 属实，登记并告知民政部门, keep 不变更]}
appraisal:
  write: {done: [submit 提交报告，请街道审阅]}
  read: {consent: [agree 报告可用，安排述职, agree 审阅通过，安排述职]}
  home: {done: [done 已述职，上传签到表]}
  meeting: {done: [done 测评有效，上传会议记录，提请定等次, few 测评票不够，组织补测, few 测评票不足，组织补测]}
  grade: {done: [competent 定为称职，报区备案, excellent 定为优秀，报区备案, barely 定为基本称职，备案后约谈, unfit 定为不称职，备案后约谈]}
  record: {consent: [agree 予以备案], return: [object 抽查不符，请街道重定等次]}
  feedback: {done: [sent 发出问题清单，开始整改]}
  interview: {done: [warned 已约谈，限期整改, replace 已约谈，另按程序调整，整改照常]}
  mend: {done: [submit 已整改并公开，请街道核实]}
  mend_again: {done: [submit 已整改并公开，请街道核实]}
  verify: {consent: [agree 整改到位], return: [object 没有到位，继续整改, object 整改不到位，继续整改], done: [carry 属于长期问题，列入下年述职]}
  archive: {done: [filed 已归档，办结]}
assembly:
  constitute: {consent: [formed 符合条件，成立筹备组], refusal: [refuse 还不符合成立条件, refuse 尚不符合成立条件]}
  draft: {done: [submit 交筹备组表决, drop 筹备不下去，报街道, drop 无法继续筹备，报街道]}
  adopt: {consent: [agree 同意], return: [object 不同意]}
  lodge: {done: [submit 报街道备案]}
  enrol: {return: [more 材料不全，请补报], done: [filed 材料齐全，予以备案]}
  setback: {refusal: [dissolve 解散筹备组], done: [again 继续筹备]}
conference:
  place_topics: {done: [propose 提出议题, none 没有议题, none 无议题]}
  department_topics: {done: [propose 提出议题, none 没有议题, none 无议题]}
  settle: {consent: [agree 定下议题，通知成员单位, agree 确定议题，通知成员单位], refusal: [cancel 这次不开会, cancel 取消本次会议]}
  meeting: {done: [submit 登记到会数，过半数的接着写纪要, submit 登记到会数，过半数后起草纪要]}
  minutes: {done: [submit 上传纪要，送成员单位会签]}
  places_sign: {consent: [agree 同意纪要], return: [object 与会上议定的不符，请街道修改]}
  department_signs: {consent: [agree 同意纪要], return: [object 与会上议定的不符，请街道修改]}
  department_task: {done: [done 已完成，报告结果, stuck 完不成，说明困难, stuck 无法完成，说明困难]}
  place_task: {done: [done 已完成，报告结果, stuck 完不成，说明困难, stuck 无法完成，说明困难]}
  street_task: {done: [done 已完成，报告结果, stuck 完不成，说明困难, stuck 无法完成，说明困难]}
  account: {done: [submit 报召集人审定]}
  assess: {done: [complete 都已落实，公开结果, complete 均已落实，公开结果, partly 未落实的转下次会议，公开结果]}
  inquorate: {refusal: [cancel 这次不开会, cancel 取消本次会议], done: [again 改期再开, again 改期召开]}
deliberation:
  screen: {refusal: [refuse 不列入，告知理由], done: [accept 列入议题，交居委会组织协商, up 属于政府的事或者跨社区，转街道, up 属于政府职责或跨社区事项，转街道]}
  prepare: {done: [publish 公开议题，发出协商通知]}
  talk: {done: [submit 登记协商情况，交党组织研究]}
  study: {refusal: [drop 不再协商，告知理由], return: [again 再协商一次, again 再次协商], done: [agreed 已达成一致，公开 15 日, vote 涉及全体居民或者仍有分歧，提交会议表决]}
  convene: {done: [publish 发出会议通知]}
  count: {done: [submit 登记人数，由系统判定是否通过]}
  objections: {return: [upheld 异议成立，重新协商], done: [answered 异议不成立，已答复，开始实施, up 有人认为违法，报街道审查, up 异议涉及合法性，报街道审查]}
  decided: {unapproved: 方案由居民协商或者会议表决议定，不是审批}
  plan: {done: [submit 按计划实施，记入项目清单]}
  carry: {done: [done 已办完，请居民评议, done 已完成，请居民评议, slip 不能按期办完，重定日期, slip 无法按期完成，调整日期, stop 办不下去，向居民公开原因, stop 无法继续实施，向居民公开原因]}
  judge: {return: [dissatisfied 居民不满意，交居委会整改], done: [satisfied 居民满意，公开落实情况, fair 居民基本满意，公开落实情况]}
  archive: {done: [filed 已归档，办结]}
  inquorate: {refusal: [drop 不再协商，告知理由], return: [again 再协商一次, again 再次协商], done: [convene 另定日期，重新召集]}
  defeated: {refusal: [drop 不再协商，告知理由], return: [again 再协商一次, again 再次协商]}
  legality: {return: [correct 责令改正，重新协商], done: [lawful 没有问题，可以实施, lawful 审查无问题，可以实施]}
  street: {done: [taken 由街道另行办理，答复居民, local 是社区的事，交回社区协商, local 属于社区事务，交回社区协商]}
  handed: {unapproved: 转给街道的议题不再审批}
expenses:
  secretary_signs: {consent: [agree 同意], refusal: [object 不予报销]}
  director_signs: {consent: [agree 同意], refusal: [object 不予报销]}
  office_checks: {consent: [agree 同意], refusal: [object 不予报销]}
  deputy_approves: {consent: [agree 同意], refusal: [object 不予报销]}
  chief_approves: {consent: [agree 同意], refusal: [object 不予报销]}
  recheck: {consent: [agree 复核无误]}
  pay: {done: [paid 已付款]}
fund:
  allot: {consent: [agree 告知额度，向居民征集意见], refusal: [refuse 额度已用完或者用途不符，不受理]}
  shortlist: {refusal: [drop 不办这个项目, drop 不实施该项目], done: [submit 定下方案，提交会议表决, submit 确定方案，提交会议表决]}
  convene: {done: [publish 发出会议通知]}
  count: {done: [submit 登记人数，由系统判定是否通过]}
  review: {consent: [agree 同意，公示 15 日], return: [object 不同意，请社区重新议定]}
  record: {consent: [agree 予以备案，可以实施], return: [object 不符合规定，请社区重新议定]}
  plan: {done: [submit 按计划实施，记入项目清单]}
  carry: {done: [done 已完工，申请验收, slip 不能按期完工，重定日期, slip 无法按期完工，调整日期, change 要超预算或者办不下去，重新议定, change 将超预算或无法实施，重新议定]}
  quarterly: {done: [publish 已张贴，上传照片]}
  inspect: {consent: [agree 合格，上传验收单], return: [object 不合格，限期整改]}
  claim: {done: [submit 提交票据，送两方签字]}
  witness_signs: {consent: [agree 属实，送街道签字], return: [object 票据不符，请社区重报]}
  head_signs: {consent: [agree 同意支付], return: [object 票据不符，请社区重报]}
  pay: {done: [paid 已支付，公开账目]}
  audit: {done: [sound 没有发现问题，办结, sound 未发现问题，办结, referred 发现问题，已移交审计，办结]}
  inquorate: {done: [convene 另定日期，重新召集, rethink 交两委重新研究]}
  excess: {return: [cut 请社区在预算内重报, decide 请社区重新议定预算]}
lift:
  screen: {done: [accept 受理，组织业主表决]}
  mediate: {refusal: [object 调解不成，不再报审], done: [settled 已协商一致或者异议不成立]}
  structure: {consent: [agree 同意], refusal: [object 不具备加装条件]}
  equipment: {consent: [agree 同意], refusal: [object 不具备加装条件]}
  site: {consent: [agree 同意], refusal: [object 不具备加装条件]}
  works: {done: [done 已完工，申请验收, drop 业主不再加装]}
  handover: {consent: [agree 验收合格], return: [object 不合格，整改后再验, object 不合格，整改后复验]}
  licence: {done: [done 已登记]}
major:
  review: {consent: [agree 同意，办完报告结果, agree 同意，办理后报告结果], refusal: [object 不同意，不得办理], return: [more 情况不清，请书记补充], done: [instruct 作出批示，处置后报告结果, known 已阅，交党建办归档, late 已阅，对漏报作出处理]}
  carry: {done: [done 已办完，接着报告结果, done 已完成，报告结果, abandon 不再办理，说明原因]}
  result: {done: [report 报告结果，交街道归档]}
  archive: {done: [filed 归档，办结, inspect 提请抽查, late 有迟报、漏报，请街道处理]}
  done: {unapproved: 突发事件、个人事项和补报只须批示或者阅知}
  supplement: {done: [submit 补充后再报街道]}
  inspect: {done: [sound 报告属实，办结, unsound 有漏报或者不实，交街道处理]}
  remind: {done: [reminded 已提醒，办结, interviewed 已约谈，办结, referred 已移送纪检部门，办结]}
  noted: {unapproved: 突发事件、个人事项和补报只须批示或者阅知}
matching:
  verify: {consent: [accept 属实，记入需求清单], refusal: [refuse 重复或者不属实，不记入]}
  match: {done: [found 驻区单位已认领，登记资源, department 请部门认领…, up 没有单位认领，上报区里, up 无单位认领，上报区级, elsewhere 改用惠民资金或者购买服务，另行办理]}
  claim: {consent: [agree 认领，写明能提供什么, agree 认领，写明可提供的资源], return: [object 不能认领，请街道另找, object 无法认领，请街道另行对接]}
  resource: {done: [submit 记入资源清单，请社区确认]}
  confirm: {consent: [agree 合用，接着立项, agree 资源适用，进入立项], return: [object 不合用，请街道另找, object 不适用，请街道另行对接]}
  plan: {done: [submit 立项，记入项目清单]}
  carry: {done: [done 已办完，上传凭据，申请销号, done 已完成，上传凭据，申请销号, slip 不能按期办完，重定日期, slip 无法按期完成，调整日期, stop 资源落空，请街道重新对接]}
  strike: {return: [dissatisfied 没有办好，请社区整改, dissatisfied 办理不到位，请社区整改], done: [satisfied 居民满意，销号并公开, fair 居民基本满意，销号并公开]}
  escalate: {refusal: [unmet 暂时办不了，留在需求清单, unmet 暂无法解决，保留在需求清单], done: [department 请部门认领…, found 驻区单位已认领，请街道登记, elsewhere 改用惠民资金或者购买服务，另行办理]}
membership:
  interview: {done: [done 已谈话]}
  activist: {refusal: [drop 不再培养], done: [chosen 确定为积极分子，指定联系人]}
  first_report: {done: [report 提交考察意见]}
  second_report: {done: [report 提交考察意见]}
  nominate: {refusal: [drop 不再培养], done: [chosen 列为发展对象，确定两名介绍人, longer 继续培养半年]}
  target_filed: {consent: [agree 同意备案], return: [object 请支部重新研究]}
  vetting: {refusal: [drop 不再培养], done: [submit 合格，报党工委预审]}
  preview: {consent: [agree 预审合格], refusal: [object 预审不合格], return: [more 请支部补充材料]}
  sponsor: {done: [report 提交意见]}
  admit: {done: [submit 登记人数，由系统判定结果]}
  ratify: {consent: [agree 批准为预备党员], refusal: [object 不批准]}
  oath: {done: [done 已宣誓]}
  prolong: {done: [done 已谈话]}
  regular: {done: [submit 登记人数，由系统判定结果]}
  prolonged_twice: {return: [again 重新讨论]}
  ratify_full: {consent: [agree 批准转正], refusal: [cancel 批准取消资格], return: [again 请支部重新讨论], done: [extend 批准延长预备期]}
  departed: {done: [moved 组织关系已转出, died 已去世]}
pairing:
  match: {consent: [agree 双方愿意，请社区签协议], refusal: [object 不合适，不结对]}
  agreement: {refusal: [abandon 没有谈成，不结对, abandon 未达成协议，不结对], done: [submit 上传协议，报街道备案, expire 续签没有谈成，解除结对, expire 未能续签，解除结对]}
  record: {consent: [agree 备案，记入驻区单位台账]}
  running: {unapproved: 结对出于双方自愿，街道自己发起的不再报批}
  plan: {done: [submit 上传计划，开始共建]}
  activities: {done: [report 报告情况，请街道检查]}
  check: {done: [keep 按计划进行，继续共建, urged 进展慢，已督促双方, dissolve 无法继续，提前解除结对]}
  of_partner: {done: [satisfied 评为满意, fair 评为基本满意, dissatisfied 评为不满意，写明原因]}
  of_community: {done: [satisfied 评为满意, fair 评为基本满意, dissatisfied 评为不满意，写明原因]}
  renewal: {done: [dissolve 不再继续，解除结对, keep 协议没有到期，订下一年的计划, keep 协议未到期，制定下一年计划, renew 协议到期，续签]}
  done: {unapproved: 结对出于双方自愿，街道自己发起的不再报批}
  ended: {done: [dissolve 解除结对]}
recruitment:
  approve: {consent: [agree 核定人数，准备公告], refusal: [object 没有空缺，不招录, object 无空缺，不招录]}
  announce: {refusal: [none 没有名额，不招录, none 无名额，不招录], done: [publish 发布公告，开始报名]}
  screen: {done: [submit 已告知本人，开始接受申诉]}
  appeals: {refusal: [cancel 人数不够，公告取消招录, cancel 人数不足，公告取消招录], return: [upheld 申诉成立，更正初审结果, again 人数不够，重新公告, again 人数不足，重新公告], done: [agree 没有申诉或者都已答复，安排笔试, agree 无申诉或均已答复，安排笔试]}
  schedule: {done: [submit 定下日期，已通知考生, submit 确定日期，已通知考生]}
  exam: {refusal: [nobody 整批没有一人合格，公告终止招录, nobody 无人合格，公告终止招录], done: [done 成绩已告知，进入资格复审]}
  recheck: {done: [submit 复审结束，已通知面试]}
  interview: {refusal: [nobody 整批没有一人合格，公告终止招录, nobody 无人合格，公告终止招录], done: [done 成绩已告知，安排体检]}
  medical: {refusal: [nobody 整批没有一人合格，公告终止招录, nobody 无人合格，公告终止招录], done: [done 体检结束，交街道考察]}
  vetting: {return: [refill 有人不合格或者放弃，递补后体检], done: [done 考察结束，报区里公示, done 考察结束，报区级公示]}
  propose: {done: [publish 公示名单 7 日]}
  objections: {return: [refill 反映属实，取消资格，递补后体检, shorten 反映属实，不递补，重新公示], done: [unfounded 反映不属实，办理聘用]}
  contract: {done: [signed 合同已签，交街道培训]}
  training: {done: [done 已培训，通知社区到岗]}
  trial: {done: [passed 都合格，办结, passed 全部合格，办结, failed 有人不合格，另按合同处理，办结]}
  shortfall: {refusal: [nobody 整批没有一人合格，公告终止招录, nobody 无人合格，公告终止招录], return: [refill 依次递补，安排体检]}
relief:
  advance: {done: [paid 已先行救助，请社区补手续, paid 已先行救助，请社区补办手续, ordinary 不属于紧急情况，按一般程序办, ordinary 不属于紧急情况，按一般程序办理]}
  appraise: {done: [submit 上传评议记录，报街道, lacking 手续补不齐，报街道处理, lacking 手续无法补齐，报街道处理]}
  repeated: {refusal: [object 本年已因同一件事救助过, object 本年已因同一事由发放], done: [other 不是同一件事，或者上次没有救助, other 非同一事由，或上次未发放]}
  inquiry: {refusal: [object 不符合条件], done: [submit 符合条件，公示]}
  small: {consent: [agree 同意救助, agree 同意], refusal: [object 不同意]}
  large: {consent: [agree 同意救助, agree 同意], refusal: [object 不同意]}
  pay: {done: [paid 已发放]}
report:
  sort: {refusal: [refuse 不予受理，告知居民], done: [sort 确定类别和社区]}
  grid: {done: [solved 已办好，答复居民, up 办不了，上报社区, up 无法解决，上报社区, revise 类别或社区选错了，更正, revise 更正类别或社区, join 与另一件是同一件事，并案, join 属于同一问题，并案]}
  local: {done: [solved 已办好，答复居民, up 办不了，上报街道, up 无法解决，上报街道, revise 类别或社区选错了，更正, revise 更正类别或社区, join 与另一件是同一件事，并案, join 属于同一问题，并案]}
  street: {done: [solved 已办好，答复居民, up 办不了，上报区里, up 无法解决，上报区级, longer 申请延期, lasting 长期问题，申请挂账, revise 类别或社区选错了，更正, revise 更正类别或社区, join 与另一件是同一件事，并案, join 属于同一问题，并案]}
  dispatch: {refusal: [refuse 不予受理，告知居民], done: [assign 派给部门…, assign_street 派给街道…, revise 类别或社区选错了，更正, revise 更正类别或社区, join 与另一件是同一件事，并案, join 属于同一问题，并案]}
  sign: {done: [sign 签收, decline 退单，写明依据和建议的单位]}
  handle: {done: [solved 已办好，答复居民, longer 申请延期, lasting 长期问题，申请挂账, revise 类别或社区选错了，更正, revise 更正类别或社区]}
  callback: {return: [unsolved 没有解决，重办, unsolved 未解决，重办], done: [satisfied 已解决，居民满意, explained 要求超出规定，已解释, unreached 联系不上居民，已核实办理情况, unreached 无法联系居民，已核实办理情况]}
  done: {unapproved: 居民反映的问题只须办理和回访，不是审批}
  ruling: {done: [uphold 维持，由原单位办理, assign 改派给部门…, assign_street 改派给街道…]}
  extension: {consent: [agree 同意延期，告知居民], refusal: [object 不同意，按原期限办理]}
  holding: {consent: [agree 同意挂账，告知居民], refusal: [object 不同意，按原期限办理]}
  street_review: {done: [solved 已办好，答复居民, open 还没有解决，报告进展, open 尚未解决，报告进展]}
  review: {done: [solved 已办好，答复居民, open 还没有解决，报告进展, open 尚未解决，报告进展]}
resolution:
  propose: {done: [submit 提出方案，交两委商议, drop 不再提议]}
  confer: {consent: [agree 同意], return: [object 不同意]}
  call_party: {done: [publish 已通知全体党员]}
  party_meeting: {done: [submit 登记人数，由系统判定结果]}
  call_residents: {done: [publish 发出会议通知]}
  decide: {done: [submit 登记人数，由系统判定结果]}
  implement: {done: [done 已办完，公开结果, done 已完成，公开结果, change 方案要变更，重新提议, change 方案需变更，重新提议]}
simple:
  review: {consent: [agree 同意], refusal: [object 不同意]}
subsistence:
  intake: {done: [accept 材料齐全，受理]}
  repeated: {refusal: [object 已经在保，或者另有申请在办, object 已在保或另有在办申请], done: [other 现在没有享受，也没有别的申请在办, other 当前未享受，且无其他在办申请]}
  members: {done: [submit 已核定，接着登记调查结果, submit 已核定，继续登记调查结果]}
  means: {refusal: [object 不符合条件], done: [submit 登记调查结果, members 家庭成员与申报的不符, longer 情况特殊，延长 15 个工作日]}
  excess: {refusal: [object 核定无误，不符合条件], return: [again 核定有误，重新登记]}
  recheck: {return: [again 重新调查，再次公示]}
  visit: {consent: [agree 情况属实], refusal: [object 不符合条件]}
  confirm: {consent: [agree 同意给予低保], refusal: [object 不同意], return: [again 请重新调查]}
  periodic: {done: [same 没有明显变化，继续发放, same 无明显变化，继续发放, changed 有变化，提请调整或者停发]}
  adjust: {done: [adjust 按重新核定的金额发放, keep 不调整, stop 不再符合条件，停发]}
  extended: {done: [noted 延长至 40 个工作日, kept 不延长]}
  reported: {done: [changed 提请调整或者停发]}
  readjust: {done: [adjust 按重新核定的金额发放, keep 不调整, stop 不再符合条件，停发]}
survey:
  approve: {consent: [agree 同意，向居民公告], refusal: [object 不同意，不做调查]}
  collect: {done: [submit 已收齐，写明发出和收回的份数]}
  seal: {consent: [agree 没有问题，封存交街道, agree 核对无误，封存交街道], done: [void 有代填或者诱导，这些答卷不计入]}
  tally: {done: [submit 上传汇总表，报负责人审定]}
  conclude: {done: [mend 公布结果，交办整改, publish 公布结果，没有要整改的, publish 公布结果，无需整改]}
  mend: {done: [submit 已整改，请负责人核实]}
  verify: {consent: [agree 整改到位，向居民公布]}
  short: {refusal: [abandon 不再补做，公告不作结论], done: [more 已补做调查，重新汇总]}
transfer:
  review: {consent: [agree 同意转出，请街道开介绍信], refusal: [object 暂不能转出，写明理由], done: [anew 上传说明和证明，请街道重开, mobile 外出不满 6 个月，发流动党员活动证]}
  issue: {consent: [inside 开出介绍信，发给接收的街道…, outside 开出介绍信，等对方的回执, outside 开出介绍信，等待对方回执], refusal: [object 暂不能转出，写明理由]}
  accept: {consent: [accept 接收，交给社区党组织…], refusal: [object 不接收，请区委组织部裁定]}
  enrol: {done: [enrolled 已编入支部，发出回执, absent 党员没有来报到，请转出方联系, absent 党员未报到，请转出方联系]}
  receipt: {refusal: [refused 对方不接收，请区委组织部协调], done: [received 已收到回执，上传后办结, lost 联系不上党员，报街道查找, lost 无法联系党员，报街道查找]}
  ruling: {refusal: [stay 理由成立，组织关系留在原处], done: [must 应当接收，继续办理], overrules: [must 应当接收，继续办理]}
  mobile: {unapproved: 不转组织关系，支部自己发证}
