package record

import (
	"encoding/json"
	"time"

	"gongzhi/internal/procedure"
)

// Filing is the current version of a case's application. The form stays in the database; the workflow has only the
// case number.
type Filing struct {
	Case        string          `json:"case"`
	Form        json.RawMessage `json:"form"`
	FormHash    string          `json:"form_hash"`
	Attachments []string        `json:"attachments"`
	At          time.Time       `json:"at"`
	Versions    []FormVersion   `json:"versions,omitempty"` // where it was corrected: all, from the first
	// PrivateErased says that the private fields are missing because their retention period is over. Only
	// CaseFiling sets it.
	PrivateErased bool `json:"-"`
	// Command is the id of the command that filed it.
	Command string `json:"-"`
}

// FormVersion is one version of an application. The first is the form as filed, and the others are later changes,
// such as a supplement that a reviewer asked for (补正).
type FormVersion struct {
	Version  int             `json:"version" doc:"the number of the version; 1 is the form as filed"`
	Form     json.RawMessage `json:"form" doc:"the values of the application in this version"`
	FormHash string          `json:"form_hash" doc:"the SHA-256 digest of this version; it may be empty if parts of the form are withheld from the session"`
	At       time.Time       `json:"at" doc:"the time at which the version was recorded"`
	By       string          `json:"by,omitempty" doc:"the person who corrected the form"`
	Seq      int64           `json:"seq,omitempty" doc:"the sequence number of the event that carries the version"`
	// Correction means that the version came from the correction of a mistake (更正), and not from the answer to a
	// task.
	Correction bool `json:"correction,omitempty" doc:"whether a correction brought the version, and not an answer"`
	// Stage and Command are those of the answer that brought it.
	Stage   string `json:"-"`
	Command string `json:"-"`
}

// DraftClaimPrefix begins the subject of the claim under which a draft is filed.
const DraftClaimPrefix = "draft/"

// Draft is a form somebody has not sent yet, or the opinion of a task not yet decided.
type Draft struct {
	ID      string          `json:"id"`
	User    string          `json:"user"`
	Unit    string          `json:"unit"`
	Kind    procedure.Kind  `json:"kind"`
	Title   string          `json:"title"`
	Form    json.RawMessage `json:"form"`
	Files   []string        `json:"files"`
	Saved   time.Time       `json:"saved"`
	Version int64           `json:"version"` // grows with each save; a stale save is refused
}
