package admissions

import (
	"encoding/json"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Kind is the name of the admission's procedure.
const Kind procedure.Kind = "admission"

// Reader computes the record of a case from its current form and its events.
type Reader func(form json.RawMessage, events []procedure.Event) (Record, error)

// Record is what the documents of an admission state. An act is nil unless it stands: it is void once the case has gone
// back to its stage or an earlier one.
type Record struct {
	Work Work
	// Refusal is the formal review that has declined to accept the application (不予受理).
	Refusal *Act
	// Admission and Rejection are the two decisions of the joint meeting.
	Admission, Rejection *Act
	// Publication has put the admitted work on the district's list.
	Publication *Act
	// FirstDay is the day from which the list has the work, which a late publication puts after Work.Start. It is zero
	// until the publication.
	FirstDay calendar.Date
	// Office is the code of the unit that reviews applications and publishes decisions (准入办).
	Office string
	// Applied are the codes of the communities that the applicant has asked for.
	Applied []string
	// MayReapply is set if a rejected application may certainly be made again.
	MayReapply bool
	// End is nil while the application or its work goes on.
	End *End
}

// Work is the work as the joint meeting has decided it, or a correction has changed it.
type Work struct {
	Title, Legal, Content string
	Communities           []string
	// End is zero for long-term work.
	Start, End calendar.Date
	// PersonDays and Fen are those of one community.
	PersonDays, Fen                         int64
	Payer, Training, Systems, Exit, Contact string
	// Allowed and Forbidden name the further demands, such as 挂牌, that the department may and may not make.
	Allowed, Forbidden []string
	// HasReports is set if the communities report on the work. They do so every ReportMonths months or, if that is 0,
	// once at its end.
	HasReports   bool
	ReportMonths int
	// IsEmergency is set if the communities begin before the admission. Declaration is the number of the document that
	// has declared the emergency. Without one, OrderedBy and OrderedOn say who has ordered the work, and when.
	IsEmergency bool
	Declaration string
	OrderedBy   string
	OrderedOn   calendar.Date
}

// Act is a step that a document records.
type Act struct {
	// Seq is the event that has recorded it.
	Seq int64
	// At is when it happened, which may be before it was entered.
	At time.Time
	// Unit is the code of the unit whose act it is, also if its task was handed to another.
	Unit string
	// Opinion has the reasons of a refusal or a rejection, or the conditions of an admission.
	Opinion string
	// Replaces is set if an earlier act of this stage had a document, and has become void.
	Replaces bool
	// CorrectedAt is the time of the last correction since the act, or zero.
	CorrectedAt time.Time
}

// End says when and how an application or its work has ended.
type End struct {
	At time.Time
	// State is that of the closed case. It is empty if the case is still open, because money or a report is owed.
	State procedure.CaseState
	Cause procedure.EndCause
}
