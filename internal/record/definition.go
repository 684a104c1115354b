package record

import (
	"time"

	"gongzhi/procedure"
)

// Definition is a procedure that a district writes as data (事项定义), with what is being done to it.
type Definition struct {
	Kind     procedure.Kind
	District string
	Revision int64  // grows with every change: one that stands on an older one is refused
	Draft    []byte // what is not published yet; nil: nothing
	Version  int    // the one in force; 0: none
	Retired  bool
	// Who wants the draft published, while it waits for a second person (复核), and why that one has sent it back.
	Proposer, ProposerName string
	Declined               string
}

// DefinitionVersion is a text that was published. It never changes.
type DefinitionVersion struct {
	Version   int       `json:"version"`
	By        string    `json:"by"`
	Confirmed string    `json:"confirmed,omitempty" doc:"by whom"`
	At        time.Time `json:"at"`
	Running   int       `json:"running" doc:"cases that go on under it"`
	Text      []byte    `json:"-"`
}

// StaleDefinition refuses a change that somebody else has come before.
func StaleDefinition() error {
	return procedure.Errorf(procedure.Conflict, "definition.stale", "这个事项刚刚在别处改过，请刷新以后再看。")
}
