package api

import (
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

// issuedToResident gives a resident's report a document for him, which encloses the file f1.
func issuedToResident(w *servertest.World) {
	w.CalledBack()
	w.Exec(`UPDATE filings SET form = json_set(form, '$.scan', json('["f1"]')) WHERE case_number = ?`,
		servertest.ReportNumber)
	w.Record(servertest.ReportNumber, procedure.LetterIssued, procedure.IssuedLetter{
		Line:      "reply",
		Title:     "答复书",
		Text:      "已经修好。",
		Signed:    "槐荫社区",
		Applicant: true,
		Encloses:  []string{"scan"},
	})
}
