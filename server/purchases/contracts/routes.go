package contracts

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/server/rest"
)

var writeContractPolicy = policy.Policy{Who: policy.SignedIn, Object: policy.Buys}

// Routes returns the JSON routes of contracts and of open data.
func (s *Service) Routes() []rest.Route {
	return []rest.Route{
		rest.Get("/contracts", "contracts", access.Sees, "政府购买服务合同", rest.Bind(s.listContracts)).
			Described("金额单位均为分。列出本单位购买或为本单位服务的合同，按签订日期倒序排列。"),
		rest.Post("/contracts", "registerContract", writeContractPolicy, "登记合同", rest.Once(s.registerContract)).
			Described("各节点合计须等于合同金额。超出期限、保证金比例和预算的不予登记，并注明所依据的条款。"),
		rest.Get("/contracts.xlsx", "contractsXLSX", access.Sees, "下载合同台账", rest.Bind(s.exportContracts)),
		rest.Get("/purchases.xlsx", "purchasesXLSX", access.Sees, "下载年度采购明细表", rest.Bind(s.exportBought)).
			Described("政府购买服务、小额采购和公益创投各占一行，含无合同的采购。列出该年度签订、购买或有收付款的项目，末尾为合计。"),
		rest.Get("/contracts/awaited", "awaitedContracts", access.Owns, "已签订但未登记的合同",
			rest.Bind(s.listAwaitedContracts)).
			Described("列出本单位在办采购中已签订的合同。terms 为采购办件已有的内容，其余由登记人填写。"),
		rest.Get("/contracts/reviews", "contractsToReview", access.Sees, "本人可复核的合同",
			rest.Bind(s.contractsToReview)),
		rest.Get("/contracts/schedule", "scheduleTemplate", access.SignedIn, "合同节点表模板",
			rest.Bind(s.scheduleTemplate)),
		rest.Post("/contracts/schedule", "readSchedule", access.SignedIn, "读取合同节点表", rest.Bind(s.readSchedule)).
			WithoutKey().
			Described("不保存任何数据，读取的 milestones 可直接用于登记合同。支持 2 MiB 以内的 xlsx、csv。"),
		rest.Get("/contracts/{id}", "contract", access.Sees, "合同详情", rest.Bind(s.getContract)).
			Described("accounts 各账户合计恒为零；lines 为全部登记记录，只增不改，有误的通过 undo 冲销。"),
		rest.Get("/contracts/{id}/xlsx", "contractXLSX", access.Sees, "下载合同的节点、办理记录和资金明细",
			rest.Bind(s.exportContract)),
		rest.Get("/contracts/{id}/slips/{seq}", "contractSlip", access.Sees, "下载退票回单", rest.Bind(s.downloadSlip)).
			Described("回单载有账号，仅限付款岗位、复核人和审计人员下载。"),
		rest.Get("/contracts/{id}/release", "contractRelease", access.Sees, "合同的开放数据（OCDS 1.1）",
			rest.Bind(s.contractRelease)).
			Described("开放合同数据标准 1.1 的一个 release package，仅含最新的一个 release，不含经办人姓名。"),
		rest.Get("/public/ocds", "publicPurchases", access.Public, "已开放数据的采购项目", rest.Bind(s.publicPurchases)),
		rest.Get("/public/ocds/{purchase}", "publicReleases", access.Public, "采购项目开放数据（OCDS 1.1）",
			rest.Bind(s.publicReleases)).
			Described("自首个公告起的全部 release。失败后重新采购的，每一轮一个 ocid；合同从合同公告起公开，登记合同后以同一个 id 补充节点、验收和支付。"),
		rest.Get("/open-data", "openData", access.SignedIn, "本区的开放数据前缀", rest.Bind(s.getOpenDataSettings)),
		rest.Post("/open-data", "setOpenData", policy.Policy{
			Who:   policy.InRole,
			Roles: prefixSetterRoles,
		}, "设置本区的开放数据前缀", rest.Once(s.setOpenData)).
			Replacing(),
		rest.Post("/contracts/{id}/check", "checkPayment", writeContractPolicy, "付款前核对发票和收款账号",
			rest.Bind(s.checkPayment)).
			WithoutKey().
			Described("不保存任何数据。返回的提示不阻止登记支付，但会随支付记录留档。"),
		rest.Post("/contracts/{id}/entries", "writeContract", writeContractPolicy, "登记服务、验收、支付、变更和退还",
			rest.Once(s.writeContract)).
			Described(
				"每次登记一项。acceptance 逐项填写结论，rework 的整改后再验收；payment 不得超过已验收未付的数额和当年预算，" +
					"同一凭证号只能登记一次。fund 经他人 review 后生效；无关联办件的合同、办件中未载明且预付款超过一半的合同，经 review（seq 为 1）同意后方可支付。" +
					"减价的金额含预付款的份额，由系统扣回。write_off 经街道负责人 review 后生效。社区只能登记、冲销 work，出纳只能登记、冲销 payment、return 和 refund。" +
					"期限届满后补登的按期支付和验收，记为事后补录。等待该笔登记的待办随即办结。",
			),
	}
}
