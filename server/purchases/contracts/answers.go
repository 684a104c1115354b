package contracts

import (
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// When a user completes certain tasks of a case, such as accepting the work, the answer is also entered in the
// contract's book, its append-only record (see purchases.CaseEntry). An API client may still make that entry itself.
// If it does so before the answer, the answer adds nothing. If it does so afterwards, its entry replaces that of the
// answer.

// loadCaseEntries returns the entries that the answers of a contract's open case have made or will make.
func (s *Service) loadCaseEntries(
	ctx context.Context, c record.Case, b *contracts.Book,
) ([]purchases.CaseEntry, error) {
	entries := s.Hooks[c.Kind].CaseEntries
	if entries == nil || !c.State.Open() {
		return nil, nil
	}
	return entries(ctx, c.Number, b.ForCase())
}

// enterAnswers makes the entries of a case's answers in the name of those who gave them. First it reverses those whose
// answer now has another day. If the book refuses that, because money has moved, the entry stands.
func (s *Service) enterAnswers(ctx context.Context, c record.Case) error {
	if s.Hooks[c.Kind].CaseEntries == nil || !c.State.Open() {
		return nil
	}

	id, err := s.FindContractID(ctx, c.Number)
	if err != nil || id == "" {
		return err
	}
	b, err := s.Contracts.Contract(ctx, id)
	if err != nil {
		return err
	}

	wanted, err := s.loadCaseEntries(ctx, c, b)
	if err != nil {
		return err
	}

	for _, e := range slices.Backward(b.EntriesInForce()) {
		key, _, _ := strings.Cut(e.Key, "#")
		if !e.FromCase || slices.Contains(slicex.Map(wanted, contracts.CaseKey), key) {
			continue
		}
		undo := contracts.Entry{
			Key:  e.Key + ".undo",
			Undo: &contracts.Undo{Seq: e.Seq, Why: "办件中的相应环节已更正，以办件为准。"},
		}
		after, err := s.appendEntry(ctx, id, procedure.SystemEngine, b.Terms, undo)
		if err == nil {
			b = after
		} else if err := s.logRefusal(ctx, c, err); err != nil {
			return err
		}
	}

	for _, w := range wanted {
		e, isMissing := b.EntryFromCase(w)
		if !isMissing {
			continue
		}
		if err := s.setPayDay(ctx, b, c.Kind, e); err != nil {
			return err
		}
		if err := s.requestReviewOfDepartures(ctx, c, b, &e); err != nil {
			return err
		}
		if e.Told, err = s.findSuperiorsToTell(ctx, b, w.Answer.Actor); err != nil {
			return err
		}
		if b, err = s.appendEntry(ctx, id, w.Answer.Actor, b.Terms, e); err != nil {
			return err
		}
	}

	return nil
}

// reverseReplaced reverses the entry of an answer that e replaces, if there is one and the book would then admit e.
func (s *Service) reverseReplaced(ctx context.Context, h VisibleContract, e contracts.Entry) error {
	undo, replaces := h.Book.ReplacedBy(e)
	if !replaces {
		return nil
	}

	limits, err := s.loadLimits(ctx, h.Book.Unit, h.Book.Case)
	if err != nil {
		return err
	}

	trial := h.Book
	for _, next := range []contracts.Entry{undo, e} {
		if trial, _, err = trial.Add(next, limits, calendar.DateOf(s.Clock.Now())); err != nil {
			return err
		}
	}

	_, err = s.appendEntry(ctx, h.ID, h.buyer, h.Book.Terms, undo)
	return err
}

// addEntriesOfCase marks in v the entries that the case has yet to make, so that the page does not ask for them.
func (s *Service) addEntriesOfCase(
	ctx context.Context,
	c record.Case,
	b *contracts.Book,
	v *ContractView,
) error {
	entries, err := s.loadCaseEntries(ctx, c, b)
	for _, e := range entries {
		switch {
		case e.Answer != nil:
		case e.Milestone == "":
			v.SettlesInCase = true
		default:
			v.AcceptedInCase = append(v.AcceptedInCase, e.Milestone)
		}
	}
	return err
}
