package polling

import "gongzhi/procedure"

// The ways in which the poll of version 1 differs from today's.
const (
	// CodeIsEnough means that a voting code alone reads and changes the ballot.
	CodeIsEnough procedure.Difference = "code is enough"
	// FreezesUnlessWrong means that an upheld objection keeps a roll from being frozen only if it names a line and
	// the roll is still the first import. That no new version followed the objection is otherwise a warning.
	FreezesUnlessWrong procedure.Difference = "freezes unless wrong"
)

// Versions are the earlier versions of a vote's steps, as far as the polls feature must handle them.
var Versions = procedure.Versions{{CodeIsEnough, FreezesUnlessWrong}}
