package recovery

import (
	"slices"

	"gongzhi/internal/procedure"
)

// eventsMatch reports whether an emitted event equals a recorded one in what happened, apart from what the store has
// added. Wording and exact times are ignored: a later release may word an event differently or say more, and a move's
// time may be off by the duration of an activity.
func eventsMatch(recorded, emitted procedure.Event) bool {
	if recorded.Type != emitted.Type || recorded.Command != emitted.Command ||
		recorded.Actor.User != emitted.Actor.User {
		return false
	}
	recorded, emitted = recorded.WithoutAdditions(), emitted.WithoutAdditions()
	return recorded.Type == procedure.CaseStarted ||
		payloadsMatch(procedure.PayloadOf[any](recorded), procedure.PayloadOf[any](emitted))
}

// ignoredMembers are the members of payloads that hold words, exact times, or what can change without an event.
// The first day that an answer may name ("reached") differs between releases, and no step depends on it.
var ignoredMembers = []string{
	"basis", "title", "segment", "does", "options", "label", "subject", "text", "why", "for", "court", "result", "part",
	"name", "unit_name", "role_name", "user_name", "signed", "series", "missing", "ground", "changes", "body", "stated",
	"brief", "from", "since", "anchor", "pauses", "lane", "calendar_version", "provisional", "festivals", "holds",
	"reached",
}

// requiredMembers are the members that every release has written if they had a value.
var requiredMembers = []string{"due", "to", "recused", "overdue", "deadline"}

// payloadsMatch reports whether two decoded JSON values are equal. It skips ignoredMembers, and the members that only
// emitted has, unless they are in requiredMembers.
func payloadsMatch(recorded, emitted any) bool {
	switch recorded := recorded.(type) {
	case map[string]any:
		emitted, ok := emitted.(map[string]any)
		for key, value := range recorded {
			ok = ok && (slices.Contains(ignoredMembers, key) || payloadsMatch(value, emitted[key]))
		}
		return ok && !slices.ContainsFunc(requiredMembers, func(key string) bool {
			return recorded[key] == nil && emitted[key] != nil
		})
	case []any:
		emitted, _ := emitted.([]any)
		return slices.EqualFunc(recorded, emitted, payloadsMatch)
	}
	return recorded == emitted
}
