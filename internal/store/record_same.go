package store

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
)

// isSameEvent reports whether a and b are equal in the parts that come from the workflow, apart from wordingKeys
// and laterKeys. After an upgrade, a workflow may send stored events again in the wording of the new release; the
// log keeps the original.
func isSameEvent(a, b procedure.Event) bool {
	return withoutWording(a.WithoutAdditions()).Sum() == withoutWording(b.WithoutAdditions()).Sum()
}

// wordingKeys are the parts of a payload that hold the program's own words.
var wordingKeys = []string{
	"basis", "title", "segment", "does", "options", "label", "subject", "text", "why", "for", "court", "result", "part",
	"body", "stated", "brief", "frequency",
}

// laterKeys are the parts of a payload that the first releases did not write. They follow from what those wrote, or
// from the case alone.
var laterKeys = []string{
	"lane", "returns", "what", "least", "outside", "seat", "cause", "mandates", "ordinal", "covers", "reached",
	procedure.LetterCaseTitle,
}

// withoutWording returns what identifies an event, and its payload without wordingKeys and laterKeys at any depth.
func withoutWording(e procedure.Event) procedure.Event {
	var v any
	_ = json.Unmarshal(e.Data, &v) // Append takes only valid JSON
	bare := procedure.NewEvent(e.Type, e.At, e.Actor, e.Command, deleteWordingKeys(v))
	bare.Case, bare.Seq = e.Case, e.Seq
	return bare
}

// deleteWordingKeys deletes wordingKeys and laterKeys from the decoded JSON value v, in place and at any
// depth, and returns v.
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
