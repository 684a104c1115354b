package cases

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Some steps need two different people, such as one who acts and one who confirms. This file finds the earlier acts
// that a step must be compared with, to detect that one person may control both accounts.

// AccountNote warns the readers of a case that one person could have used two accounts of a step, or could now.
type AccountNote struct {
	Text    string `json:"text" doc:"the note, in Chinese"`
	Warning bool   `json:"warning,omitempty" doc:"whether one person could have used both accounts, or could now"`
	Blocks  bool   `json:"blocks,omitempty" doc:"whether a coming step will be refused until the accounts are verified"`
}

// twoPersonStep is a step that needs two people, with the earlier acts that another person must have done.
type twoPersonStep struct {
	step    access.Step
	earlier []record.Act
}

// twoPersonStepOf returns the two-person check for command c on t: its strictness, and the earlier acts that another
// person must have done. These are the answers that t confirms or co-signs, or else the filing, and the work of the
// clerks that t checks. There are no acts unless c is an answer that decides t.
func (loaded Loaded) twoPersonStepOf(t record.Task, c procedure.Command) twoPersonStep {
	p := twoPersonStep{step: access.Step{Title: t.Title, Case: t.Case, Unit: loaded.Case.Unit}}
	if c.Action != procedure.ActAnswer || c.Answer == procedure.Return || !t.IsDeciding() { // advice decides nothing
		return p
	}
	if t.Stage == procedure.ConfirmationStage && loaded.Case.Correction != nil {
		return loaded.proposalAsAct(t)
	}

	add := func(o record.Task) {
		if o.ActorUser != "" && o.ClosedAt != nil {
			p.earlier = append(p.earlier, record.Act{User: o.ActorUser, At: *o.ClosedAt})
		}
	}

	stage, _ := loaded.Proc.Stage(t.Stage)
	for _, confirmed := range stage.Confirms {
		add(loaded.lastAnswered(confirmed))
	}
	for _, author := range loaded.recusedAuthors(stage) {
		if stage.Approves && author.Stage != "" {
			p.earlier = append(p.earlier, record.Act{User: author.By.User, At: author.At})
		}
	}

	isCallBack := slices.ContainsFunc(stage.Options, procedure.Option.IsCallBack)
	if len(p.earlier) == 0 || stage.Approves || isCallBack {
		p.step.Strictness = access.RefuseResets
	}

	for _, o := range loaded.Tasks {
		if t.Sign.IsCosigned() && o.Stage == t.Stage && o.Round == t.Round && o.State == record.TaskDone &&
			o.Added == "" {
			add(o)
		}
	}

	if applicant := loaded.stageRecusal(t.Stage).Applicant; applicant != nil && applicant.User != "" &&
		len(p.earlier) == 0 {
		p.earlier = []record.Act{{User: applicant.User, At: loaded.Case.StartedAt}}
		p.step.Strictness = loaded.strictnessTowardsApplicant(t, stage)
	}

	if loaded.Proc.Clerks.IsCheckedAt(stage) {
		p.earlier = append(p.earlier, slicex.FlatMap(loaded.clerks, clerkActs)...)
	}

	return p
}

// clerkActs returns the beginning and the end of a clerk's work, or the present if nobody has ended it.
func clerkActs(clerk record.Clerk) []record.Act {
	last := record.Act{User: clerk.User}
	if clerk.EndedAt != nil {
		last.At = *clerk.EndedAt
	}
	return []record.Act{{User: clerk.User, At: clerk.NamedAt}, last}
}

// strictnessTowardsApplicant returns when to refuse an answer to t from an account that the applicant may control.
// Only a witness of a vote is ever refused. At other stages recusal guards against conflicts of interest, and the
// case only gets a warning.
func (loaded Loaded) strictnessTowardsApplicant(t record.Task, stage procedure.Stage) access.Strictness {
	switch {
	case stage.Seat.Role != procedure.Witness:
		return access.RefuseNever
	case t.Sign.IsCosigned(), loaded.Proc.Definition != "" && !stage.EditsForm:
		// Here the witness only signs, and enters no count.
		return access.RefuseResets
	}
	return access.RefuseAlways
}

