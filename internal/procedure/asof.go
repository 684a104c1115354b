package procedure

import "context"

// AsOf identifies a version of a case's form by the command (the user's request) that submitted it. The events of a
// command are stored only after the workflow has replied, so an activity that the command triggers would otherwise read
// the previous form. The command itself is stored before it is sent.
//
// The request of an activity that reads a form has an AsOf, and the activity reads within AsOf.Context.
type AsOf struct {
	Case    string `json:"case,omitempty"`
	Command string `json:"command,omitempty"` // empty: the form on record
}

type asOfKey struct{}

// Context returns a context in which every read of the case's form returns this version.
func (a AsOf) Context(ctx context.Context) context.Context {
	if a.Command == "" {
		return ctx
	}
	return context.WithValue(ctx, asOfKey{}, a)
}

// FormCommand returns the id of the command whose form AsOf.Context has selected for a case, or "" to read
// the recorded form.
func FormCommand(ctx context.Context, number string) string {
	if a, ok := ctx.Value(asOfKey{}).(AsOf); ok && a.Case == number {
		return a.Command
	}
	return ""
}
