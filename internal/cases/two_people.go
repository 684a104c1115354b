package cases

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// AccountNote tells the readers of a case that an account of one of its two-person steps was recently created or reset.
type AccountNote struct {
	Text    string `json:"text"`
	Warning bool   `json:"warning,omitempty" doc:"one person could have used both accounts, or could now"`
}

// pairing is the earlier acts that must be other people's than an answer.
type pairing struct {
	step    access.Step
	earlier []record.Act
}

// pairingOf returns whose work an answer confirms or countersigns. The applicant counts for a witness. For other stages that exclude him
// the case is only marked: that is a rule against conflicts of interest, and would stop all work in a new district.
func (m Loaded) pairingOf(t record.Task, c procedure.Command) pairing {
	p := pairing{step: access.Step{Title: t.Title, Case: t.Case, Unit: m.Case.Unit}}
	if c.Action != procedure.ActAnswer || c.Answer == procedure.Return || t.Owner != nil || t.Added != "" { // advice decides nothing
		return p
	}
	add := func(o record.Task) {
		if o.ActorUser != "" && o.ClosedAt != nil {
			p.earlier = append(p.earlier, record.Act{User: o.ActorUser, At: *o.ClosedAt})
		}
	}
	stage, _ := m.proc.Stage(t.Stage)
	for _, confirmed := range stage.Confirms {
		add(m.lastAnswered(confirmed))
	}
	for _, o := range m.Tasks {
		if t.Sign.Cosigned() && o.Stage == t.Stage && o.Round == t.Round && o.State == record.TaskDone && o.Added == "" {
			add(o)
		}
	}
	if applicant := m.recusal(t.Stage).Applicant; applicant != nil && applicant.User != "" && len(p.earlier) == 0 {
		p.earlier, p.step.MarkOnly = []record.Act{{User: applicant.User, At: m.Case.StartedAt}}, stage.Seat.Role != procedure.Witness
	}
	return p
}

// accountNotes returns the marks of a case, one note for each change to an account, after a warning about steps still to come.
func (s *Service) accountNotes(ctx context.Context, m Loaded) ([]AccountNote, error) {
	notes, err := s.warnOfEnterers(ctx, m)
	if err != nil {
		return nil, err
	}
	marks, err := s.Access.Reader.ControlMarks(ctx, m.Case.Number)
	for len(marks) > 0 {
		c := marks[0].Control
		var steps, shared []string
		for ; len(marks) > 0 && marks[0].Control.ID == c.ID; marks = marks[1:] {
			if steps = append(steps, marks[0].Step); marks[0].Shared {
				shared = append(shared, marks[0].Step)
			}
		}
		text := c.Sentence() + "，此后用于「" + strings.Join(slices.Compact(steps), "」「") + "」。"
		if len(shared) > 0 {
			text += "「" + strings.Join(shared, "」「") + "」的两个账号当时可能在同一个人手里；那时还没有分别任命系统管理、运行监控、审计，系统没有拦下。"
		}
		if c.VerifierName != "" {
			text += c.VerifierName + "已核实本人。"
		}
		notes = append(notes, AccountNote{Text: text, Warning: len(shared) > 0})
	}
	return notes, err
}

// warnOfEnterers warns, while a vote or an election runs, that those who will enter its ballots do not count as two people yet.
func (s *Service) warnOfEnterers(ctx context.Context, m Loaded) ([]AccountNote, error) {
	if len(m.proc.Witnesses) == 0 || !m.Case.State.Open() {
		return nil, nil
	}
	area, err := s.Access.AreaOfUnit(ctx, m.Case.Unit)
	if err != nil {
		return nil, err
	}
	enterers, units := access.Enterers(m.proc), []string{m.Case.Unit}
	for _, t := range m.Tasks {
		if slices.Contains(enterers, t.Holder.Role) && !slices.Contains(units, t.Holder.Unit) {
			units = append(units, t.Holder.Unit)
		}
	}
	var shared []record.Control
	people := map[string]access.Controllers{}
	for _, unit := range units {
		users, err := s.Reader.Users(ctx, record.UserFilter{Unit: unit, InUse: true})
		if err != nil {
			return nil, err
		}
		enters := func(p record.Post) bool {
			return p.Unit == unit && slices.Contains(enterers, p.Role) && (p.To == "" || p.To >= s.Clock.Today())
		}
		for _, u := range users {
			if people[u.ID] != nil || !slices.ContainsFunc(u.Posts, enters) {
				continue
			}
			controllers, err := s.Access.ControllersOf(ctx, area, record.Act{User: u.ID})
			if err != nil {
				return nil, err
			}
			for _, other := range people {
				through, _ := controllers.Shared(other)
				shared = append(shared, through...)
			}
			people[u.ID] = controllers
		}
	}
	if len(shared) == 0 {
		return nil, nil
	}
	separated, err := s.Access.DutiesSeparated(ctx, area)
	if err != nil || !separated {
		return nil, err
	}
	return []AccountNote{{Warning: true, Text: "录入和监票须由两个人办理，这些账号还不能算作两个人：" + access.DescribeControls(access.DistinctControls(shared)) +
		"。请在计票以前，请审计或者运行监控在「运行监控」的「核实本人」里确认。"}}, nil
}
