package cases

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// HandedTask is an open task of a departing user, to be handed over.
type HandedTask struct {
	Task    string `json:"task"`
	Case    string `json:"case"`
	Title   string `json:"title"`
	Day     string `json:"day,omitempty"`
	Named   bool   `json:"named,omitempty" doc:"whether the user holds the task by name; otherwise it goes with its post"`
	Pending bool   `json:"pending,omitempty" doc:"whether the transfer waits for the engine's answer"`
	Refused string `json:"refused,omitempty" doc:"the reason why the task has stayed with the user"`
	Unit    string `json:"-"` // the holder's unit, or its successor

	Role procedure.Role `json:"-"` // the holder's
}

// Recusal (回避) bars people with an interest in a case, its parties, from the stages that judge it. This file
// enforces it on requests: who may not act on a task, and to whom it may not be given. seating.go reassigns the
// tasks.

// loadParties returns the parties that a case's form names, their units' staff since the filing, and those of
// Extension.Parties. read returns the form. The result is nil if no stage of the procedure excludes parties.
func (s *Service) loadParties(
	ctx context.Context, kind procedure.Procedure, number string, read func() (json.RawMessage, error),
) ([]procedure.Party, error) {
	parties, err := s.listNamedParties(ctx, kind, read)
	if err != nil {
		return nil, err
	}

	if ofModule := s.ExtensionOf(kind).Parties; ofModule != nil {
		more, err := ofModule(ctx, kind, number)
		if err != nil {
			return nil, err
		}
		parties = append(parties, more...)
	}
	return s.withPastStaff(ctx, number, parties)
}

// listNamedParties returns the parties as the form names them, or none if no stage excludes a party.
func (s *Service) listNamedParties(
	ctx context.Context, kind procedure.Procedure, read func() (json.RawMessage, error),
) ([]procedure.Party, error) {
	if !slices.ContainsFunc(kind.Stages, func(s procedure.Stage) bool { return len(s.Excludes) > 0 }) {
		return nil, nil
	}

	intake, err := s.IntakeOf(ctx, kind)
	if err != nil || intake.Parties == nil {
		return nil, err
	}
	current, err := read()
	if err != nil {
		return nil, err
	}

	parties, err := intake.Parties(ctx, current)
	if err != nil {
		return nil, fmt.Errorf("parties of a case of %s: %w", kind.Kind, err)
	}
	return parties, nil
}

// loadCorrectors returns the correctors of a case, each without the clerical fields, and without the money, for which
// loadAuthors answers.
func (s *Service) loadCorrectors(ctx context.Context, loaded Loaded) ([]procedure.Corrector, error) {
	if len(loaded.Case.Correctors) == 0 {
		return nil, nil
	}
	intake, err := s.IntakeOf(ctx, loaded.Proc)
	omitted := slices.Concat(intake.Corrections.Clerical, loaded.Proc.TypedMoney())
	isOmitted := func(field string) bool { return slices.Contains(omitted, field) }
	return slicex.Map(loaded.Case.Correctors, func(c procedure.Corrector) procedure.Corrector {
		c.Fields = slices.DeleteFunc(slices.Clone(c.Fields), isOmitted)
		return c
	}), err
}

// stageRecusal returns who is excluded from a stage. Depending on the stage, these are the applicant, the parties to
// the case, its clerks, the users whose amounts, work or corrections it confirms, and those who answered for the
// community whose election it judges.
func (loaded Loaded) stageRecusal(name string) procedure.Recusal {
	stage, known := loaded.Proc.Stage(name)
	if !known {
		return procedure.Recusal{}
	}

	r := procedure.NewRecusal(loaded.Case.Filer(), loaded.Proc.ExcludesApplicant(stage, loaded.Case.InitiatorRole),
		stage.Excludes, loaded.Parties)
	r.Parties = append(r.Parties, loaded.authorsAsParties(stage, r.Applicant)...)
	r.Parties = append(r.Parties, loaded.clerksAsParties(stage)...)
	for _, confirmed := range stage.Confirms {
		r.Parties = append(r.Parties, answerersAsParties(loaded.lastAnswered(confirmed))...)
	}

	for _, c := range loaded.correctors {
		isApplicant := r.Applicant != nil && r.Applicant.User == c.User
		if !isApplicant && loaded.Proc.ExcludesCorrector(stage, c) {
			r.Parties = append(r.Parties, procedure.Party{User: c.User, Why: "更正过本环节需审批的内容"})
		}
	}

	if p := loaded.Case.Correction; p != nil && name == procedure.ConfirmationStage {
		r.Parties = append(r.Parties, proposersAsParties(p.By)...)
	}
	if slices.Contains(stage.Excludes, procedure.Electing) {
		r.Parties = append(r.Parties, loaded.communityAnswerers()...)
	}

	return r
}

