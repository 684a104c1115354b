package residents

// What the external tests of this package need of its internals.

const (
	MostReports    = mostReports
	MostWrongCodes = mostWrongCodes
	ResidentPause  = residentPause
)
