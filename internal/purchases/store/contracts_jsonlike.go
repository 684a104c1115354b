package store

// This file names the patterns with which LIKE searches contracts.summary, the JSON of a contracts.Summary. They follow
// the rules of package jsonlike: a constant is an SQL literal, and must stay as in the partial index that it names.

const (
	// summaryUnfinished stands for contracts.Summary.Finished being false. The index is contracts_unfinished.
	summaryUnfinished = `'%"finished":false%'`
	// summaryVoid stands for contracts.Summary.Void. The index is contracts_unfinished.
	summaryVoid = `'%"void":true%'`
	// summaryWithLateness stands for contracts.Summary.WasLate being present, whether true or false. Earlier releases
	// did not write it. The index is contracts_without_lateness.
	summaryWithLateness = `'%"was_late":%'`
)

// summaryOfCase returns the argument for "LIKE ?" that stands for contracts.Summary.Case being number.
func summaryOfCase(number string) string { return `%"case":"` + number + `"%` }
