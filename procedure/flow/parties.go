package flow

import (
	"context"
	"encoding/json"

	"gongzhi/procedure"
)

// accused is the community that a discreet case may complain of. Its people recuse themselves from every stage above it, so that a
// transfer cannot hand them the complaint.
const accused procedure.PartyKind = "accused"

// Parties is part of procedure.Intake.
func (i intake) Parties(_ context.Context, form []byte) ([]procedure.Party, error) {
	community, discreet := i.Definition.community(form)
	if !discreet {
		return nil, nil
	}
	return []procedure.Party{{Kind: accused, Unit: community, Why: "在本件投诉涉及的社区任职"}}, nil
}

// excludes are the parties that recuse themselves from a stage. A stage that the definition gives to a community stays its own.
func (d *Definition) excludes(seat procedure.Seat) []procedure.PartyKind {
	if len(d.Discreet) == 0 || seat.Role.Level() == procedure.Community {
		return nil
	}
	return []procedure.PartyKind{accused}
}

// Concerned returns the communities that a form names as those concerned; none if that is the unit which files.
func (i intake) Concerned(raw []byte) []string {
	var form map[string]json.RawMessage
	var one string
	var several []string
	if json.Unmarshal(raw, &form) != nil {
		return nil
	}
	if json.Unmarshal(form[i.Definition.Concerned], &one) == nil {
		return []string{one}
	}
	_ = json.Unmarshal(form[i.Definition.Concerned], &several) // no such field: none
	return several
}
