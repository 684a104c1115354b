package api

import (
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/caseforms"
	"gongzhi/internal/document"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

func documentSamples(w *servertest.World) map[string]sample {
	const number, template = "XW-ZR-2026-014", "/districts/XW/document-templates/receipt"
	const ticked = `{"cases":["` + number + `"]}`
	file, err := caseforms.Receipt(nil).Builtin()
	require.NoError(w.T, err)
	uploaded := func(w *servertest.World) {
		v := document.TemplateVersion{District: "XW", Kind: "receipt", Version: 1, Name: "回执.docx", At: w.Now}
		require.NoError(w.T, w.AddDocumentTemplate(w.T.Context(), v, file, record.AuditEntry{}))
	}

	return map[string]sample{
		"caseDocuments": {path: "/cases/" + number + "/documents", by: "clerk"},
		"documents":     {path: "/documents?case=" + number, by: "clerk"},
		"documentPage":  {path: "/documents/approval/html?case=" + number, by: "clerk"},
		"documentFile":  {path: "/documents/approval/docx?case=" + number, by: "clerk"},
		"draftDocument": {
			path:   "/cases/" + number + "/document-drafts",
			by:     "clerk",
			body:   `{"kind":"purchase.contract","stage":"signed"}`,
			status: 404,
		},
		"noticePage": {path: "/notices/" + number + ".n6/html", by: "stranger"},

		"noticeList":     {path: "/documents/notice-list", by: "clerk", body: ticked},
		"noticeListFile": {path: "/documents/notice-list.docx", by: "clerk", body: ticked, status: 409},
		"payoutList":     {path: "/documents/payout-list.xlsx", by: "clerk", body: ticked},

		"documentTemplates":    {path: "/document-templates", by: "admin"},
		"documentTemplateFile": {path: template + "/docx", by: "admin"},
		"documentTemplatePage": {path: template + "/html", by: "admin"},
		"checkDocumentTemplate": {
			path: template + "/check",
			by:   "admin",
			roll: map[string]string{},
			file: string(file),
		},
		"uploadDocumentTemplate": {path: template, by: "admin", roll: map[string]string{}, file: string(file)},
		"resetDocumentTemplate":  {path: template, by: "admin", prepare: uploaded},
	}
}
