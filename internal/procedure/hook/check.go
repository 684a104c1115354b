package hook

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/schedule"
)

// Check is the validation result of an application that is still being typed. Money is in fen (分).
type Check struct {
	OK       bool                `json:"ok"`
	Findings []procedure.Finding `json:"findings"`
	Hits     []procedure.ListHit `json:"hits"`
	Plan     []schedule.PlanStep `json:"plan"`
	Money    *Money              `json:"money,omitempty"`
	// Proposed are suggested values for empty fields, by path: the reason that was found, the words of a title.
	Proposed map[string]any `json:"proposed,omitempty"`
	// Outdated are the fields whose stored value is of no use any more, because its time has passed. Unless the user
	// has changed such a value, a form shows the proposed one in its place, or else an empty field.
	Outdated []string `json:"outdated,omitempty" doc:"fields whose stored value lies too early by now"`
	// Offered narrows the choices of a field that lists units. A form that names another unit is still accepted.
	Offered map[string][]string `json:"offered,omitempty" doc:"the codes of the only units that are worth choosing, by field"`
	// Next says what follows the task's main answer with these values, where they decide it. It counts only with OK.
	Next string `json:"next,omitempty" doc:"the step that follows the main answer with these values, if they decide it; only with ok"`
	// Given are the fields of a child case's form that its parent determines.
	Given []procedure.GivenField `json:"given,omitempty"`
	// Derived are values that the intake has computed for an answer's form, by field. They are stored with it; nil
	// removes a field. A filing takes only those of Procedure.Computed and Procedure.Fixed.
	Derived map[string]any `json:"-"`
	// Refuses are the answers of the stage that the form contradicts although it is valid, each with its finding.
	Refuses map[procedure.Answer]procedure.Finding `json:"-"`
	// Persons are the identity numbers in the form of a definition.
	Persons []claims.PersonSeen `json:"-"`
}

// Money is what the department pays (费随事转), in fen.
type Money struct {
	PerCommunityFen int64 `json:"per_community_fen"`
	TotalFen        int64 `json:"total_fen"`
}
