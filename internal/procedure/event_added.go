package procedure

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// addedMembers lists, by event type, the JSON members that the store adds to the payload. They hold text that people
// have written, which does not pass through the workflow. Stored events keep them, so none may be removed.
var addedMembers = map[EventType][]string{
	CaseStarted:        {"title"},
	TaskAnswered:       {"amends.title", "happened.reason"},
	CorrectionProposed: {"happened.reason"},
	CaseCorrected:      {"amends.title"},
}

// AddToPayload sets a member of e's payload. It is the store's only way to change a payload, and refuses an undeclared
// member.
func (e *Event) AddToPayload(member, text string) error {
	if !slices.Contains(addedMembers[e.Type], member) {
		return fmt.Errorf("the member %s of %s is not declared in addedMembers", member, e.Type)
	}
	e.Data = withMember(e.Data, member, text)
	return nil
}

// WithoutAdditions returns the part of e that comes from the workflow. Whoever compares a stored event with an emitted
// one uses it. A backdated answer that awaits confirmation also loses its list of fields, because that is the list of
// its stage, to which a later release may add.
func (e Event) WithoutAdditions() Event {
	for _, member := range addedMembers[e.Type] {
		e.Data = withMember(e.Data, member, "")
	}

	var proposal Proposal
	if e.Type == CorrectionProposed && json.Unmarshal(e.Data, &proposal) == nil && proposal.Task != "" {
		e.Data = withMember(e.Data, "fields", "")
	}
	return Event{Case: e.Case, Seq: e.Seq, Type: e.Type, At: e.At, Actor: e.Actor, Command: e.Command, Data: e.Data}
}

// withMember returns a JSON object with text at a dotted path. It changes nothing if no object holds that place.
func withMember(object json.RawMessage, path, text string) json.RawMessage {
	var members map[string]json.RawMessage
	if json.Unmarshal(object, &members) != nil || members == nil {
		return object
	}
	if name, rest, isNested := strings.Cut(path, "."); !isNested {
		members[name], _ = json.Marshal(text) // a string can always be encoded
	} else if members[name] != nil {
		members[name] = withMember(members[name], rest, text)
	}
	object, _ = json.Marshal(members) // the members have just been decoded
	return object
}
