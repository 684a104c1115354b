package procedure

import "encoding/json"

// A step of a definition can open a child case, such as a vote. This file has the data that the parent passes to the
// child's form, and the result that it gets back.

// ChildStartSuffix ends the name of a stage in which an official files a child case.
const ChildStartSuffix = "-child-start"

// Prefill is the part of a child case's form that the parent supplies when a post files the child. For Form and
// Take see Opening.
type Prefill struct {
	Kind Kind              `json:"kind" doc:"the code of the linked case's procedure"`
	Form json.RawMessage   `json:"form,omitempty" doc:"the values of the linked case's form that the parent determines, such as ids and figures"`
	Take map[string]string `json:"take,omitempty" doc:"the fields that are copied from the parent's form: each key is a field of the linked case, and its value the parent's field"`
}

// GivenField is a field of a child's form that the parent determines and the applicant cannot change.
type GivenField struct {
	Field string          `json:"field"`
	Title string          `json:"title"`
	Value json.RawMessage `json:"value,omitempty" doc:"the field's value; absent: the field stays empty"`
	Text  string          `json:"text,omitempty" doc:"the value as people read it"`
}

// VoteResult is the result that a vote or an election passes to the definition that opened it. The numbers count voters
// and ballots, as they were published.
type VoteResult struct {
	Void   bool   `json:"void,omitempty" doc:"whether no vote was held, or it was annulled. The case has then decided nothing, whatever its state"`
	All    int64  `json:"all,omitempty" doc:"the number of voters on the roll"`
	Cast   int64  `json:"cast,omitempty" doc:"the number of ballots that were cast or, in an election, returned"`
	Agreed int64  `json:"agreed,omitempty" doc:"the number of ballots in favour; 0 for an election"`
	Seated int64  `json:"seated,omitempty" doc:"the number of people whom an election has seated; 0 for a vote"`
	Text   string `json:"text,omitempty" doc:"the result in Chinese"`
}
