package purchase

// NoticeFacts are what a notice states that later steps depend on. They are recorded with it, so that nothing
// depends on its wording.
type NoticeFacts struct {
	// Scoring reports that an invitation or a correction publishes the scoring rules.
	Scoring bool         `json:"scoring,omitempty"`
	Winner  *NamedWinner `json:"winner,omitempty"` // set for a result notice
	// Files reports that a result or a contract makes attachments of its answer public.
	Files bool `json:"files,omitempty"`
	// Refund reports that a cancellation promises to return deposits.
	Refund bool `json:"refund,omitempty"`
	// Of an acceptance: the part of the service, from 1 (0: there is only one), and the verdicts in one line.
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
	Result    string `json:"result"` // in Chinese
}
