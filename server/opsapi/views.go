package opsapi

import (
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/server/module"
)

// IncidentView is a row of the incident list. Cases are the first few that the session may see; Count is how many the
// incident blocks.
type IncidentView struct {
	ops.Incident
	KindTitle string           `json:"kind_title" doc:"the Chinese name of the incident's kind"`
	UnitName  string           `json:"unit_name,omitempty" doc:"the name of the responsible unit"`
	Cases     []ops.Affected   `json:"cases" doc:"the first few blocked cases that the session may see; count says how many are blocked"`
	May       IncidentRights   `json:"may" doc:"the actions that the session may take on the incident now"`
	People    []IncidentPerson `json:"people,omitempty" doc:"the people who hold the late work today"`
}

// IncidentRights is what the session may do to an incident now.
type IncidentRights struct {
	Acknowledge bool `json:"acknowledge" doc:"whether the session may acknowledge the incident"`
	Assign      bool `json:"assign" doc:"whether the session may assign the incident to somebody"`
	Comment     bool `json:"comment" doc:"whether the session may add a comment to the history"`
	Resolve     bool `json:"resolve" doc:"whether the session may close the incident by hand"`
}

// IncidentPage is an incident with its repairs, history and cases.
type IncidentPage struct {
	Incident IncidentView              `json:"incident" doc:"the incident as the list shows it"`
	Remedies []RemedyAction            `json:"remedies" doc:"the remedies for the incident; one that is not allowed is listed with the reason"`
	History  []ops.Entry               `json:"history" doc:"the changes to the incident and the actions on it, oldest first"`
	Cases    record.Page[ops.Affected] `json:"cases" doc:"a page of the blocked cases that the session sees"`
}

// RemedyAction is a repair as an action of an incident. One that is not allowed is listed too, with the reason.
type RemedyAction struct {
	Remedy  ops.Remedy  `json:"remedy" doc:"the code to send as remedy"`
	Label   string      `json:"label" doc:"the Chinese name of the remedy"`
	Next    string      `json:"next" doc:"the consequence of the remedy, in Chinese"`
	Second  bool        `json:"second" doc:"whether a second person must confirm the remedy"`
	Allowed bool        `json:"allowed" doc:"whether the session may apply the remedy now"`
	WhyNot  string      `json:"why_not,omitempty" doc:"the reason why the remedy is not allowed, in Chinese"`
	Needs   cases.Needs `json:"needs" doc:"the inputs to ask for, besides the reason that every remedy needs"`
}

// RemedyResult is what a repair did.
type RemedyResult struct {
	Results []CaseRemedied `json:"results" doc:"the result for each case to which the remedy was applied"`
	Pending string         `json:"pending,omitempty" doc:"the id of the proposal, if the remedy waits for a second person"`
	Mended  bool           `json:"mended" doc:"whether the cause is gone: outcome is mended or gone"`
	Outcome ops.Outcome    `json:"outcome,omitempty" enum:"mended,gone,waiting,stands,closed,unknown" doc:"the state of the cause after the remedy: mended, gone (not through the remedy), waiting (not seen, but it may come back), stands, closed (somebody closed the incident) or unknown; empty if nothing is done yet"`
	Until   *time.Time     `json:"until,omitempty" doc:"the end of the wait, for the outcome waiting: a cause that is not seen until then is gone"`
	Text    string         `json:"text" doc:"the overall result, in Chinese"`
}

// ProposalView is a repair that awaits approval, and whether the session may decide it.
type ProposalView struct {
	ops.Proposal
	MayDecide bool   `json:"may_decide"`
	WhyNot    string `json:"why_not,omitempty" doc:"the reason why the session may not decide; only for somebody who could, were the proposal not his own"`
}

// InsideView is the state of a case's workflow in the engine. URL links to it in the Temporal Web UI, for operators
// of an installation that has one.
type InsideView struct {
	record.Inside
	URL string `json:"url,omitempty"`
}

// CaseRemedied is what a repair did to one case.
type CaseRemedied struct {
	Case  string `json:"case" doc:"the number of the case to which the remedy was applied"`
	Title string `json:"title,omitempty" doc:"the title of that case"`
	Done  bool   `json:"done" doc:"whether the remedy was carried out on the case"`
	Text  string `json:"text" doc:"the result for the case, or the reason why nothing was done, in Chinese"`
}

// RunView is the last run of a detector.
type RunView struct {
	Kind   ops.Kind   `json:"kind"`
	Title  string     `json:"title"`
	At     time.Time  `json:"at"`
	TookMS int64      `json:"took_ms"`
	Found  int        `json:"found"`
	Error  string     `json:"error,omitempty"`
	LastOK *time.Time `json:"last_ok,omitempty"`
}

// RunsView lists the last run of each detector.
type RunsView struct {
	Now  time.Time `json:"now"`
	Runs []RunView `json:"runs"`
	// Lag is how stale the incident list may be, in seconds of real time: the age of the oldest last successful run.
	// It is -1 if a detector has never succeeded.
	Lag   int64            `json:"lag"`
	Fresh module.Condition `json:"fresh" doc:"the freshness of the incident list: how old it may be"`
}

// Swept is the result of an on-demand run of the detectors.
type Swept struct {
	Done bool `json:"done" doc:"whether the sweep is over; if not, it goes on, and the list changes when it is done"`
}
