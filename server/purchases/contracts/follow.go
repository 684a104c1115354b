package contracts

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
)

// This file keeps a purchase's case in step with its contract's book (the append-only record of acceptances and
// payments), so that users enter each fact only once. Recording the signing in the case registers the contract, and
// an entry in the book completes the task that waits for it. The second step runs in the same request, after the
// first is stored. If it is refused or lost, the user does it by hand, as in a case with purchases.LedgerByHand.

// buyerOf returns the unit code of the street (the subdistrict office) that is the buyer in a case. One of its
// communities may have filed the case.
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

// isAsToday reports whether a case behaves like the current version of its procedure with respect to d, one of the
// ways in which older versions differ. It is false for the zero case.
func (s *Service) isAsToday(ctx context.Context, c record.Case, d procedure.Difference) (bool, error) {
	p, found := s.Cases.Procedure(c.Kind)
	if !found {
		return false, nil
	}
	filing, err := s.Cases.Filed(ctx, c.Number)
	return !p.ForFiling(filing).Differences.Has(d), err
}

// closesTasks reports whether entries in the book answer the tasks of a case.
func (s *Service) closesTasks(ctx context.Context, c record.Case) (bool, error) {
	return s.isAsToday(ctx, c, purchases.LedgerByHand)
}

// FollowCase brings the contract's book and the open tasks into step with a case that has just changed.
func (s *Service) FollowCase(ctx context.Context, c record.Case) error {
	if err := s.FollowNumber(ctx, c); err != nil {
		return err
	}
	if follows, err := s.closesTasks(ctx, c); err != nil || !follows || s.Hooks[c.Kind].SignedContract == nil {
		return err
	}
	if err := s.followSigning(ctx, c); err != nil {
		return err
	}
	if err := s.logRefusal(ctx, c, s.enterAnswers(ctx, c)); err != nil {
		return err
	}
	s.closeSettledTask(ctx, c)
	return nil
}

// followSigning runs registerSigned under the buyer's lock.
func (s *Service) followSigning(ctx context.Context, c record.Case) error {
	_, err := claims.WithClaims(ctx, s.Cases.Reader, func(ctx context.Context) (struct{}, error) {
		return struct{}{}, s.registerSigned(ctx, c)
	})
	return s.logRefusal(ctx, c, err)
}

// logRefusal returns err, unless it says that the book has refused an entry. Such a refusal is only logged, because
// the buyer can make the entry by hand.
func (s *Service) logRefusal(ctx context.Context, c record.Case, err error) error {
	if refusal := procedure.AsError(err); refusal != nil {
		s.Logger.WarnContext(ctx, "a contract's book does not follow its case", "case", c.Number, "error", refusal.Code)
		return nil
	}
	return err
}

// registerSigned opens the book of the contract that a case has signed, unless it has one or the buyer has voided
// it. If a book holds nothing but the registered terms, and the case now has other terms or none, the system
// voids that book first. The new book gets the same author, so that confirming a correction does not change who
// may review an advance.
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
	replaces := slices.ContainsFunc(books, func(o contracts.Summary) bool { return o.IsInForceFor(c.Number) })
	for _, o := range books {
		b, err := s.Contracts.Contract(ctx, o.ID)
		if err != nil {
			return err
		}
		switch {
		case o.IsInForceFor(c.Number):
			if !isOutdated(b, terms) {
				return nil
			}
			err := s.voidForReplacement(ctx, o.ID, b.Terms, "办件中的合同已更正或撤销，以办件为准。")
			if err != nil {
				return err
			}
			by, may = b.Entries[0].By, true
		case replaces || terms == nil || !isSameProvider(o, *terms):
		case slices.ContainsFunc(b.Entries, func(e contracts.Entry) bool { return e.Key == voidKey(o.ID) }):
			// The system has voided this book, but then failed to open the one that replaces it.
			if !may {
				by, may = b.Entries[0].By, true
			}
		case !o.Signed.Before(terms.Signed): // the buyer has voided it, to register it in more detail
			return nil
		}
	}

	if terms == nil {
		return nil
	}
	if !may {
		if by, may, err = s.findSigner(ctx, c); err != nil || !may {
			return err
		}
	}

	id := newContractID(c.Number, len(books))
	return s.openBook(ctx, id, by, contracts.Entry{Key: id, Agreed: terms, FromSigning: true})
}

// findSigner returns who has recorded the signing of a case, and whether that post may register the contract. A signing
// that was entered late takes effect in the request of the superior who confirms its day, and he is not its author.
func (s *Service) findSigner(ctx context.Context, c record.Case) (procedure.Actor, bool, error) {
	history, err := procedure.ReadState(ctx, s.Reader, c.Number, purchases.FoldHistory)
	if err != nil {
		return procedure.Actor{}, false, err
	}

	for _, a := range slices.Backward(history.Answers) {
		if a.Stage == s.Hooks[c.Kind].SigningStage && a.Answer == procedure.Submit {
			return a.Actor, slices.Contains(access.Buyers, a.Actor.Role) && a.Actor.Unit == buyerOf(ctx, c), nil
		}
	}
	return procedure.Actor{}, false, nil
}

// voidForReplacement has the system void a book that the signing has registered. If no other book follows,
// registerSigned opens one.
func (s *Service) voidForReplacement(ctx context.Context, id string, of contracts.Terms, why string) error {
	_, err := s.appendEntry(ctx, id, procedure.SystemEngine, of, contracts.Entry{
		Key:  voidKey(id),
		Void: &contracts.Void{Why: why},
	})
	return err
}

