package flow

// Flaw is an error that blocks a definition's publication, or a warning that does not, with its location: a line, a
// field, a clock, or none.
type Flaw struct {
	Code    string `json:"code"`
	Message string `json:"message"` // the text for a clerk
	Line    string `json:"line,omitempty"`
	Field   string `json:"field,omitempty"`
	Clock   string `json:"clock,omitempty"`
}
