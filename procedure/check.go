package procedure

// Weight says how much a finding weighs.
type Weight string

// The weights.
const (
	Block Weight = "block" // the application cannot be sent
	Warn  Weight = "warn"  // it can, and those who decide will see it
	Fine  Weight = "ok"
)

// Finding is one thing that the running check of a form found.
type Finding struct {
	Level    Weight `json:"level" enum:"block,warn,ok"`
	Code     string `json:"code"`
	Field    string `json:"field,omitempty" doc:"path in the form, such as start"`
	Message  string `json:"message"` // 中文
	Stops    bool   `json:"stops,omitempty" doc:"the matter itself is refused: nothing that one fills in mends it"`
	Earliest string `json:"earliest,omitempty" doc:"the first civil day that its field may have"`
}
