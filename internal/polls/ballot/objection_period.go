package ballot

// TakesResultObjections reports whether an objection to the result can be registered now: from the freezing of the
// roll until the result is final or void.
func (p Poll) TakesResultObjections() bool {
	isRollOpen := !p.Frozen && p.State == Preparing
	return !isRollOpen && p.State != Final && p.State != Void
}
