package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Residents can object to a public notice while it is on display. This file reads their objections from the case's
// events, says who investigates them, and keeps that task from being answered until each has a reply. Package
// objections shows, raises and answers them.

// ObjectionPage returns the path of the page on which residents object to a notice, or "" if it has none.
func ObjectionPage(p procedure.Procedure, n record.Notice) string {
	if p.Definition == "" || n.Objections == "" {
		return ""
	}
	return "/bs?notice=" + n.ID
}

// TakesObjections reports whether residents can object to notice n today. It is false unless case c is open and
// follows a definition.
func (s *Service) TakesObjections(c record.Case, n record.Notice) bool {
	p, _ := s.Procedure(c.Kind)
	return ObjectionPage(p, n) != "" && c.State.Open() && n.MayObject(s.Clock.Today())
}

// InvestigationTasks returns the user's open and finished tasks that investigate objections, except those from which
// the user is recused.
func (loaded Loaded) InvestigationTasks() []record.Task {
	return slices.DeleteFunc(slices.Clone(loaded.Tasks), func(t record.Task) bool {
		return !slices.Contains(loaded.Proc.Investigations, t.Stage) || !loaded.HoldsTask(t) ||
			loaded.checkTaskRecusal(t) != nil
	})
}

// ReplyTask returns the open task in which the user may reply to objections, and whether there is one.
func (loaded Loaded) ReplyTask() (record.Task, bool) {
	for _, t := range loaded.InvestigationTasks() {
		if t.Unfinished() && t.IsDeciding() {
			return t, true
		}
	}
	return record.Task{}, false
}

// HasOwnInterest reports whether the user is a party to the case, filed it, or represents its filer. Filing a public
// procedure does not count, because that is done for a resident.
func (loaded Loaded) HasOwnInterest() bool {
	_, filed := loaded.applicantActor()
	represents := func(d access.Delegated) bool { return d.From == loaded.Case.Initiator }
	// The filer and the filer's deputy count whichever post they hold now.
	filed = filed || loaded.Who.User.ID == loaded.Case.Initiator ||
		slices.ContainsFunc(loaded.Who.Represents, represents)
	return loaded.isPartyToCase() || (filed && !loaded.Proc.Public)
}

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
