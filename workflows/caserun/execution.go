package caserun

// While a matter is carried out, the units that do the work may report that more is demanded than was
// agreed (反映加码).

// AddUnit notes that a unit carries the matter out from now on.
func (c Execution) AddUnit(unit string) { c.executing = append(c.executing, unit) }

// UnitCodes returns the units that carry the matter out.
func (c Execution) UnitCodes() []string { return c.executing }

// AwaitComplaint waits for such a report and takes it from the queue. It returns false if enough is true or the case
// is over before there is one.
func (c Execution) AwaitComplaint(enough func() bool) bool {
	c.WaitUntil(nil, "等待反映", func() bool { return len(c.complaints) > 0 || enough() })
	if c.IsOver() || len(c.complaints) == 0 {
		return false
	}
	c.complaints = c.complaints[1:]
	return true
}
