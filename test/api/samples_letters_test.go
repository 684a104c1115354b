package api

import (
	"gongzhi/procedure"
	"gongzhi/server/servertest"
)

// issuedToResident gives a resident's report a document for him.
func issuedToResident(w *servertest.World) {
	w.CalledBack()
	w.Record(servertest.ReportNumber, procedure.LetterIssued,
		procedure.IssuedLetter{Line: "reply", Title: "答复书", Text: "已经修好。", Signed: "槐荫社区", Applicant: true})
}
