package tenders

import (
	"context"
	"fmt"

	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// openingStage is the stage of a purchase in which the offers are opened and their bidders qualified (开标).
const openingStage = "open"

// CompleteBrief adds the online offers to the brief of the opening: each bidder's statement, and links to its files.
// It adds nothing while they are sealed, or for a user who may not read them.
func (s *Service) CompleteBrief(ctx context.Context, kase record.Case, stage string, b *hook.Brief) error {
	if stage != openingStage {
		return nil
	}

	opened, err := s.LoadVisibleOffers(ctx, kase.Number, 0)
	if err != nil { // an offer that cannot be decrypted must not keep the case's page from opening
		s.Logger.WarnContext(ctx, "a brief lacks its offers", "case", kase.Number, "error", err)
		b.Findings.Warn("purchase.offers_unread", "", "网上递交的文件暂时无法读取，请稍后重试或联系系统管理员。")
		return nil
	}
	if len(opened.Offers) == 0 {
		return nil
	}

	b.Headline = fmt.Sprintf("网上递交的响应文件：%d 份", len(opened.Offers))
	statements := hook.BriefTable{
		Title:   "各供应商的说明",
		Folded:  true,
		Columns: []hook.BriefColumn{{Title: "供应商", Main: true}, {Title: "说明"}},
	}

	for i, o := range opened.Offers {
		bidder := fmt.Sprintf("%d. %s", i+1, o.Supplier.Name) // two bidders may have one name
		statements.AddRow(bidder, o.Statement)
		for j, file := range o.Files {
			b.AddLink(bidder+"："+file.Name,
				"/api/v1/cases/%s/offers/%d/files/%d?round=%d", kase.Number, i+1, j+1, o.round.No)
		}
	}

	b.AddTable(statements)
	return nil
}
