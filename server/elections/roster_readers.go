package elections

import (
	"context"
	"maps"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/papers"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file decides which particulars the roster shows. Those who appoint and keep the cadres get all, and any other
// reader those that he gets on the papers of each election.

// electionRights says what the user may read in one election. The zero value is that of a case that he does not see.
type electionRights struct {
	cards  bool // the private field with the identity numbers
	roll   bool
	births bool // the months of birth on the filing form
}

// rosterReader is the user during one export.
type rosterReader struct {
	service   *Service
	rights    map[string]electionRights // by case
	readRolls map[string]string         // the titles of the cases whose rolls may have filled a private cell
}

func (s *Service) newRosterReader() *rosterReader {
	return &rosterReader{service: s, rights: map[string]electionRights{}, readRolls: map[string]string{}}
}

// findRights returns the rights in an election of a community. number may be empty.
func (r *rosterReader) findRights(ctx context.Context, number, community string) (may electionRights, err error) {
	may, isKnown := r.rights[number]
	if isKnown || number == "" {
		return may, nil
	}

	may, err = r.service.loadElectionRights(ctx, number, community)
	r.rights[number] = may
	return may, err
}

func (s *Service) loadElectionRights(ctx context.Context, number, community string) (may electionRights, err error) {
	if readsWholeRoster(access.From(ctx), community) {
		return electionRights{cards: true, roll: true, births: true}, nil
	}

	kase, hidden, err := s.Cases.HiddenFields(ctx, number)
	if procedure.IsNotFound(err) {
		return may, nil
	}
	if err != nil {
		return may, err
	}

	kind, err := s.loadVersion(ctx, kase)
	if err != nil {
		return may, err
	}
	wasLastClerk, err := s.Cases.WasLastClerk(ctx, kase)
	if err != nil {
		return may, err
	}

	may.cards = wasLastClerk || papers.ReadsParticulars(kind, hidden)
	if kase.Kind == partyKind {
		return may, nil
	}

	f, err := s.addRollRights(ctx, rollAccess{kase: kase, rules: elections.Franchise{Community: community}})
	may.roll = f.may.People
	may.births = may.roll || wasLastClerk || !elections.WithholdsBirths(kind)
	return may, err
}

// readsWholeRoster reports whether the user heads a community's street, or works in the organisation office of that
// street or of its district.
func readsWholeRoster(who *access.Principal, community string) bool {
	units := who.Units()
	return slices.ContainsFunc(who.Usable(), func(post record.Post) bool {
		switch post.Role {
		case procedure.StreetHead, procedure.StreetParty:
			return post.Unit == units.StreetOf(community)
		case procedure.Organisation:
			return units[post.Unit].District == units[community].District
		}
		return false
	})
}

// showResident returns what the filing form shows of a member, and the 户籍 for readers of the roll.
func (r *rosterReader) showResident(
	ctx context.Context, m seatedMember, c *sitting, party *elections.PartyRecord,
) (shown elections.Profile, err error) {
	may, err := r.findRights(ctx, m.source.Number, c.unit)
	if err != nil {
		return shown, err
	}
	var inParty electionRights
	if party != nil {
		if inParty, err = r.findRights(ctx, party.Case, c.unit); err != nil {
			return shown, err
		}
	}

	shown = elections.Profile{Sex: m.Sex, Party: m.Party, Affiliation: m.Affiliation, Education: m.Education}
	if may.roll {
		shown.Hukou = m.Hukou
	}
	if may.births {
		entered := m.Entered
		if !may.cards {
			entered.Card = ""
		}
		readable, _ := papers.DescribeToReader(m.Name, entered, c.roll, party, inParty.cards)
		if readable.Born == m.Born { // without a hidden identity number, a namesake's line of the roll may seem to fit
			shown.Born = m.Born
		}
	}

	if (shown.Hukou != "" && m.Entered.Hukou == "") || (shown.Born != "" && m.Entered.Born == "") {
		r.readRolls[m.source.Number] = m.source.Title
	}
	return shown, nil
}

// showPartyMember returns what the vetting form shows of a member, and the 户籍 for readers of the roll.
func (r *rosterReader) showPartyMember(
	ctx context.Context, member elections.PartyCandidate, party elections.PartyRecord, residents elections.Residents,
) (shown elections.Profile, err error) {
	may, err := r.findRights(ctx, party.Case, party.Community)
	if err != nil || !may.cards {
		return elections.Profile{Party: "member"}, err
	}
	inResidents, err := r.findRights(ctx, residents.Case, party.Community)
	if err != nil {
		return shown, err
	}

	shown = residents.DescribePartyCandidate(member)
	if !inResidents.cards && residents.WithoutCards().DescribePartyCandidate(member).Born != shown.Born {
		shown.Born = ""
	}
	if !inResidents.roll {
		shown.Hukou = ""
	}

	if shown.Hukou != "" || (shown.Born != "" && member.Card == "") {
		r.readRolls[residents.Case] = residents.Title
	}
	return shown, nil
}

// recordExport writes the export of a unit's roster to the audit log, and the reading of each roll that it has used.
func (r *rosterReader) recordExport(ctx context.Context, unit record.Unit) error {
	log := r.service.Readings
	for _, number := range slices.Sorted(maps.Keys(r.readRolls)) {
		kase := record.Case{Number: number, Title: r.readRolls[number]}
		if err := log.RecordPrinting(ctx, kase, rosterTitle, ""); err != nil {
			return err
		}
	}

	entry := record.AuditEntry{What: "导出" + rosterTitle, Thing: unit.Code, Name: unit.Name}
	record.NoteExport(ctx, entry, slices.Sorted(maps.Keys(r.rights)))
	return nil
}
