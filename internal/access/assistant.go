package access

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// RolesWithAssistants returns the roles for which an assistant of the same unit may draft applications and answers
// (代拟), which the role's holder then signs. It omits the roles that check the unit's work or belong to a separate
// body.
func RolesWithAssistants() []procedure.Role {
	independent := append(procedure.SeparatedRoles(), procedure.Supervision, procedure.Witness,
		procedure.OwnersCommittee, procedure.ElectionCommittee, procedure.StreetCounsel, procedure.PurchaseReview)
	return slices.DeleteFunc(procedure.Roles(), func(r procedure.Role) bool { return slices.Contains(independent, r) })
}

// AsSigners returns one principal for each role for which p may draft, in each unit where p is an assistant. These
// principals see no more cases than p. They only serve to validate drafts, and must never send a command.
func (p *Principal) AsSigners() []*Principal {
	var signers []*Principal
	for _, a := range p.usable {
		if a.post.Role != procedure.Assistant {
			continue
		}
		for _, role := range RolesWithAssistants() {
			signers = append(signers, p.asSigner(a, role))
		}
	}
	return signers
}

// asSigner returns the principal with a as its only post, changed to a role.
func (p *Principal) asSigner(a assignment, role procedure.Role) *Principal {
	a.post.Role = role
	a.post.RoleName = role.Title()
	a.post.Custom = ""
	signer := p.withPosts([]assignment{a})
	signer.Represents = nil
	return signer
}

// ReadsOnly reports whether all usable posts have read-only roles, and the principal is nobody's deputy.
func (p *Principal) ReadsOnly() bool {
	writes := slices.ContainsFunc(p.Usable(), func(post record.Post) bool { return !post.Role.IsReadOnly() })
	return !writes && len(p.Represents) == 0
}
