package procedure

// Amendment says when a stage that changes an established fact can be opened, and by whom. The stage's Writes are the facts it changes.
type Amendment struct {
	// During names the stages and the waits (Waiting.What) of which one must be open.
	During []string
	// Closed is the refusal at any other time. It names what to do instead.
	Closed string
	// Figure names the figure of the rule pack whose value picks the decider among Deciders. Without one the stage's Seat decides.
	Figure   string
	Deciders map[int64]Seat
}
