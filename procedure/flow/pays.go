package flow

import "slices"

// recordsPayment reports whether some answer of the stage says that money has been paid.
func (s *Stage) recordsPayment() bool {
	return s != nil && slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Pays })
}

func (d *Definition) recordsPayment() bool {
	return slices.ContainsFunc(d.Lines(), func(l *Line) bool { return l.Ask.recordsPayment() })
}
