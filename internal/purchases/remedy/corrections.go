package remedy

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// correctionRules returns the rules for correcting a mistyped value in a supplier's inquiry, challenge or complaint.
// No correction changes which stages the case goes through.
func correctionRules(kind procedure.Kind) procedure.CorrectionRules {
	written := []string{"purchase", "by", "code", "received", "about", "points"}
	if kind != purchase.Inquiry { // an inquiry has no deadline, and so no day of posting
		written = append(written, "posted")
	}

	isOnline := func(p procedure.Progress) bool { return p.Pinned.Initiator.Role == procedure.Supplier }
	all := procedure.CorrectionRules{
		Finals: []procedure.Final{
			{
				Trigger: procedure.Trigger{Fields: written, Once: isOnline},
				Why:     "来函由供应商自行在网上提交",
				Basis:   procedure.Basis{Text: "系统默认：他人不得修改供应商的来函", Tag: rules.Default},
				Instead: "请在答复中说明，或请供应商通过供应商网页另行来函",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"purchase"}},
				Why:     "来函已登记在本次采购项下",
				Basis:   procedure.Basis{Text: "系统默认：每件来函仅对应一次采购", Tag: rules.Default},
				Instead: "请选择正确的采购项目重新登记；本办件请在意见中写明登记有误，予以办结",
			},
		},
	}

	if kind == purchase.Challenge {
		all.Finals = append(all.Finals, procedure.Final{
			Trigger: procedure.Trigger{Facts: []string{"untimely"}},
			Why:     "更正将改变该质疑是否在期限内，采购已据此暂停或继续",
			Basis:   procedure.Basis{Text: "系统默认：是否暂停采购在登记时确定", Tag: rules.Default},
			Instead: "请按正确的内容重新登记；本办件请在意见中写明登记有误，予以办结",
		})
	}
	return all
}
