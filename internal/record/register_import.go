package record

import (
	"encoding/json"
	"time"

	"gongzhi/internal/procedure"
)

// RegisterImport is one file that was imported into a register.
type RegisterImport struct {
	ID          string         `json:"id"`
	Register    string         `json:"register"`
	Kind        procedure.Kind `json:"kind" doc:"the procedure whose columns, key and readers it has"`
	Unit        string         `json:"unit" doc:"the unit of the post that made the import"`
	File        string         `json:"file"`
	Rows        int            `json:"rows"`
	By          string         `json:"by"`
	At          time.Time      `json:"at"`
	WithdrawnBy string         `json:"withdrawn_by,omitempty"`
	WithdrawnAt *time.Time     `json:"withdrawn_at,omitempty"`
}

// ImportedRow is what one row of a file writes into a register.
type ImportedRow struct {
	Unit   string
	State  string                     // empty: as it was
	Values map[string]json.RawMessage // by field, as a form has them; never a private one
	Number string                     // the document number by which rows are merged; only its digest is stored
}

// RowIdentifier returns the ID of the row into which an imported one is merged, or "" if it has no key.
type RowIdentifier func(ImportedRow) string