// communityAnswerers returns, as parties, the community's own people who answered a task for it, but not added signers.
// Even after leaving, they may not judge its election.
func (loaded Loaded) communityAnswerers() (parties []procedure.Party) {
	for _, t := range loaded.Tasks {
		post := t.Post()
		if t.State == record.TaskDone && t.Added == "" && post.Role.Level() == procedure.Community &&
			t.Holder.Unit == post.Unit {
			parties = append(parties, answerersAsParties(t)...)
		}
	}
	return parties
}

// lastAnswered returns the task of a stage that was answered last, not counting added signers, or the zero Task
// if there is none.
func (loaded Loaded) lastAnswered(stage string) record.Task {
	var last record.Task
	for _, t := range loaded.Tasks {
		if t.Stage == stage && t.State == record.TaskDone && t.Added == "" && t.Seq > last.Seq {
			last = t
		}
	}
	return last
}

// answerersAsParties returns the user who answered a task, and the user represented by that answer.
func answerersAsParties(t record.Task) (parties []procedure.Party) {
	for _, user := range []string{t.ActorUser, t.ActorFor} {
		if user != "" {
			parties = append(parties, procedure.Party{User: user, Why: "办理了「" + t.Title + "」"})
		}
	}
	return parties
}

// assignedPost returns the post to which a stage gave a task. For an added signer it is the post of the parent task.
func assignedPost(tasks []record.Task, t record.Task) procedure.Holder {
	if t.Parent == "" {
		return t.Post()
	}
	if i := slices.IndexFunc(tasks, func(o record.Task) bool { return o.ID == t.Parent }); i >= 0 {
		return tasks[i].Post()
	}
	return t.Post()
}

// newPerson returns a user as recusal checks see them: id, name and the units of their posts.
func newPerson(user, name string, posts []record.Post) procedure.Person {
	p := procedure.Person{User: user, Name: name}
	for _, post := range posts {
		p.Units = append(p.Units, post.Unit)
	}
	return p
}

// checkStageRecusal refuses if the user, a person who holds the session's API token, or the user whom by represents
// is recused from a stage. All their posts count, not only the active one. postUnit is the unit of the post to
// which the stage is assigned. A token holder counts as the applicant only if that person filed the case or was
// represented in filing it.
func (loaded Loaded) checkStageRecusal(by procedure.Actor, stage, postUnit string) *procedure.Error {
	r := loaded.stageRecusal(stage)
	s, _ := loaded.Proc.Stage(stage)
	if why := r.Reason(newPerson(loaded.Who.User.ID, loaded.Who.User.Name, loaded.Who.Posts), postUnit); why != "" {
		return procedure.MustRecuse("您", why, s.Title)
	}

	if loaded.Who.Service != nil && r.Applicant != nil { // a system may answer in a case that it or its unit has filed
		r.Applicant = &procedure.Actor{User: r.Applicant.User, For: r.Applicant.For}
	}
	for _, h := range loaded.Who.TokenHolders {
		if why := r.Reason(newPerson(h.User.ID, h.User.Name, h.Posts), postUnit); why != "" {
			return procedure.MustRecuse("该令牌的持有人", why, s.Title)
		}
	}

	for _, d := range loaded.Who.Represents {
		if why := r.Reason(newPerson(d.From, d.FromName, d.Posts), postUnit); d.From == by.For && why != "" {
			return procedure.MustRecuse("您代理的"+d.Delegator(), why, s.Title)
		}
	}

	return nil
}

// checkTaskRecusal returns a refusal if the user must be recused from a task.
func (loaded Loaded) checkTaskRecusal(t record.Task) *procedure.Error {
	return loaded.checkStageRecusal(loaded.ActorForTask(t), t.Stage, assignedPost(loaded.Tasks, t).Unit)
}

// decidingActions are the actions on a task that decide it, or choose who does.
var decidingActions = []procedure.Action{
	procedure.ActAnswer, procedure.ActTransfer, procedure.ActDelegate, procedure.ActAddBefore, procedure.ActAddAfter,
	procedure.ActRemoveSigner, procedure.ActSendBack,
}

// checkServerRules returns why a command on a task is refused by the checks that only the server makes, not the
// workflow: recusal, and limits on transfers and added signers. It checks only decidingActions.
func (loaded Loaded) checkServerRules(c procedure.Command) *procedure.Error {
	i := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool { return t.ID == c.Task })
	if i < 0 || !slices.Contains(decidingActions, c.Action) {
		return nil
	}

	t := loaded.Tasks[i]
	if c.Action == procedure.ActTransfer && t.Holder.IsMissing() && t.Sign != procedure.Single &&
		t.Sign != procedure.Any {
		return procedure.Conflictf("transfer.cosigned",
			"「%s」须由每个设有「%s」岗位的单位分别办理，不得改派给单个单位。请系统管理员任命人员，任命后待办将自动送达相应单位。",
			t.Title, t.Holder.Role.Title())
	}

	// The form of an answer is in force at once, and an optional stage can end before the added signer has acted.
	stage, _ := loaded.Proc.Stage(t.Stage)
	if c.Action == procedure.ActAddAfter && (stage.Irrevocable || (stage.Optional && stage.EditsForm)) {
		return procedure.NoSignerAfter(stage)
	}
	return loaded.checkTaskRecusal(t)
}

