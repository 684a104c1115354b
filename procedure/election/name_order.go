package election

import "gongzhi/internal/identity/strokes"

// ordered returns the candidates for an office in the order of notices and ballots (四川 arts. 21, 22).
func (f Form) ordered(names []string) []string { return f.byVotes(strokes.Sorted(names)) }
