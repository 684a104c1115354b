// Package purchases has the workflows in which government buys services (政府购买服务), suppliers question or challenge
// a purchase ("remedies"), and social organisations get grants for community projects.
package purchases

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/small"
	"gongzhi/workflows/caserun"
)

// Catalog maps each procedure of this family to its workflow.
func Catalog() map[procedure.Kind]caserun.Func {
	return map[procedure.Kind]caserun.Func{
		purchase.Kind:      Purchase,
		purchase.Inquiry:   PurchaseInquiry,
		purchase.Challenge: PurchaseChallenge,
		purchase.Complaint: PurchaseComplaint,
		small.Kind:         SmallPurchase,
		grant.Kind:         Grant,
		grant.Project:      GrantProject,
	}
}
