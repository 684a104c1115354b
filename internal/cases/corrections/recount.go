package corrections

import (
	"context"
	"fmt"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
)

// This file corrects the count of an election. The count sheets of polling stations are not fields of the case's
// form, so a correction cannot replace their figures. It names the ballot (the round of voting) instead, and the case
// goes back to counting it.

// assessRecountRequest checks that the user may have the ballot of a request counted again, and returns what
// follows from that.
func (s *Service) assessRecountRequest(ctx context.Context, past casePast, in CorrectionRequest) (impact, error) {
	recounts := s.core.ExtensionOf(past.Proc).Recounts
	if recounts == nil || len(in.Values) > 0 || len(in.Opinions) > 0 {
		return impact{}, procedure.Invalidf("correction.ballot",
			"重新计票仅适用于选举和罢免的计票单，且不得同时更正其他字段。")
	}
	by, err := recounts.RecountProposer(ctx, past.Case)
	if err != nil {
		return impact{}, err
	}
	return s.assessRecount(ctx, past, in.Ballot, by)
}

// assessRecount returns what follows when by has the count sheets of a ballot entered again.
func (s *Service) assessRecount(ctx context.Context, past casePast, ballot int, by procedure.Actor) (impact, error) {
	confirmer, err := s.core.ExtensionOf(past.Proc).Recounts.RecountConfirmer(ctx, past.Case, ballot)
	if err != nil {
		return impact{}, err
	}

	a := assessment{Service: s, casePast: past}
	a.by = by
	a.wanted = past.Form
	a.impact.form = past.Form
	a.amended = procedure.Amended{Title: past.Case.Title}
	a.Ballot = ballot
	a.Titles = []string{fmt.Sprintf("第 %d 次投票的计票单", ballot)}
	a.Fields = []string{}
	a.Base = past.Case.Seq
	a.Since = past.Case.Seq
	a.Rework = &procedure.Rework{}
	a.steps = []string{"两人重新录入计票单，监票人确认后重新公布结果"}
	confirmer.Holder, err = a.findAvailable(ctx, confirmer.Holder)
	a.Confirmers = []procedure.Confirmer{confirmer}
	return a.impact, err
}

// OrderedRecount is the order of an authority to count a ballot again. It needs no confirmation.
type OrderedRecount struct {
	Key    string // idempotency key; no request can use it
	By     procedure.Actor
	Case   string
	Ballot int
	Reason string
}

// ReopenBallot carries out the order for a recount as a correction in the name of o.By. refused is the message of a
// refusal; err is an internal error.
func (s *Service) ReopenBallot(ctx context.Context, o OrderedRecount) (refused string, err error) {
	return cases.SplitRefusal(s.correctByOrder(ctx, o))
}

func (s *Service) correctByOrder(ctx context.Context, o OrderedRecount) error {
	who, err := s.core.PrincipalInActorPost(ctx, o.By)
	if err != nil {
		return err
	}

	ctx = access.NewContext(ctx, who)
	loaded, err := s.core.LoadForReading(ctx, o.Case)
	if err != nil {
		return err
	}

	past, err := s.readPast(ctx, loaded)
	if err != nil {
		return err
	}
	impact, err := s.assessRecount(ctx, past, o.Ballot, o.By)
	if err != nil {
		return err
	}

	impact.Confirmers = nil
	a := cases.Prepared{
		Case:    loaded.Case,
		Input:   cases.Input{Opinion: o.Reason},
		Command: procedure.Command{Case: o.Case, Action: procedure.ActCorrect, Actor: o.By},
	}

	impact.addTo(&a)
	return cases.RequireDone(s.core.StoreAndDeliver(ctx, idempotency.ForKey(o.Key), a.Case, nil, a.Command, a.Input))
}

// describeRecount returns the one change of a correction that names a ballot, and nothing for another correction.
func describeRecount(c procedure.CorrectedFields) []procedure.ChangedValue {
	if c.Ballot == 0 {
		return nil
	}
	return []procedure.ChangedValue{
		{Field: "ballot", Title: c.Titles[0], Was: "已公布的票数", Now: "由两人重新录入，监票人确认"},
	}
}
