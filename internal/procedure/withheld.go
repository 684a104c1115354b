package procedure

import "slices"

// Withheld lists data that a case stores in plain text but shows only to some readers. Unlike a private field, it is
// not a form field of its own. It therefore applies to every version of the procedure, and to the cases of earlier
// releases.
type Withheld struct {
	Names    []RollNames
	Opinions []PrivateOpinion
}

// RollNames is a column of a table in the form that names people on the list of voters (the roll), or says what the
// roll says of one, such as the month of birth. Only those who may read the roll may read it.
type RollNames struct {
	Table  string // its rows are told apart by their columns "name" and "no"
	Column string
	// Count is the column in which other readers find how many they are. It is empty if Column holds a single text.
	Count string
	// Codes are those of the findings that may quote a stored name.
	Codes []string
	// IsChoice says that Column holds the code of a choice, which an archive redacts in its place and not as a word.
	IsChoice bool
}

// Path returns the column's dotted path in the form.
func (n RollNames) Path() string { return n.Table + "." + n.Column }

// PrivateOpinion says that the opinion and the files of an answer concern a person's record or health. They are read by
// the posts of its own stage and of Readers, by the applicant, and by auditors and supervisors.
type PrivateOpinion struct {
	Stage   string // empty: the files of the filing
	Answer  Answer // NoAnswer: every answer
	Readers []string
}

// HasOpinion reports whether the opinion of an answer at a stage is withheld.
func (w Withheld) HasOpinion(stage string, answer Answer) bool {
	return slices.ContainsFunc(w.Opinions, func(o PrivateOpinion) bool {
		return o.Stage == stage && (o.Answer == NoAnswer || o.Answer == answer)
	})
}

// IsEmpty reports whether nothing is withheld.
func (w Withheld) IsEmpty() bool { return len(w.Names) == 0 && len(w.Opinions) == 0 }