// CheckRecusal returns an error if the session must recuse itself from a stage of a case that it sees. It is for routes
// that do a stage's work outside its task, such as entering count sheets and issuing ballot papers.
func (s *Service) CheckRecusal(ctx context.Context, number, stage string) error {
	loaded, err := s.LoadWithoutDeadlines(ctx, number)
	if err != nil {
		return err
	}
	postUnit := loaded.Who.Active.Unit
	for _, t := range loaded.Tasks {
		if t.Stage == stage {
			postUnit = assignedPost(loaded.Tasks, t).Unit
		}
	}
	if no := loaded.checkStageRecusal(loaded.Who.Actor(), stage, postUnit); no != nil {
		return no
	}
	return nil
}

// newSeating returns the rules for choosing today's holders of a stage, with its recusals.
func (s *Service) newSeating(loaded Loaded, name string, staffing procedure.Staffing) procedure.Seating {
	stage, _ := loaded.Proc.Stage(name)
	return procedure.Seating{
		Staffing:    staffing,
		District:    loaded.Case.District,
		Initiator:   loaded.Case.Unit,
		Day:         s.Clock.Today(),
		Recusal:     loaded.stageRecusal(name),
		Sign:        stage.Sign,
		Above:       stage.EscalateTo,
		OtherLeader: stage.OtherLeader,
	}
}

// checkTargetLevel refuses c if its target unit is of a level (community, street, department) at which the role to.Role
// does not exist. It checks nothing if the target is a named person, if to is nil, or if to.Levels is set.
func checkTargetLevel(to *procedure.Addressee, c procedure.Command) error {
	if to == nil || len(to.Levels) > 0 || c.Target.User != "" { // a person who is named holds the post
		return nil
	}
	want := to.Role.Level()
	if c.Level == want ||
		(want == procedure.Department && c.Level != procedure.Street && c.Level != procedure.Community) {
		return nil
	}
	return procedure.Invalidf("target.level", "%s是%s，不设%s。请选择一个%s；需交给%s的，请选择相应的答复。",
		c.Target.UnitName, c.Level.Title(), to.Role.Title(), want.Title(), c.Level.Title())
}

// checkTarget refuses c if its target is recused from t's stage or, for an answer, from a stage that the target would
// hold. It also refuses a transfer to a holder who has another task of the same co-signing.
func (s *Service) checkTarget(ctx context.Context, loaded Loaded, t record.Task, c procedure.Command) error {
	if c.Target == nil {
		return nil
	}

	if c.Action == procedure.ActTransfer {
		if err := s.checkCosigner(ctx, loaded, t, *c.Target); err != nil {
			return err
		}
	}

	option, _ := procedure.Stage{Options: t.Options}.Option(c.Answer)
	stages := loaded.Proc.Stages
	if confirmation, _ := loaded.Proc.Stage(procedure.ConfirmationStage); t.Stage == confirmation.Name {
		stages = []procedure.Stage{confirmation}
	}

	for _, stage := range stages {
		gets, postUnit := stage.Name == t.Stage, assignedPost(loaded.Tasks, t).Unit
		if c.Action == procedure.ActAnswer {
			named := (option.To != nil && stage.Seat.Role == option.To.Role) || slices.Contains(option.Then, stage.Name)
			gets, postUnit = named && stage.Seat.Where == procedure.AtTarget, c.Target.Unit
		}
		if !gets {
			continue
		}
		_, why, err := s.newSeating(loaded, stage.Name, s.People).Check(ctx, *c.Target, postUnit)
		if err != nil {
			return err
		}
		if why != "" {
			return procedure.TargetRecused(*c.Target, why, stage.Title)
		}
	}

	return nil
}

// CheckSuccessor returns a refusal if the holder to may not take over (交接) task h, because to is recused from it or
// has another task of the same co-signing. It applies no scope: the administrator need not see the case.
func (s *Service) CheckSuccessor(ctx context.Context, h HandedTask, to procedure.Holder) error {
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, h.Case)
	if err != nil {
		return err
	}
	loaded, err := s.loadFrom(ctx, desk)
	i := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool { return t.ID == h.Task })
	if err != nil || i < 0 {
		return err
	}
	return s.checkTarget(ctx, loaded, loaded.Tasks[i], procedure.Command{Action: procedure.ActTransfer, Target: &to})
}
