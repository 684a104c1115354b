package flow

import (
	"context"
	"encoding/json"

	"gongzhi/internal/procedure"
)

// A resident's complaint may be about the community itself. Such a case is "discreet", which means that it is hidden
// from that community, and the community's staff are barred (recused) from handling it.

// accused is the community that a discreet case may complain of. Its people recuse themselves from every stage above
// it, so that a transfer cannot hand them the complaint.
const accused procedure.PartyKind = "accused"

// Parties returns the parties to a case: the community that a discreet case may complain of, or none.
func (i FormIntake) Parties(_ context.Context, form []byte) ([]procedure.Party, error) {
	class := i.Definition.Classify(form)
	if !class.Discreet || class.Community == "" {
		return nil, nil
	}
	return []procedure.Party{{Kind: accused, Unit: class.Community, Why: "在本件投诉涉及的社区任职"}}, nil
}

// recusedParties returns the parties that must recuse themselves from a stage; none if the definition assigns
// it to a community.
func (d *Definition) recusedParties(seat procedure.Seat) []procedure.PartyKind {
	if len(d.Discreet) == 0 || seat.Role.Level() == procedure.Community {
		return nil
	}
	return []procedure.PartyKind{accused}
}

// Concerned returns the codes of the communities that a form names in Definition.Concerned, or nil if there
// is no such field.
func (i FormIntake) Concerned(raw []byte) []string {
	var form map[string]json.RawMessage
	var one string
	var several []string
	if json.Unmarshal(raw, &form) != nil {
		return nil
	}
	if json.Unmarshal(form[i.Definition.Concerned], &one) == nil && one != "" {
		return []string{one}
	}
	_ = json.Unmarshal(form[i.Definition.Concerned], &several) // no such field: none
	return several
}
