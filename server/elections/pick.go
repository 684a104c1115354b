package elections

import (
	"context"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

var errRollPersons = procedure.Errorf(procedure.Forbidden, "electorate.persons",
	"选民名单涉及个人信息，仅选举组织人员、监票人和审计人员可查看。")

// RollSearch is a search of the voters' roll for several people at once.
type RollSearch struct {
	Terms []string `json:"terms" minItems:"1" maxItems:"500" doc:"the search terms, each a number, a name, a group or a home"`
}

// searchRoll looks up several terms on a roll for a user who may see its voters, and logs that the roll was read.
func (s *Service) searchRoll(
	ctx context.Context, in *rest.CaseBody[RollSearch],
) (*rest.Reply[[]electorate.Found], error) {
	f, err := s.loadRollAccess(ctx, in.Number)
	switch {
	case err != nil:
		return nil, err
	case !f.may.People:
		return nil, errRollPersons
	}
	found, err := electorate.Search(ctx, s.Electorates, in.Number, in.Body.Terms)
	if err != nil {
		return nil, err
	}
	return rest.Answer(found), s.Readings.Read(ctx, f.kase)
}

// FormChoices holds the lists from which the form of an election chooses.
type FormChoices struct {
	Lists map[string][]elections.Choice `json:"lists" doc:"the lists by key: vetted, standing, elected and groups; none for a recall"`
}

// formChoices returns the people whom a user can pick in the form of a visible election: the vetted, the
// candidates and the elected.
func (s *Service) formChoices(ctx context.Context, in *rest.CasePath) (*rest.Reply[FormChoices], error) {
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	listChoices := s.Hooks[kase.Kind].Choices
	if listChoices == nil {
		return rest.Answer(FormChoices{Lists: map[string][]elections.Choice{}}), nil
	}
	current, err := s.Reader.CaseForm(ctx, kase.Number)
	if err != nil {
		return nil, err
	}
	lists, err := listChoices(ctx, kase.Number, current)
	if err != nil {
		return nil, err
	}

	mayReadRoll, err := s.mayReadRoll(ctx, kase)
	if err != nil || mayReadRoll {
		return rest.Answer(FormChoices{Lists: lists}), err
	}

	kind, err := s.loadVersion(ctx, kase)
	if err != nil {
		return nil, err
	}
	dropColumns(lists, kind.Withheld.Names)
	return rest.Answer(FormChoices{Lists: lists}), nil
}

// loadVersion returns the procedure of a case in the case's version of the steps.
func (s *Service) loadVersion(ctx context.Context, kase record.Case) (procedure.Procedure, error) {
	kind, _ := s.Cases.Procedure(kase.Kind)
	filed, err := s.Cases.Filed(ctx, kase.Number)
	return kind.ForFiling(filed), err
}

// dropColumns removes the cells of withheld columns from the rows of the choices, in place.
func dropColumns(lists map[string][]elections.Choice, columns []procedure.RollNames) {
	for _, choices := range lists {
		for _, choice := range choices {
			for _, c := range columns {
				delete(choice.Values, c.Column)
			}
		}
	}
}
