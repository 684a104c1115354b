package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Residents can object to a public notice of a case. This file reads their objections from the case's events, and
// keeps the task that investigates them from being answered until each has a reply.

// Objection is one objection to a notice of a case. Its text and the reply are stored in the commands of its events.
type Objection struct {
	procedure.Objected
	Raised   procedure.Event
	Answered *procedure.Event // nil: not yet
	Reply    procedure.Replied
}

// Objections returns the objections of a case, the oldest first. The caller has checked the scope.
func (s *Service) Objections(ctx context.Context, number string) (all []Objection, err error) {
	events, err := s.Reader.Events(ctx, number, 0, 0)
	for i := 0; err == nil && i < len(events); i++ {
		switch e := events[i]; e.Type {
		case procedure.ObjectionRaised:
			o := Objection{Raised: e}
			err = json.Unmarshal(e.Data, &o.Objected)
			all = append(all, o)
		case procedure.ObjectionAnswered:
			var reply procedure.Replied
			err = json.Unmarshal(e.Data, &reply)
			for n := range all {
				if slices.Contains(reply.Nos, all[n].No) {
					all[n].Answered, all[n].Reply = &e, reply
				}
			}
		}
	}
	return all, err
}

// blockIfObjectionsOpen adds all of t's answers to blockers if t investigates objections and some objection
// has no reply yet. Once all have one, it adds the answer that calls them unfounded if one of them is upheld.
func (s *Service) blockIfObjectionsOpen(
	ctx context.Context, p procedure.Procedure, t record.Task, blockers map[procedure.Answer]Blocker,
) error {
	if !slices.Contains(p.Investigations, t.Stage) {
		return nil
	}
	all, err := s.Objections(ctx, t.Case)
	if err != nil {
		return err
	}

	open := slicex.Filter(all, func(o Objection) bool { return o.Answered == nil })
	if len(open) == 0 {
		return s.blockUnfounded(ctx, t, all, blockers)
	}
	for _, o := range t.Options {
		blockers[o.Answer] = Blocker{Why: procedure.ObjectionsUnanswered(len(open))}
	}
	return nil
}

// blockUnfounded adds flow.Unfounded to blockers if an objection to the latest display is upheld, or one that was
// answered during t. The only answer of a task is never blocked, since the case could not go on.
func (s *Service) blockUnfounded(
	ctx context.Context, t record.Task, all []Objection, blockers map[procedure.Answer]Blocker,
) error {
	upheld := slicex.Filter(all, func(o Objection) bool { return o.Reply.Upheld })
	if len(upheld) == 0 || len(t.Options) == 1 {
		return nil
	}
	notices, err := s.Reader.CaseNotices(ctx, t.Case)
	if err != nil {
		return err
	}

	display := ""
	for _, n := range notices {
		if n.Objections != "" {
			display = n.ID
		}
	}

	i := slices.IndexFunc(upheld, func(o Objection) bool { return o.Notice == display || o.Answered.Seq > t.Seq })
	if i >= 0 {
		blockers[flow.Unfounded] = Blocker{Why: procedure.Conflictf("objection.upheld",
			"第 %d 条异议已答复为成立，不能按异议不成立办理。请选择其他处理方式。", upheld[i].No)}
	}
	return nil
}
