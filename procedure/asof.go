package procedure

import "context"

// AsOf names a version of a case's form: the command that brought it. The events of a command are recorded by its sender after the
// reply, so an activity that the command causes would find the previous form on record. The command itself is stored before it is sent.
//
// The request of an activity that reads a form has an AsOf, and the activity reads within AsOf.Context.
type AsOf struct {
	Case    string `json:"case,omitempty"`
	Command string `json:"command,omitempty"` // empty: the form on record
}

type asOfKey struct{}

// Context makes every read of the case's form return this version.
func (a AsOf) Context(ctx context.Context) context.Context {
	if a.Command == "" {
		return ctx
	}
	return context.WithValue(ctx, asOfKey{}, a)
}

// FormCommand is the command whose form is to be read for a case; empty: the form on record.
func FormCommand(ctx context.Context, number string) string {
	if a, ok := ctx.Value(asOfKey{}).(AsOf); ok && a.Case == number {
		return a.Command
	}
	return ""
}
