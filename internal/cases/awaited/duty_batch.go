package awaited

// DutyBatch holds the duties (work that no task asks for) that one periodic check, called a sweep, has read. A sweep
// may read only some of the districts.
type DutyBatch struct {
	// ByDistrict has the duties by the district for which they were read. A duty may appear under several. An
	// installation with one district has only the key "".
	ByDistrict map[string][]Duty
	// Skipped are the districts that were left, wholly or in part, to later sweeps.
	Skipped []string
}
