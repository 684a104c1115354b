package store

import (
	"encoding/json"
	"slices"

	"gongzhi/procedure"
)

// isSameEvent reports whether a and b are equal in the parts that come from the workflow, apart from wordingKeys and laterKeys. After an
// upgrade, a workflow may send stored events again in the wording of the new release; the log keeps the original.
func isSameEvent(a, b procedure.Event) bool {
	bare := func(e procedure.Event, data json.RawMessage) string {
		return procedure.Event{
			Case: e.Case, Seq: e.Seq, Type: e.Type, At: e.At, Actor: e.Actor, Command: e.Command, Data: data,
		}.Sum()
	}
	return bare(a, a.Data) == bare(b, b.Data) || bare(a, withoutWording(a.Data)) == bare(b, withoutWording(b.Data))
}

// wordingKeys are the parts of a payload that hold the program's own words, or a user's that the recorder adds.
var wordingKeys = []string{
	"basis", "title", "segment", "does", "options", "label", "subject", "text", "why", "for", "court", "result", "part", "body",
	"stated", "brief", "reason",
}

// laterKeys are the parts of a payload that the first releases did not write. They follow from what those wrote, or from the case alone.
var laterKeys = []string{"lane", "returns", "what", "least", "outside", "seat", "cause", "mandates"}

// withoutWording returns a payload without wordingKeys and laterKeys, at any depth.
func withoutWording(data json.RawMessage) json.RawMessage {
	var v any
	if json.Unmarshal(data, &v) != nil {
		return data
	}
	b, err := json.Marshal(deleteWordingKeys(v))
	if err != nil {
		return data
	}
	return b
}

// deleteWordingKeys deletes wordingKeys and laterKeys from the decoded JSON value v, in place and at any depth, and returns v.
func deleteWordingKeys(v any) any {
	switch v := v.(type) {
	case map[string]any:
		for _, key := range slices.Concat(wordingKeys, laterKeys) {
			delete(v, key)
		}
		for key := range v {
			v[key] = deleteWordingKeys(v[key])
		}
	case []any:
		for i := range v {
			v[i] = deleteWordingKeys(v[i])
		}
	}
	return v
}
