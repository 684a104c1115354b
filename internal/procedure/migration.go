package procedure

import "encoding/json"

// Migrating is the argument of ActMigrate, which moves a running case to a newer version of its definition. It carries
// the text of that version, so that replay needs no database.
type Migrating struct {
	From       int             `json:"from"`
	To         int             `json:"to"`
	Definition string          `json:"definition"` // the digest of Text
	Text       json.RawMessage `json:"text"`
	Form       json.RawMessage `json:"form"`                // a flow.Refit
	Base       int64           `json:"base,omitempty"`      // the last event on record when the form was read
	Confirmed  string          `json:"confirmed,omitempty"` // the name of the second person, who confirmed it

	BeginsPeriodAmounts bool `json:"begins_period_amounts,omitempty"` // see Migrated

	// If the version has new benefit rates (a Standard), the stored command has the new form. Entries and Letter pass
	// the new amounts on to the registers and the recipient.
	Standard *Standard     `json:"standard,omitempty"`
	Entries  []Registered  `json:"entries,omitempty"`
	Letter   *IssuedLetter `json:"letter,omitempty"`
}

// Migrated is the payload of CaseMigrated.
type Migrated struct {
	From       int           `json:"from"`
	To         int           `json:"to"`
	Definition string        `json:"definition"`
	Confirmed  string        `json:"confirmed,omitempty"`
	Notes      []string      `json:"notes,omitempty"` // what changes for the case
	Tasks      []RenewedTask `json:"tasks,omitempty"`
	Standard   *Standard     `json:"standard,omitempty"`

	// BeginsPeriodAmounts says that Payout.IsByPeriod did not hold for the payments before it.
	BeginsPeriodAmounts bool `json:"begins_period_amounts,omitempty"`
}

// RenewedTask is a task that stays open, as the new version words it.
type RenewedTask struct {
	Task    string   `json:"task"`
	Title   string   `json:"title"`
	Does    string   `json:"does"`
	Segment string   `json:"segment"`
	Options []Option `json:"options,omitempty"` // empty for an added signer's task, whose options do not change
	Returns []string `json:"returns"`
}

// CaseVersion returns the version of a definition that a case has after these events; filed is the one it started with.
func CaseVersion(filed int, events ...Event) int {
	for _, e := range events {
		var p Migrated
		if e.Type == CaseMigrated && json.Unmarshal(e.Data, &p) == nil {
			filed = p.To
		}
	}
	return filed
}
