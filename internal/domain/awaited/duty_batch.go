package awaited

// DutyBatch is the part of all duties that one sweep has read.
type DutyBatch struct {
	// ByDistrict has the duties by the district for which they were read. A duty may appear under several. An
	// installation with one district has only the key "".
	ByDistrict map[string][]Duty
	// Skipped are the districts that were left, wholly or in part, to later sweeps.
	Skipped []string
}
