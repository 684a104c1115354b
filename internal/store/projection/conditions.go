package projection

import (
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
)

// MentionsStage matches at least the tasks of a stage. It reads the body as text, because the databases' JSON
// functions fail the whole query for one damaged row.
func MentionsStage(stage string) db.Condition {
	return db.Where("body LIKE ?", jsonlike.TaskOfStage(stage))
}

// StillOpen is «open = TRUE» in a form that no index serves. Given a list of keys and that comparison, SQLite
// reads all open rows.
const StillOpen = "open <> FALSE"

// SuspendedCase is the condition on the table cases that a case is suspended.
const SuspendedCase = `cases.body LIKE ` + jsonlike.CaseSuspended

// CasesWhere returns a query for the numbers of the cases that meet a condition, in the column case_number.
func CasesWhere(c db.Condition) db.Condition {
	return db.Where("SELECT number AS case_number FROM cases WHERE "+c.SQL(), c.Args()...)
}

// ReturnedTask is the condition on the table tasks that a bank has returned the task's payment.
const ReturnedTask = "body LIKE " + jsonlike.TaskReturned

// UnpaidCase is the condition on the table cases that the case has a ReturnedTask.
const UnpaidCase = "number IN (SELECT case_number FROM tasks WHERE " + ReturnedTask + ")"
