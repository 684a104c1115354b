package procedure

// Gone tells a running case that what it is about has ceased to exist. For example, its community has been merged, or
// the committee member whom it would remove has already left. The server checks for this with Intake.FindGone whenever
// it compares open tasks with current appointments.
type Gone struct {
	// Stage decides whether the case goes on, and has Interrupts set. Its answer Object ends the case. Empty: the
	// case ends at once.
	Stage string `json:"stage,omitempty"`
	// Why is a Chinese clause that names no person: 槐荫社区已经并入石榴社区.
	Why string `json:"why"`
}