// accountNotes returns warnings that one person may control two accounts in a case. They concern the accounts that will
// enter its ballots, and the accounts that took part in a two-person step and whose owners have not been verified
// (身份核实) since.
func (s *Service) accountNotes(ctx context.Context, loaded Loaded) ([]AccountNote, error) {
	notes, err := s.ballotEntryNotes(ctx, loaded)
	if err != nil {
		return nil, err
	}

	marks, err := s.Access.Reader.ControlMarks(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}

	var steps, controls []string
	for _, mark := range marks {
		if c := mark.Control; c.Cleared.IsZero() && (!c.Initial || !loaded.admitsNewAccounts(mark.Step)) {
			steps, controls = append(steps, mark.Step), append(controls, c.Sentence())
		}
	}

	if len(steps) == 0 {
		return notes, nil
	}
	slices.Sort(steps)
	text := "办理「" + strings.Join(slices.Compact(steps), "」「") +
		"」的账号和另一位经办人的账号，当时可能由同一人控制：" + strings.Join(slices.Compact(controls), "；") + "。"
	return append(notes, AccountNote{Text: text, Warning: true}), nil
}

// admitsNewAccounts reports whether a task with the given title may be answered from a newly created account that
// another participant may control, as in a co-signing or an approval. accountNotes then hides the stored marks
// about such accounts.
func (loaded Loaded) admitsNewAccounts(title string) bool {
	return slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
		return t.Title == title &&
			loaded.twoPersonStepOf(t,
				procedure.Command{Action: procedure.ActAnswer}).step.Strictness != access.RefuseAlways
	})
}

// ballotEntryNotes returns a warning if one person may control two of the accounts that will enter a running poll's or
// election's ballots. It returns nil where separation of duties is not enforced.
func (s *Service) ballotEntryNotes(ctx context.Context, loaded Loaded) ([]AccountNote, error) {
	if len(loaded.Proc.Witnesses) == 0 || !loaded.Case.State.Open() {
		return nil, nil
	}

	area, err := s.Access.AreaOfUnit(ctx, loaded.Case.Unit)
	if err != nil {
		return nil, err
	}

	enterers, units := access.Enterers(loaded.Proc), []string{loaded.Case.Unit}
	for _, t := range loaded.Tasks {
		if slices.Contains(enterers, t.Holder.Role) && !slices.Contains(units, t.Holder.Unit) {
			units = append(units, t.Holder.Unit)
		}
	}

	var shared []record.Control
	people := map[string]access.Controllers{}
	for _, unit := range units {
		users, err := s.People.Users(ctx, record.UserFilter{Unit: unit, InUse: true})
		if err != nil {
			return nil, err
		}

		enters := func(p record.Post) bool {
			return p.Unit == unit && slices.Contains(enterers, p.Role) && (p.To == "" || p.To >= s.Clock.Today())
		}
		for _, u := range users {
			isEnterer := slices.ContainsFunc(u.Posts, enters) || isActiveClerk(loaded.clerks, u.ID)
			if people[u.ID] != nil || !isEnterer {
				continue
			}
			controllers, err := s.Access.ControllersOf(ctx, area, record.Act{User: u.ID})
			if err != nil {
				return nil, err
			}
			for _, other := range people {
				through, _ := controllers.SharedWith(other)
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

	var names []string
	for _, c := range access.DistinctControls(shared) {
		names = record.AppendOnce(names, c.Name)
	}
	text := "录入和监票须由两人办理。" + strings.Join(names, "、") +
		"的账号由同一人新建或重置，暂视为同一人使用。请在计票前联系审计或运行监控人员完成「身份核实」。"
	return []AccountNote{{Text: text, Warning: true, Blocks: true}}, nil
}
