package tenders

import (
	"net/http"

	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/server/rest"
)

var openOffersPolicy = policy.Policy{Who: policy.SignedIn, Object: policy.OpensOffers}

// Routes returns the JSON routes of a tender.
func (s *Service) Routes() []rest.Route {
	return []rest.Route{
		rest.Get("/cases/{number}/offers/{offer}/files/{file}", "offerFile", openOffersPolicy, "下载响应文件",
			rest.Bind(s.downloadOfferFile)),
		rest.Get("/cases/{number}/lots", "caseLots", access.Sees, "各采购包的进展", rest.Bind(s.listCaseLots)).
			Described("未划分采购包的办件不返回采购包。每个采购包对应一个办件，金额单位均为分。"),
		rest.Get("/cases/{number}/letters", "caseLetters", access.Sees, "供应商的来函", rest.Bind(s.ListCaseLetters)),
		rest.Post("/cases/{number}/letters/{letter}", "registerLetter", openOffersPolicy, "登记供应商的来函",
			rest.BindCommand(http.StatusCreated, s.registerLetter)),
		rest.Post("/cases/{number}/document-drafts", "draftDocument", access.Sees, "根据当前填写内容生成文书草稿",
			rest.Bind(s.draftDocument)).WithoutKey().
			Described("不保存任何数据。仅待办理的环节提供草稿。"),
		rest.Get("/cases/{number}/evaluation", "caseEvaluation", access.Sees, "评审结果",
			rest.Bind(s.GetCaseEvaluation)),
		rest.Post("/cases/{number}/evaluation", "computeEvaluation", access.Acts, "根据当前填写的评审结果计算得分和排名",
			rest.Bind(s.computeEvaluation)).WithoutKey().
			Described(
				"不保存任何数据。signs 为疑似串通情形：送交时，表单的 signs 须按 key 写明每一项的 decision 和 reason。",
			),
		rest.Post("/cases/{number}/evaluation/links", "inviteMember", access.Acts, "向评审人员发送评分链接",
			rest.Bind(s.inviteMember)).WithoutKey().
			Described("链接仅在本次响应中返回。重新发送后，原链接作废。"),
		rest.Post("/cases/{number}/evaluation/members", "changeMember", access.Acts,
			"收回链接、请评审人员复核、更换评审人员", rest.Once(s.changeMember)),
		rest.Get("/cases/{number}/placements", "casePlacements", access.Sees, "采购公告在指定媒体的发布情况",
			rest.Bind(s.listCasePlacements)),
		rest.Post("/cases/{number}/placements", "placeNotice", openOffersPolicy, "登记公告的发布情况",
			rest.Once(s.recordPlacement)).
			Described("更正或撤回须写明原因，原登记保留。办结后仍可登记。"),
	}
}
