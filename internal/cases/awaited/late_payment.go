package awaited

// BecamePayableLate reports whether the duty is a contract's payment that could not be made until after its day.
func (d Duty) BecamePayableLate() bool {
	return d.Contract != "" && d.Payment != nil && d.HasDeadline && d.IsLate(d.Since)
}
