package projection

// Codes with which a fold refuses an event. They are stable: the API hands them on.
const (
	CodeEvent     = "record.invalid"
	CodeReference = "record.reference"
	CodeVersion   = "list.version"
)
