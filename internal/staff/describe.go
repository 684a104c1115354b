package staff

import "gongzhi/internal/procedure"

// Describe returns two Chinese texts about a built-in role: in which unit it belongs, and what its holder does. The
// console and the handbook show them.
func Describe(role procedure.Role) (where, does string) {
	d := map[procedure.Role][2]string{
		procedure.DepartmentClerk:  {"区级部门", "为本部门申请社区工作准入，补正材料，拨付经费，承办分派的事项"},
		procedure.DepartmentHead:   {"区级部门", "接收本部门的超期上报，查看本部门的报表"},
		procedure.AdmissionOffice:  {"牵头准入的部门，如区委社会工作部", "审查准入申请，公布和维护清单，查看全区办件"},
		procedure.AdmissionMember:  {"每个参加联审的部门", "在准入的评估会审中会签，联审社区党组织的候选人"},
		procedure.JointMeeting:     {"召集联席会议的部门", "审定准入和年度清单调整"},
		procedure.Supervision:      {"负责督查的部门", "查看全区办件，查阅社区拒绝承接的工作，复核不可撤销的处置"},
		procedure.GovernmentOffice: {"区政府办公室", "督办街道和部门的超期事项，查看全区办件"},
		procedure.StreetOffice:     {"每个街道", "填报街道意见，部署换届，办理采购和备案，接收社区的超期上报"},
		procedure.StreetHead:       {"每个街道", "确定供应商，答复质疑，审定公益创投，查看本街道的报表"},
		procedure.StreetCounsel:    {"每个街道；同一律师服务多个街道时，须在各街道分别任职", "审定采购需求和合同文本"},
		procedure.PurchaseReview:   {"每个街道", "对采购需求作一般性审查和重点审查"},
		procedure.PurchaseAgent: {
			"已委托采购代理机构的街道，由代理机构经办人担任",
			"负责受托采购项目的公告发布、开标和评审报告报送；无权查看其他办件",
		},
		procedure.PurchaseOffice:    {"区财政局", "审核采购预算和实施计划，处理投诉"},
		procedure.CommunityDirector: {"每个社区", "发起表决和公约修订，填报社区意见，拒绝未准入的工作"},
		procedure.PartySecretary:    {"每个社区", "前置审查社区议题，办理党组织换届"},
		procedure.OwnersCommittee:   {"有业主委员会的社区", "发起和组织业主表决"},
		procedure.Witness:           {"每个社区", "监票，组织居民评议"},
		procedure.ElectionCommittee: {"正在选举的社区；可不设，由街道指定的经办人录入", "登记选民，组织提名、投票和计票"},
		procedure.GridWorker:        {"每个社区", "登记和处理居民报事，发放问卷"},
		procedure.StreetParty:       {"每个街道", "批复社区党组织换届，办理述职评议、惠民资金等党建事项"},
		procedure.Organisation:      {"区委组织部", "党建事项的区级备案和裁定，查看全区的换届和办件"},
		procedure.Hotline:           {"区城运中心", "负责居民报事的派单、回访"},
		procedure.Operator:          {"区内任一单位", "处置停滞的办件，复核系统管理、运行监控、审计人员的任命"},
		procedure.Admin:             {"区内任一单位", "管理账号、岗位、单位和各项设置"},
		procedure.Auditor:           {"区内任一单位", "查看操作日志和全区办件"},
		procedure.Assistant:         {"任何单位", "为本单位负责人代拟申请或意见并送其签发，无权自行提交"},
		procedure.UnitReader:        {"街道、社区或部门", "查看本单位和下级单位的办件、报表，无办理权限"},
		procedure.DistrictReader:    {"区内任一单位", "查看全区的办件、报表，无办理权限"},
	}[role]
	return d[0], d[1]
}
