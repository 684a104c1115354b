package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/procedure"
)

// Some readers of a case must not learn who has caused an event. The readers of a purchase outside the buyer must not learn which
// supplier is interested in it, and the applicant for an admission must not learn which community has complained (反映加码).

// hiddenAuthor returns what the session may not know about an event of the case, in words, or "".
func (m Loaded) hiddenAuthor(e procedure.Event) string {
	switch {
	case openedBySupplier(e) && !m.mayKnowSuppliers():
		return "来函的供应商"
	case e.Type == procedure.CaseComplained && !m.mayKnowComplainers():
		return "反映加码的社区"
	}
	return ""
}

// mayKnowSuppliers reports whether the user is an auditor or supervisor, or works in the unit that filed the purchase.
func (m Loaded) mayKnowSuppliers() bool {
	return m.who.Has(examinerRoles...) || m.who.Tenure().WorksIn(m.Case.Unit)
}

// mayKnowComplainers reports whether the user examines complaints, or works outside the unit that they are about.
func (m Loaded) mayKnowComplainers() bool {
	return m.who.Has(examinerRoles...) || m.who.Has(procedure.AdmissionOffice) || !m.who.Tenure().WorksIn(m.Case.Unit)
}

// findHiddenAuthor returns hiddenAuthor of the first event of the case that has one, or "". If the case may have one, it searches
// the whole event log, because the hashes of all later events cover that name.
func (s *Service) findHiddenAuthor(ctx context.Context, m Loaded) (string, error) {
	mayHave := m.proc.Bears != nil && !m.mayKnowComplainers()
	if !mayHave && !m.mayKnowSuppliers() {
		family, err := s.Reader.Family(ctx, m.who.Scope, m.Case.Number)
		if err != nil {
			return "", err
		}
		mayHave = family != nil
	}
	if !mayHave {
		return "", nil
	}
	events, err := s.Reader.Events(ctx, m.Case.Number, 0, 0)
	if i := slices.IndexFunc(events, func(e procedure.Event) bool { return m.hiddenAuthor(e) != "" }); i >= 0 {
		return m.hiddenAuthor(events[i]), err
	}
	return "", err
}

// openedBySupplier reports whether e records that a supplier opened a child case, such as an inquiry or a challenge.
func openedBySupplier(e procedure.Event) bool {
	return e.Type == procedure.ChildOpened && e.Actor.Role == procedure.Supplier
}

// eventWithoutAuthor returns an event without what names a supplier or a complainer, and without the hashes that could confirm a
// guess of it. The words and files of a complaint would give its author away too.
func eventWithoutAuthor(e procedure.Event) procedure.Event {
	e.Hash, e.Prev = "", ""
	switch {
	case openedBySupplier(e):
		e.Actor = procedure.Actor{User: "@supplier", Name: procedure.Supplier.Title(), Unit: e.Actor.Unit, Role: procedure.Supplier}
	case e.Type == procedure.CaseComplained:
		e.Actor = procedure.Actor{User: "@community", Name: "有社区"}
		e.Data, e.Note, e.Files = json.RawMessage(`{"unit":""}`), "", nil
	}
	return e
}
