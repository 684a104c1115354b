package caseapi

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/record"
)

// ProcedureCard is one procedure of the catalogue (发起).
type ProcedureCard struct {
	Kind       procedure.Kind `json:"kind"`
	Name       string         `json:"name"`
	Summary    string         `json:"summary"`
	Duration   string         `json:"duration"`
	Prepare    []string       `json:"prepare"`
	WhoDecides []string       `json:"who_decides"`
	Depends    bool           `json:"who_decides_depends,omitempty" doc:"whether some of who_decides are asked only under a condition, so the list is no sequence"`
	NoticeList bool           `json:"notice_list,omitempty" doc:"whether the notices of its cases can be printed as one list (公示名单)"`
	PayoutList bool           `json:"payout_list,omitempty" doc:"whether the payments of its cases can be exported as one list (发放表)"`
	MayStart   bool           `json:"may_start"`
	Refuses    bool           `json:"refuses,omitempty" doc:"whether a community uses this procedure to refuse work that is on no list"`
	MayPrepare bool           `json:"may_prepare,omitempty" doc:"whether the session is an assistant, and can fill it in for the first of posts to submit"`
	WhyNot     string         `json:"why_not,omitempty"`
	Unused     bool           `json:"unused,omitempty" doc:"whether the district has switched the procedure off: the console does not offer it, but a filing is accepted"`
	Posts      []record.Post  `json:"posts,omitempty" doc:"the person's posts that may start the procedure, one for each unit; a case is filed in the first"`
}

// ListAnswer says whether a piece of work may be asked of a community, by the list in force.
type ListAnswer struct {
	Is    string              `json:"is" enum:"no,yes,ask" doc:"the verdict of the list; ask means that no item matches or that a negative item is near, so a person judges"`
	Title string              `json:"title"`
	Text  string              `json:"text"`
	Hits  []procedure.ListHit `json:"hits"`

	Emergencies []ListEmergency `json:"emergencies,omitempty" doc:"the matching emergency work that communities do before it is on the list, as far as the caller may see its cases"`
}

// CommandView is the status of a command.
type CommandView struct {
	ID     string              `json:"id"`
	State  record.CommandState `json:"state" enum:"pending,done,refused"`
	Code   string              `json:"code,omitempty"`
	Reason string              `json:"reason,omitempty"`
	Case   string              `json:"case"`
	Seq    int64               `json:"seq,omitempty"`
}

// ListDiff is what changed between two versions of a list.
type ListDiff struct {
	District string       `json:"district"`
	From     string       `json:"from"`
	To       string       `json:"to"`
	Changes  []ItemChange `json:"changes"`
}

// ItemChange is an item that differs between two versions of a list.
type ItemChange = worklist.ItemChange

// DraftView is a draft with its files described.
type DraftView struct {
	record.Draft
	Attachments []record.Attachment `json:"attachments"`
}

// RoleView is a role with its display name.
type RoleView struct {
	Role procedure.Role `json:"role"`
	Name string         `json:"name"`
}
