package server

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"slices"

	"gongzhi/internal/contracts"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/polls"
	"gongzhi/server/rest"
)

// ContractAwaited is a contract that was signed in a purchase, and is not registered yet.
type ContractAwaited struct {
	Case  string          `json:"case"`
	Terms contracts.Terms `json:"terms" doc:"as far as the purchase knows them"`
}

// awaitedContracts are those of the purchases under way for which the session may register one.
func (s *Server) awaitedContracts(ctx context.Context, _ *rest.None) (*rest.Reply[[]ContractAwaited], error) {
	list := []ContractAwaited{}
	by, may := buyer(whoIs(ctx))
	if !may {
		return rest.Answer(list), nil
	}
	all, err := s.Contracts.Contracts(ctx)
	if err != nil {
		return nil, err
	}
	open := true
	for kind, in := range s.Intakes {
		contractor, ok := in.(procedure.Contractor)
		if !ok {
			continue
		}
		cases, err := s.Reader.Cases(ctx, whoIs(ctx).Scope, record.CaseFilter{Kind: kind, Open: &open, Limit: 200})
		if err != nil {
			return nil, err
		}
		for _, c := range cases.Items {
			if c.Unit != by.Unit {
				continue
			}
			signed, err := contractor.SignedContract(ctx, c.Number)
			if err != nil {
				return nil, err
			}
			// A book from before the signing was possible is that of a cancelled contract.
			if signed != nil && !slices.ContainsFunc(all, func(o contracts.Summary) bool { return o.Of(c.Number) && !o.Signed.Before(signed.Earliest) }) {
				list = append(list, ContractAwaited{c.Number, contracts.FromPurchase(c.Number, *signed)})
			}
		}
	}
	return rest.Answer(list), nil
}

// CaseContract is the contract that a case has led to.
type CaseContract struct {
	ID string `json:"id,omitempty" doc:"empty: it is signed, and the session may register it"`
}

// contractOf finds the contract of a purchase; nil: there is none, or nothing for the session to do.
func (s *Server) contractOf(ctx context.Context, kase record.Case) (*CaseContract, error) {
	contractor, ok := s.Intakes[kase.Kind].(procedure.Contractor)
	if !ok {
		return nil, nil
	}
	if id, err := s.bookOf(ctx, kase.Number); err != nil || id != "" {
		return &CaseContract{ID: id}, err
	}
	if by, may := buyer(whoIs(ctx)); !may || by.Unit != kase.Unit || !kase.State.Open() {
		return nil, nil
	}
	signed, err := contractor.SignedContract(ctx, kase.Number)
	if err != nil || signed == nil {
		return nil, err
	}
	return &CaseContract{}, nil
}

// heard is what the communities have answered in the purchase of a contract, for whoever accepts the service.
func (s *Server) heard(ctx context.Context, h heldContract) ([]string, error) {
	if h.book.Case == "" || !h.may.Buy {
		return nil, nil
	}
	kase, err := s.Reader.Case(ctx, everybody, h.book.Case)
	if procedure.AsError(err) != nil { // there is no such case
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	hearer, ok := s.Intakes[kase.Kind].(procedure.Hearer)
	if !ok {
		return nil, nil
	}
	return hearer.Heard(ctx, h.book.Case)
}

// bookLacks asks of the open tasks of a purchase what the book of its contract has for them, so that nothing is entered twice.
func (s *Server) bookLacks(ctx context.Context, kind procedure.Procedure, number string, tasks []record.Task) (map[string]map[procedure.Answer]polls.Lack, error) {
	settler, ok := s.Intakes[kind.Kind].(procedure.Settler)
	if !ok {
		return nil, nil
	}
	all := map[string]map[procedure.Answer]polls.Lack{}
	for _, t := range tasks {
		if !t.Unfinished() || t.Owner != nil || t.Added != "" {
			continue
		}
		found, err := settler.Settles(ctx, number, t.Stage)
		if err != nil {
			return nil, err
		}
		if found == nil {
			continue
		}
		lack := polls.Lack{Why: found.Lacks, Says: found.Says}
		if lack.Why != nil {
			if lack.First, err = s.toBook(ctx, number, found.First); err != nil {
				return nil, err
			}
		}
		all[t.ID] = map[procedure.Answer]polls.Lack{}
		stage, _ := kind.Stage(t.Stage)
		for _, option := range stage.Options {
			if option.Effect == procedure.Forward {
				all[t.ID][option.Answer] = lack
			}
		}
	}
	return all, nil
}

// openTermination opens the task in which a case takes up a termination from the book. Where the case refuses that now, as under a remedy,
// its own steps point to the amendment later. Any other error fails the request, whose repetition writes nothing twice.
func (s *Server) openTermination(ctx context.Context, number string) error {
	_, err := s.actOnCase(ctx, &caseActionInput{CasePath{Number: number}, CaseAction{Action: procedure.ActAmend, Stage: procedure.TerminationStage}})
	var refused *rest.Problem
	if procedure.AsError(err) != nil || errors.As(err, &refused) {
		return nil
	}
	return err
}

// withSubject names, for its holder, whom an open task is about.
func (s *Server) withSubject(ctx context.Context, v TaskView) (TaskView, error) {
	namer, ok := s.Intakes[v.Kind].(procedure.SubjectNamer)
	if !ok || !v.My || !v.Unfinished() || v.Added != "" || v.Owner != nil {
		return v, nil
	}
	name, err := namer.NameSubject(ctx, v.Case, v.Stage, v.Subject)
	if name != "" && v.Subject != "" {
		v.Subject += "："
	}
	v.Subject += name
	return v, err
}

// toBook is where people write into the book of a purchase's contract, or begin it. label says what they do there, if anybody knows.
func (s *Server) toBook(ctx context.Context, number, label string) (*polls.FirstStep, error) {
	id, err := s.bookOf(ctx, number)
	if id == "" {
		return &polls.FirstStep{Label: "登记合同", Link: "/contracts/new?case=" + url.QueryEscape(number)}, err
	}
	return &polls.FirstStep{Label: cmp.Or(label, "打开合同"), Link: "/contracts/" + url.PathEscape(id)}, err
}

// bookOf is the contract that is registered for a case; empty: none is.
func (s *Server) bookOf(ctx context.Context, number string) (string, error) {
	all, err := s.Contracts.Contracts(ctx)
	if i := slices.IndexFunc(all, func(c contracts.Summary) bool { return c.Of(number) }); i >= 0 {
		return all[i].ID, err
	}
	return "", err
}
