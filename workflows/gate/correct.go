package gate

// The gates of corrections.
const (
	ConfirmationHasDeadline ID = "a confirmation has a deadline" // next
)
