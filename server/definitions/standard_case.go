package definitions

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file works out what new rates of a benefit (its "standard") mean for one case: who must confirm them, and which
// documents and arrears follow. Arrears are the differences for payments that were made at the old rates.

// findApprover returns the post that approves the benefit of a case. Of several it is the one that was asked last. If
// the definition names none, it is the head of the case's unit. An ended case keeps the post that it has asked.
func (s *Service) findApprover(ctx context.Context, t migrationTrial) (procedure.Holder, error) {
	desk, err := s.Cases.Reader.CaseDesk(ctx, access.Everything, t.kase.Number)
	if err != nil {
		return procedure.Holder{}, err
	}

	var holders []procedure.Holder
	stage, exists := t.next.Procedure.Stage(t.rerated.Approval)
	seat := stage.Seat
	if exists && t.kase.ClosedAt == nil && seat.Where != procedure.AtTarget && seat.Role != procedure.Service {
		holders, err = s.Cases.People.Holders(ctx, procedure.HolderQuery{
			Seat:          procedure.Seat{Role: seat.Role, Where: seat.Where, Units: seat.Units},
			District:      t.kase.District,
			InitiatorUnit: t.kase.Unit,
			Communities:   t.fit.Facts.Communities,
			Day:           s.Clock.Today(),
		})
		if err != nil {
			return procedure.Holder{}, err
		}
	}

	units := access.From(ctx).Units()
	post := procedure.Holder{Unit: t.kase.Unit, Role: procedure.HeadAt(units[t.kase.Unit].Level)}
	if len(holders) > 0 {
		post = holders[0]
	}

	for _, task := range desk.Tasks {
		asked := procedure.Holder{Unit: task.Post().Unit, Role: task.Post().Role}
		isOfficial := asked.Role != "" && asked.Role != procedure.Service
		isStillAsked := len(holders) == 0 || stage.Seat.Leader != "" || slices.ContainsFunc(holders, asked.IsSame)
		if task.Stage == stage.Name && task.Added == "" && isOfficial && isStillAsked {
			post = asked
		}
	}

	unit := units[record.Tree(units).Successor(post.Unit)]
	return procedure.Holder{Unit: unit.Code, UnitName: unit.Name, Role: post.Role, RoleName: post.RoleName}, nil
}

// addStandard completes the argument of a migration with a confirmed standard that applies from a day.
func (s *Service) addStandard(
	ctx context.Context, t *migrationTrial, approval record.StandardApproval, from calendar.Date,
) error {
	events, err := s.Cases.RestatedEvents(ctx, t.kase)
	if err != nil {
		return err
	}

	standard := procedure.Standard{
		From:       from,
		Approver:   *approval.By,
		ApprovedAt: approval.At,
		Changes:    t.rerated.Changes(),
		Replaced:   t.standard.Replaced(),
	}
	if standard.Arrears, err = s.findArrears(ctx, t, events, from, approval.Post); err != nil {
		return err
	}

	t.argument.Standard = &standard
	t.argument.Entries = t.rerated.Entries(events)
	t.argument.Letter = t.standard.Letter(t.rerated, standard, approval.Post.UnitName, events)
	return nil
}

// findArrears compares each payment since a day with what the new standard gives for the form of that time.
func (s *Service) findArrears(ctx context.Context, t *migrationTrial, events []procedure.Event, from calendar.Date,
	approver procedure.Holder) (all []procedure.Arrear, _ error) {
	if !t.standard.RecordsPayments() {
		return s.findUnrecordedArrears(ctx, t, events, from, approver)
	}

	for _, paid := range money.ListPaid(t.old.Procedure, events, from) {
		then, err := t.standard.Apply(ctx, s.Cases.FormReads, paid.Form, t.filer(), paid.At)
		if err != nil {
			return nil, err
		}

		for _, amount := range then.Benefits {
			arrear := paid.Arrear(amount, approver)
			if arrear.Was = lastAmountDue(arrear, paid, events); arrear.Was != arrear.Is {
				all = append(all, arrear)
			}
		}
	}
	return all, nil
}

// lastAmountDue returns the amount of a's payment together with the arrears of earlier standards.
func lastAmountDue(a procedure.Arrear, paid money.Paid, events []procedure.Event) int64 {
	for _, earlier := range slices.Backward(paid.ListArrears(events)) {
		if a.IsOfSamePayment(earlier) {
			return earlier.Is
		}
	}
	return a.Was
}

// findUnrecordedArrears returns the difference for each period of a benefit that is paid elsewhere.
func (s *Service) findUnrecordedArrears(
	ctx context.Context, t *migrationTrial, events []procedure.Event, from calendar.Date, post procedure.Holder,
) ([]procedure.Arrear, error) {
	since, isGranted := t.standard.FirstDay(from, events)
	until := s.today()
	if t.kase.ClosedAt != nil {
		until = calendar.DateOf(*t.kase.ClosedAt)
	}

	if !isGranted || !since.Before(until) {
		return nil, nil
	}
	changes, err := s.findPaidChanges(ctx, t, events, since)
	arrears := slicex.Map(changes, func(c procedure.AmountChange) procedure.Arrear {
		return procedure.Arrear{AmountChange: c}
	})

	arrears = append(arrears, listBackdatedChanges(events, since)...)
	for i := range arrears {
		arrears[i].Day = since
		arrears[i].Payer = procedure.Holder{Unit: post.Unit, Role: post.Role}
	}

	return arrears, err
}

// listBackdatedChanges returns the changes of earlier standards that have begun after since, each until the day
// from which it is counted already. A new standard is compared with amounts that include them, so they are owed
// from its first day too.
func listBackdatedChanges(events []procedure.Event, since calendar.Date) []procedure.Arrear {
	var all record.Arrears
	var counted calendar.Date
	for _, e := range slices.Backward(events) {
		earlier := e.AsStandard()
		if earlier == nil {
			continue
		}

		if counted.IsZero() || earlier.From.Before(counted) {
			counted = earlier.From
		}
		if !since.Before(counted) {
			break
		}

		changes := earlier.Changes
		if len(changes) == 0 { // see findPaidChanges
			changes = slicex.FilterMap(earlier.Arrears, func(a procedure.Arrear) (procedure.AmountChange, bool) {
				return a.AmountChange, a.Until.IsZero()
			})
		}

		for _, change := range changes {
			all.Add(record.OpenArrear{Arrear: procedure.Arrear{AmountChange: change, Until: counted}})
		}
	}

	return slicex.Map(all, func(a record.OpenArrear) procedure.Arrear { return a.Arrear })
}

// findPaidChanges returns what the new standard changes in the last amounts that were paid by the old one since a day.
// These are in an earlier form if an answer has used the new standard before the case could move.
func (s *Service) findPaidChanges(
	ctx context.Context, t *migrationTrial, events []procedure.Event, since calendar.Date,
) ([]procedure.AmountChange, error) {
	changes := t.rerated.Changes()
	for _, e := range slices.Backward(events) {
		if len(changes) > 0 || e.AsStandard() != nil || !calendar.DateOf(e.At).After(since) {
			break
		}
		if e.Type != procedure.TaskAnswered {
			continue
		}
		before, err := t.standard.Apply(ctx, s.Cases.FormReads, procedure.FormBefore(events, e.Seq), t.filer(), e.At)
		if err != nil {
			return nil, err
		}
		changes = before.Changes()
	}
	return changes, nil
}

func (s *Service) today() calendar.Date { return calendar.DateOf(s.Clock.Now()) }
