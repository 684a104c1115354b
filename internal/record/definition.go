package record

import (
	"time"

	"gongzhi/internal/procedure"
)

// Definition is a procedure that a district defines as data (事项定义), with its draft and review state.
type Definition struct {
	Kind     procedure.Kind
	District string
	Revision int64  // grows with every change: a change to an older revision is refused
	Draft    []byte // what is not published yet; nil: nothing
	Version  int    // the one in force; 0: none
	Retired  bool
	// Proposer and ProposerName identify who asked to publish the draft, while it awaits review (复核).
	// Declined is the reviewer's reason for sending it back.
	Proposer, ProposerName string
	Declined               string
}

// ProposedDefinition is a draft that waits for its review.
type ProposedDefinition struct {
	Kind     procedure.Kind
	Name     string
	District string
	Revision int64
	Proposer string
	At       time.Time
}

// DefinitionVersion is a published, immutable version of a definition.
type DefinitionVersion struct {
	Version   int       `json:"version"`
	By        string    `json:"by"`
	Confirmed string    `json:"confirmed,omitempty" doc:"the person who confirmed the version"`
	At        time.Time `json:"at"`
	Running   int       `json:"running" doc:"the number of cases that go on under the version"`
	Text      []byte    `json:"-"`
}

// StaleDefinition returns the error for a change based on an outdated revision.
func StaleDefinition() error {
	return procedure.Errorf(procedure.Conflict, "definition.stale", "该事项已在其他页面修改，请刷新后查看。")
}
