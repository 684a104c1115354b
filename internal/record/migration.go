package record

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Migration is an administrator's order to move the running cases of a district-defined procedure to another version
// of it. The store keeps the latest order for each procedure, and the audit log has all.
type Migration struct {
	ID        string          `json:"id"`
	Kind      procedure.Kind  `json:"kind"`
	Revision  int64           `json:"revision"` // optimistic locking; it continues from one order to the next
	State     MigrationState  `json:"state"`
	Version   int             `json:"version"`
	Reason    string          `json:"reason"`
	By        procedure.Actor `json:"by"`
	At        time.Time       `json:"at"`
	Confirmed string          `json:"confirmed,omitempty"` // the second person, by name
	Declined  string          `json:"declined,omitempty"`  // why
	Cases     []MigrationCase `json:"cases"`
	// NewReaders is set if the cases may move although further posts come to read their private fields.
	NewReaders bool `json:"new_readers,omitempty"`

	// These fields are set in an order that applies the new rate (standard) of a benefit.
	From      calendar.Date      `json:"from,omitzero"`
	Figures   []string           `json:"figures,omitempty"` // what changes, in words
	Approvals []StandardApproval `json:"approvals,omitempty"`
	Retries   bool               `json:"retries,omitempty"` // some case IsDeferred
	// Arrears are the back payments that are still owed. They pass from one order to the next until they are settled.
	Arrears Arrears `json:"arrears,omitempty"`
	// EndedArrears are all that were ever listed for cases that had ended, whose records cannot keep them.
	EndedArrears Arrears `json:"ended_arrears,omitempty"`
}

// MigrationState is the state of a Migration.
type MigrationState string

// The states of a Migration.
const (
	MigrationProposed MigrationState = "proposed"
	MigrationDeclined MigrationState = "declined"
	MigrationRunning  MigrationState = "running"
	MigrationWaiting  MigrationState = "waiting" // never stored: a running order none of whose cases IsReady
	MigrationFinished MigrationState = "finished"
)

// MigrationCase is a case of an order, with its result once there is one.
type MigrationCase struct {
	Case    string `json:"case"`
	Moved   bool   `json:"moved,omitempty"`
	Refusal string `json:"refusal,omitempty" doc:"the reason why the case has not moved"`
	TriedAt int64  `json:"tried_at,omitempty" doc:"the case's last event when it refused a confirmed standard: it is tried again after the next one"`
	Busy    bool   `json:"busy,omitempty" doc:"whether the obstacle that keeps the case from that standard will pass"`
	Ended   bool   `json:"ended,omitempty" doc:"whether the case has ended, and only its arrears were listed"`
}

// Pending reports whether the case has no result yet.
func (c MigrationCase) Pending() bool { return !c.Moved && c.Refusal == "" }
