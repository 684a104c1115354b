package awaited

import (
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
)

// DebtKeyPrefix begins the key of a debt's duty.
const DebtKeyPrefix = "debt/"

// DutyView is work that somebody owes and that no task asks for.
type DutyView struct {
	ID       string            `json:"id" doc:"the identifier of the duty; it is not the id of a task"`
	Title    string            `json:"title" doc:"the work that is to be done"`
	Matter   string            `json:"matter" doc:"the matter that the duty is about"`
	Case     string            `json:"case,omitempty" doc:"the number of the case to which the duty belongs, if there is one"`
	Kind     procedure.Kind    `json:"kind,omitempty" doc:"the code of that case's procedure"`
	Holder   procedure.Holder  `json:"holder" doc:"the post or person that owes the work"`
	Vacant   bool              `json:"vacant,omitempty" doc:"whether nobody can do the work"`
	My       bool              `json:"my" doc:"whether the session is one of the duty's holders"`
	Page     string            `json:"page,omitempty" doc:"the console's page on which it is done; for its holders only"`
	Note     string            `json:"note,omitempty" doc:"a note on the duty, for its holders only"`
	Payment  *Payment          `json:"payment,omitempty" doc:"the money that the duty moves; for its holders only"`
	Task     string            `json:"task,omitempty" doc:"a task that includes this work, without a deadline or with a later one"`
	Tasks    []string          `json:"tasks,omitempty" doc:"the tasks that are all answered by doing the duty"`
	Debt     bool              `json:"debt,omitempty" doc:"whether the duty is done by recording the settlement of its case"`
	Since    time.Time         `json:"since" doc:"the time from which the work is owed"`
	Day      string            `json:"day,omitempty" doc:"the last day of its deadline"`
	Left     *wording.TimeLeft `json:"left,omitempty" doc:"the time left until the deadline; absent without one"`
	Card     string            `json:"card,omitempty" doc:"the warning about the deadline: yellow or red"`
	Expected string            `json:"expected,omitempty" doc:"the day by which it is expected, if it has no deadline"`
	Optional bool              `json:"optional,omitempty" doc:"whether the duty is optional, so that nobody waits for it"`
}
