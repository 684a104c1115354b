package procedure

// Gone tells a running case that what it is about has ceased to exist: its community has been merged, or the member to
// be recalled has left. The server looks for it with Intake.FindGone whenever it compares tasks with today's posts.
type Gone struct {
	// Stage decides whether the case goes on, and has Interrupts set. Its answer Object ends the case. Empty: the
	// case ends at once.
	Stage string `json:"stage,omitempty"`
	// Why is a Chinese clause that names no person: 槐荫社区已经并入石榴社区.
	Why string `json:"why"`
}
