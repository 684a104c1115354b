package residents

// What the external tests of this package need of its internals.

const (
	MaxReports    = maxReports
	MaxWrongCodes = maxWrongCodes
	ResidentPause = residentPause
)
