package caseapi

import (
	"context"
	"fmt"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/ticked"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// This file has the routes that make one list from ticked cases. They take the numbers in a body, since a URL is too
// short for them.

func (s *Service) tickedRoutes() []rest.Route {
	limit := fmt.Sprintf("仅用于本区设计的事项。一次最多 %d 件，超出时返回 422 list.many。", ticked.MaxCases)
	return []rest.Route{
		rest.Post("/documents/notice-list", "noticeList", access.Sees, "预览、打印公示名单",
			rest.Bind(s.previewNoticeList)).WithoutKey().
			Described(limit + "尚未公示或无权查看的办件列在 left_out 中，不影响其他办件。"),
		rest.Post("/documents/notice-list.docx", "noticeListFile", access.Sees, "下载公示名单的 Word 文件",
			rest.Bind(s.downloadNoticeList)).WithoutKey().
			Described(limit + "均无公示时返回 409 document.not_yet。"),
		rest.Post("/documents/payout-list.xlsx", "payoutList", access.Sees, "导出发放表",
			rest.Bind(s.exportPayoutList)).WithoutKey().
			Described(limit + "尚不能付款、付款有疑点或无权查看的办件列在工作表「未列入」中。导出记入操作日志。"),
	}
}

// TickedCases names the cases of a list.
type TickedCases struct {
	Cases []string `json:"cases" minItems:"1" doc:"the numbers of at most 500 cases, in the order of the list"`
}

// NoticeList is the poster of several cases' notices (公示名单).
type NoticeList struct {
	HTML    string           `json:"html,omitempty" doc:"the page to print; absent if no case has a notice"`
	LeftOut []ticked.LeftOut `json:"left_out" doc:"the cases that are not on the poster"`
}

func (s *Service) previewNoticeList(ctx context.Context, in *rest.Body[TickedCases]) (*rest.Reply[NoticeList], error) {
	file, left, err := s.caseDocuments().FillNoticeList(ctx, in.Body.Cases, s.Proxies.Origin(ctx, s.PublicURL))
	if err != nil {
		return nil, err
	}

	list := NoticeList{LeftOut: left}
	if file != nil {
		list.HTML = file.HTML()
	}
	return rest.Answer(list), nil
}

func (s *Service) downloadNoticeList(ctx context.Context, in *rest.Body[TickedCases]) (*rest.Stream, error) {
	file, _, err := s.caseDocuments().FillNoticeList(ctx, in.Body.Cases, s.Proxies.Origin(ctx, s.PublicURL))
	if err == nil && file == nil {
		err = procedure.Conflictf("document.not_yet", "所选办件均没有可列入名单的公示。")
	}
	return streamWord(file, err)
}

func (s *Service) tickedLists() ticked.Service {
	return ticked.Service{Cases: s.Cases, Definitions: s.Cases.Definitions, Lists: s.Cases.Lists}
}