func voidKey(id string) string { return id + ".void" }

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
	// The error is ignored here, because openBook checks the terms and reports it.
	terms, _ := contracts.FromSigning(c.Number, buyerOf(ctx, c), *signed, limits).MatchCase(*signed)
	return &terms, nil
}

// isOutdated reports whether a book follows its case and lacks the given terms.
func isOutdated(b *contracts.Book, terms *contracts.Terms) bool {
	if !b.FollowsCase() {
		return false
	}
	was, _ := json.Marshal(b.Entries[0].Agreed) // terms always encode
	now, _ := json.Marshal(terms)
	return string(was) != string(now)
}

// requireCurrentTerms refuses an entry in a book that has missed a correction of its case, after registering
// the corrected terms.
func (s *Service) requireCurrentTerms(ctx context.Context, b *contracts.Book, kase record.Case) error {
	if !b.FollowsCase() || kase.Number == "" {
		return nil
	}
	terms, err := s.signedTerms(ctx, kase)
	if err != nil || terms == nil || !isOutdated(b, terms) { // checkContractInForce deals with a cancelled contract
		return err
	}
	if err := s.followSigning(ctx, kase); err != nil {
		return err
	}
	return procedure.Conflictf(contracts.CodePurchase,
		"办件 %s 中的合同已更正，本登记不再有效。请从办件重新打开合同，核对后再登记。", b.Case)
}

// closeSettledTask answers one of the session's tasks in a case, if the session's own entry has completed it. That
// answer calls FollowCase, which goes on with the next. The system then ends the tasks that other people's entries have
// completed. A failure is only logged, because the holder can still answer the task.
func (s *Service) closeSettledTask(ctx context.Context, c record.Case) {
	if s.Hooks[c.Kind].Settles == nil || !c.State.Open() {
		return
	}
	if err := s.answerSettledTask(ctx, c); err != nil {
		s.Logger.WarnContext(ctx, "a task whose work is done stays open", "case", c.Number, "error", err)
	}
	s.Cases.EndTasksUnprompted(ctx, c.Number)
}

func (s *Service) answerSettledTask(ctx context.Context, c record.Case) error {
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, c.Number)
	if err != nil {
		return err
	}

	for _, t := range desk.Tasks {
		_, holds := access.From(ctx).ActorFor(t.Holder, c.Kind)
		if !holds || t.State != record.TaskOpen || t.Added != "" {
			continue
		}
		settled, err := s.findOwnSettlement(ctx, c, t.Stage)
		if err == nil && settled != nil {
			if err = s.answerFromBook(ctx, desk.Case, t, *settled); err == nil {
				return nil
			}
		}
		if err != nil && procedure.AsError(err) == nil { // a refusal leaves the task open
			return err
		}
	}

	return nil
}

// findOwnSettlement returns the settlement that closes a stage, or nil if there is none or another user's entry has
// brought it about.
func (s *Service) findOwnSettlement(
	ctx context.Context,
	c record.Case,
	stage string,
) (*purchases.Settlement, error) {
	settled, err := s.Hooks[c.Kind].Settles(ctx, c.Number, stage)
	if err != nil || settled == nil || !settled.Closes {
		return nil, err
	}
	b, err := s.loadBookOfCase(ctx, c.Number)
	if err != nil || b.LastAuthor(settled.Accepts) != access.From(ctx).Actor().User {
		return nil, err
	}
	return settled, nil
}

// answerFromBook gives the answer of a settlement to a task, with the values that its form proposes from the book.
func (s *Service) answerFromBook(
	ctx context.Context, c record.Case, t record.Task, settled purchases.Settlement,
) error {
	action := cases.TaskAction{Action: procedure.ActAnswer, Answer: settled.Answer}
	p, _ := s.Cases.Procedure(c.Kind)
	filing, err := s.Cases.Filed(ctx, c.Number)
	if err != nil {
		return err
	}

	if stage, _ := p.ForFiling(filing).Stage(t.Stage); stage.EditsForm {
		check, err := s.Cases.CheckTaskForm(ctx, t.ID, json.RawMessage("{}"), nil)
		if err != nil {
			return err
		}
		if action.Form, err = json.Marshal(check.Proposed); err != nil {
			return err
		}
		if check.Proposed == nil { // null would be an answer without the form
			action.Form = json.RawMessage("{}")
		}
	}

	// ActOnTask would keep a refused answer as a draft
	if _, err := s.Cases.PrepareOnTask(ctx, t.ID, action); err != nil {
		return err
	}

	key := "book." + idempotency.SubKey(t.ID, fmt.Sprint(c.Seq))
	_, err = s.Cases.ActOnTask(ctx, idempotency.ForKey(key), t.ID, action)
	return err
}

// findDayDone returns the day on which the work of t was done according to the book, or zero. If the settlement names
// none, an overdue task gets that of the entry which closes it, provided that this day counts at once.
func (s *Service) findDayDone(
	ctx context.Context, t record.Task, settled purchases.Settlement,
) (calendar.Date, error) {
	due := cmp.Or(t.FirstDue(), t.Due)
	isOverdue := due != nil && !s.Clock.Now().Before(*due)
	if !settled.DoneOn.IsZero() || !settled.Closes || !isOverdue {
		return settled.DoneOn, nil
	}

	id, err := s.FindContractID(ctx, t.Case)
	if err != nil || id == "" {
		return calendar.Date{}, err
	}
	b, err := s.Contracts.Contract(ctx, id)
	if err != nil {
		return calendar.Date{}, err
	}
	return b.FindDayAtOnce(settled.Accepts), nil
}
