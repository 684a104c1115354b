package election

import "gongzhi/internal/identity/strokes"

// ordered returns the candidates for an office in the order of notices and ballots (四川 art. 21).
func (f Form) ordered(names []string) []string { return strokes.Sorted(names) }
