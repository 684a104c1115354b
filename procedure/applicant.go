package procedure

// FilesPersonally reports whether a case that a files is his own, and not that of his post. That is so in a confined
// case, and in one filed as Member, a role that unrelated posts of a unit share.
func (a Actor) FilesPersonally(confined bool) bool {
	return (confined || a.Role == Member) && a.IsStaff()
}

// ApplicantWord returns what the record calls the applicant: a person or a unit.
func (f Filing) ApplicantWord() string {
	if f.Initiator.FilesPersonally(f.Confined) {
		return "申请人"
	}
	return Applicant
}
