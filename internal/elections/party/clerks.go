package party

import "gongzhi/internal/procedure"

// The street names a clerk (经办人) of the community, who enters what the Party organisation has decided. A programme
// names her for both of a community's elections. If the case has none yet, the street does so in its reply.

// declareClerks lets clerks do the secretary's stages. The secretary may stand and still does them, but a clerk may
// not.
func declareClerks(stages []procedure.Stage) procedure.Clerking {
	clerks := procedure.CommunityClerking(stages, partyOffice.Role, street.Role)
	clerks.Excludes = []procedure.PartyKind{Candidate}
	clerks.NamedAt = Reply.Name
	return clerks
}

// lockClerks locks the clerks in the reply of a version that has none. The server locks them once a case has had one.
func (f Form) lockClerks() []string {
	if !f.Has(NoClerk) {
		return nil
	}
	return []string{procedure.ClerksField}
}

// checkReply checks the departments, and warns of clerks in a version that has none.
func (ch *checker) checkReply() {
	ch.checkDepartments()
	if len(ch.form.Clerks) > 0 && ch.form.Has(NoClerk) {
		ch.Warn("party.clerks", procedure.ClerksField, "本件不设经办人，此处填写的人员不会生效")
	}
}
