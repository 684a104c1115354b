package api

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/features/purchases/contracts"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// In a case of version 2 a fact is entered once: the signing registers the contract, and an entry in the book answers the task that
// waits for it. Both happen in the request of the user who has entered the fact, after it is stored. If that second step is refused or
// lost, the user registers or answers by hand, as in version 1.

// buyerOf returns the code of the street that buys in a case. A community may have filed it.
func buyerOf(ctx context.Context, c record.Case) string {
	units := access.From(ctx).Units()
	if units[c.Unit].Level == procedure.Community {
		return units.StreetOf(c.Unit)
	}
	return c.Unit // a merged street keeps its contracts
}

// buyerActor returns the actor as which the session registers the contract of a case, and whether it may.
func buyerActor(ctx context.Context, c record.Case) (procedure.Actor, bool) {
	by, may := access.Buyer(access.From(ctx), buyerOf(ctx, c))
	return by, may && by.Unit == buyerOf(ctx, c)
}

// closesTasks reports whether entries answer the tasks of a case. The zero case has none.
func (s *Service) closesTasks(ctx context.Context, c record.Case) (bool, error) {
	if c.Number == "" {
		return false, nil
	}
	filing, err := s.Cases.Filed(ctx, c.Number)
	return filing.HasSecondSteps(), err
}

// followCase brings the contract's book and the open tasks into step with a case that has just changed.
func (s *Service) followCase(ctx context.Context, c record.Case) error {
	if follows, err := s.closesTasks(ctx, c); err != nil || !follows || s.Hooks[c.Kind].SignedContract == nil {
		return err
	}
	_, err := procedure.WithClaims(ctx, s.Cases.Reader, func(ctx context.Context) (struct{}, error) {
		return struct{}{}, s.registerSigned(ctx, c)
	})
	if err != nil && procedure.AsError(err) == nil {
		return err
	}
	return s.closeSettledTask(ctx, c)
}

// registerSigned registers the contract that a case has signed, unless it has had a book. A book that still follows its case is voided
// once the case has other terms or none, and is registered again.
func (s *Service) registerSigned(ctx context.Context, c record.Case) error {
	all, err := s.Contracts.Contracts(ctx)
	if err != nil {
		return err
	}
	books := slices.DeleteFunc(all, func(o contracts.Summary) bool { return o.Case != c.Number })
	terms, err := s.signedTerms(ctx, c)
	if err != nil {
		return err
	}
	by, may := buyerActor(ctx, c)
	if i := slices.IndexFunc(books, func(o contracts.Summary) bool { return o.IsInForceFor(c.Number) }); i >= 0 {
		if !may { // whoever has confirmed a correction or decided anew
			by = access.From(ctx).Actor()
		}
		if may, err = s.voidIfOutdated(ctx, books[i].ID, by, terms); err != nil {
			return err
		}
	} else if terms != nil && slices.ContainsFunc(books, func(o contracts.Summary) bool { return !o.Signed.Before(terms.Signed) && isSameProvider(o, *terms) }) {
		return nil // the buyer has voided it, to register it in more detail
	}
	if terms == nil || !may {
		return nil
	}
	id := newContractID(c.Number, len(books))
	return s.openBook(ctx, id, by, contracts.Entry{Key: id, Agreed: terms, FromSigning: true})
}

func isSameProvider(s contracts.Summary, t contracts.Terms) bool {
	return s.Provider == t.Provider.Label()
}

// signedTerms returns the terms that the signing of a case registers, or nil if there is none.
func (s *Service) signedTerms(ctx context.Context, c record.Case) (*contracts.Terms, error) {
	signed, err := s.Hooks[c.Kind].SignedContract(ctx, c.Number)
	if err != nil || signed == nil || !signed.Registers {
		return nil, err
	}
	limits, err := s.loadLimits(ctx, c.Unit, c.Number)
	if err != nil {
		return nil, err
	}
	terms, _ := contracts.FromSigning(c.Number, buyerOf(ctx, c), *signed, limits).MatchCase(*signed) // openBook reports a refusal
	return &terms, nil
}

// voidIfOutdated voids a book that follows its case and lacks the given terms, and reports whether it has done so.
func (s *Service) voidIfOutdated(ctx context.Context, id string, by procedure.Actor, terms *contracts.Terms) (bool, error) {
	b, err := s.Contracts.Contract(ctx, id)
	if err != nil || !b.FollowsCase() {
		return false, err
	}
	was, err := json.Marshal(b.Entries[0].Agreed)
	if err != nil {
		return false, err
	}
	now, err := json.Marshal(terms)
	if err != nil || string(was) == string(now) {
		return false, err
	}
	void := contracts.Entry{Key: id + ".void", Void: &contracts.Void{Why: "办件里的合同已经更正或者撤销，以办件为准。"}}
	_, err = s.appendEntry(ctx, id, by, b.Terms, void)
	return err == nil, err
}

// closeSettledTask answers, in the session's name, one of its tasks in a case that the book has completed. That answer calls
// followCase, which goes on with the next. A refusal leaves the task open.
func (s *Service) closeSettledTask(ctx context.Context, c record.Case) error {
	settles := s.Hooks[c.Kind].Settles
	if settles == nil || !c.State.Open() {
		return nil
	}
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, c.Number)
	if err != nil {
		return err
	}
	for _, t := range desk.Tasks {
		if _, holds := access.From(ctx).ActorFor(t.Holder, c.Kind); !holds || t.State != record.TaskOpen || t.Added != "" {
			continue
		}
		settled, err := settles(ctx, c.Number, t.Stage)
		if err == nil && settled != nil && settled.Closes {
			if err = s.answerFromBook(ctx, desk.Case, t, settled.Answer); err == nil {
				return nil
			}
		}
		if err != nil && procedure.AsError(err) == nil {
			return err
		}
	}
	return nil
}

// answerFromBook gives an answer to a task, with the values that its form proposes from the book.
func (s *Service) answerFromBook(ctx context.Context, c record.Case, t record.Task, answer procedure.Answer) error {
	action := cases.TaskAction{Action: procedure.ActAnswer, Answer: answer}
	p, _ := s.Cases.Procedure(c.Kind)
	if stage, _ := p.Stage(t.Stage); stage.Corrects {
		check, err := s.Cases.CheckCorrection(ctx, t.ID, json.RawMessage("{}"), nil)
		if err != nil {
			return err
		}
		if action.Form, err = json.Marshal(check.Proposed); err != nil {
			return err
		}
	}
	if _, err := s.Cases.PrepareOnTask(ctx, t.ID, action); err != nil { // ActOnTask would keep a refused answer as a draft
		return err
	}
	key := "book." + idempotency.SubKey(t.ID, fmt.Sprint(c.Seq))
	_, err := s.Cases.ActOnTask(ctx, idempotency.ForKey(key), t.ID, action)
	return err
}
