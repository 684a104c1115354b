package rules

// TurnoutBasis selects which number counts as taking part in the voting (参加投票). The law does not define it. It
// requires more than half of the voters to take part, and elects with the votes of more than half of those who do, so
// one number serves both.
type TurnoutBasis string

// The bases, in the order of the choices of the figure turnout_basis.
const (
	ByReturned TurnoutBasis = "returned"
	ByIssued   TurnoutBasis = "issued"
	BySignedIn TurnoutBasis = "signed_in"
)

// turnoutOf returns the number on the sheet that counts as the turnout: ballots issued, voters signed in or
// ballots returned.
func (b TurnoutBasis) turnoutOf(s CountSheet) int64 {
	switch b {
	case ByIssued:
		return s.Issued
	case BySignedIn:
		return s.SignedIn
	}
	return s.Returned
}

// ElectionRule holds the local options for counting an election.
type ElectionRule struct {
	Basis TurnoutBasis `json:"basis"`
	// OvermarkVoidsAll voids the whole ballot when it names too many people for one office; otherwise it is
	// void for that office.
	OvermarkVoidsAll bool `json:"overmark_voids_all,omitempty"`
	// DualVoidsAll voids a ballot that names somebody for two offices; otherwise both votes count, each for its office.
	DualVoidsAll bool `json:"dual_voids_all,omitempty"`
	// SecondQuorum requires the same turnout of a second ballot as of the first.
	SecondQuorum bool `json:"second_quorum,omitempty"`
	// RetiredKeepPlace leaves a seat open that somebody of Election.Retired would have won; otherwise the next with
	// enough votes takes it.
	RetiredKeepPlace bool `json:"retired_keep_place,omitempty"`
	// MarginHead and MarginMembers are how many candidates more than seats there may be (差额).
	MarginHead    int64 `json:"margin_head"`
	MarginMembers int64 `json:"margin_members"`
	// Least and Most are the minimum and maximum size of a committee (art. 8).
	Least int64 `json:"least"`
	Most  int64 `json:"most"`
}

// maxExtraCandidates returns how many more candidates than seats an office may have.
func (r ElectionRule) maxExtraCandidates(o Office) int64 {
	if o == Chair || o == ViceChair {
		return r.MarginHead
	}
	return r.MarginMembers
}

// NewElectionRule builds the rule from the figures of an election pack, as returned by Pack.Values or stored with a
// case. It refuses a missing figure (CodeFigureUnknown), except retired_votes, which counts as 0, and a choice that
// does not exist (CodeFigureValue).
func NewElectionRule(figures map[string]int64) (ElectionRule, error) {
	f := figureReader{figures: figures}
	r := ElectionRule{
		Basis:            readOption(&f, "turnout_basis", ByReturned, ByIssued, BySignedIn),
		OvermarkVoidsAll: readOption(&f, "overmark_scope", false, true),
		DualVoidsAll:     readOption(&f, "dual_office", false, true),
		SecondQuorum:     readOption(&f, "second_quorum", false, true),
		MarginHead:       f.value("margin_head"),
		MarginMembers:    f.value("margin_members"),
		Least:            f.value("committee_least"),
		Most:             f.value("committee_most"),
	}
	r.RetiredKeepPlace = figures["retired_votes"] == 1 // elections of earlier releases lack it
	return r, f.err
}

// figureReader reads figures by their keys and keeps the first error.
type figureReader struct {
	figures map[string]int64
	err     error
}

// value returns the figure with this key. For a missing figure it returns 0 and sets f.err, unless that is set already.
func (f *figureReader) value(key string) int64 {
	n, ok := f.figures[key]
	if !ok && f.err == nil {
		f.err = newError(CodeFigureUnknown, "规则配置中未找到参数 %.60q", key)
	}
	return n
}

// readOption returns the option whose index is the figure key. A missing or invalid index gives options[0] and sets
// f.err if it is nil.
func readOption[T any](f *figureReader, key string, options ...T) T {
	n := f.value(key)
	if n < 0 || n >= int64(len(options)) {
		if f.err == nil {
			f.err = newError(CodeFigureValue, "参数 %q 不存在第 %d 个选项", key, n)
		}
		n = 0
	}
	return options[n]
}
