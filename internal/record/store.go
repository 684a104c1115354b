package record

import (
	"encoding/json"
	"time"
)

// StartCase is the request to start a case, as the store receives it. The store assigns the case number.
type StartCase struct {
	Command Command // Action start, with a Filing that has no number yet
	Prefix  string  // the prefix of the procedure: ZR in XW-ZR-2026-014
	Form    json.RawMessage
	Title   string
	Files   []string
}

// Verification is the result of verifying a case's hash chain.
type Verification struct {
	Case   string  `json:"case"`
	Events int64   `json:"events"`
	Head   string  `json:"head"` // hash of the last event
	Broken []Break `json:"broken"`
}

// IsIntact reports whether the verification found no break in the case's hash chain.
func (v Verification) IsIntact() bool { return len(v.Broken) == 0 }

// Break is a point at which a record was altered after it was written.
type Break struct {
	Seq int64  `json:"seq"` // 0: the record as a whole
	Why string `json:"why"` // in Chinese
}

// Rebuilt holds the statistics of a rebuild of the projections.
type Rebuilt struct {
	Cases  int64         `json:"cases"`
	Events int64         `json:"events"`
	Took   time.Duration `json:"took"`
}
