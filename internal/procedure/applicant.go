package procedure

// FilesPersonally reports whether a case that a files belongs to the person, and not to their job role (post). That is
// so if the case is confined, which means visible to its participants only. It is also so if a files as Member, a role
// that unrelated posts of a unit share.
func (a Actor) FilesPersonally(confined bool) bool {
	return (confined || a.Role == Member) && a.IsStaff()
}

// ApplicantWord returns the Chinese word for the applicant in the event log, which differs for a person and a unit.
func (f Filing) ApplicantWord() string {
	if f.Initiator.FilesPersonally(f.Confined) {
		return "申请人"
	}
	return Applicant
}
