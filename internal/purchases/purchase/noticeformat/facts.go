package noticeformat

// NoticeFacts are the values in a public notice that later steps depend on. They are stored with the notice, so that
// no code has to parse its wording.
type NoticeFacts struct {
	// Scoring reports that an invitation or a correction publishes the scoring rules.
	Scoring bool         `json:"scoring,omitempty"`
	Winner  *NamedWinner `json:"winner,omitempty"` // set for a result notice
	// Files reports that a result or a contract makes attachments of its answer public.
	Files bool `json:"files,omitempty"`
	// Refund reports that a cancellation promises to return deposits.
	Refund bool `json:"refund,omitempty"`
	// Part and Verdicts are set for the notice of an acceptance. Part numbers the part of the service from 1, or is 0
	// if there is only one. Verdicts has the results in one line.
	Part     int    `json:"part,omitempty"`
	Verdicts string `json:"verdicts,omitempty"`
	// Corrected are the results that the correction of an acceptance publishes.
	Corrected []CorrectedResult `json:"corrected,omitempty"`
}

// NamedWinner is the offer that a result names.
type NamedWinner struct {
	Name     string `json:"name"` // the name of the firm, or of a consortium's lead firm
	Code     string `json:"code,omitempty"`
	Supplier string `json:"supplier"` // the supplier's name in the contract
	Price    int64  `json:"price"`    // fen
}

// CorrectedResult is the result of a milestone after a correction.
type CorrectedResult struct {
	Milestone string `json:"milestone"`
	Result    string `json:"result"` // the result, in Chinese
}
