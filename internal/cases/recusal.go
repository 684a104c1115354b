package cases

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// HandedTask is an open task of a departing user, to be handed over.
type HandedTask struct {
	Task    string `json:"task"`
	Case    string `json:"case"`
	Title   string `json:"title"`
	Day     string `json:"day,omitempty"`
	Named   bool   `json:"named,omitempty" doc:"he holds it by name; otherwise it goes with its post"`
	Pending bool   `json:"pending,omitempty" doc:"it is transferred when the engine answers"`
	Refused string `json:"refused,omitempty" doc:"why it has stayed with him"`
	Unit    string `json:"-"` // the holder's unit, or its successor

	Role procedure.Role `json:"-"` // the holder's
}

// This file enforces recusal (回避) on requests: who may not act on a task, and to whom it may not be given.
// seating.go reassigns the tasks.

// loadParties returns the parties that a case's form names, and their units' staff since the filing. read returns the form.
// The result is nil if no stage of the procedure excludes parties.
func (s *Service) loadParties(ctx context.Context, kind procedure.Procedure, number string, read func() (json.RawMessage, error)) ([]procedure.Party, error) {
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
	return s.withPastStaff(ctx, number, parties)
}

// loadCorrectors returns the correctors of a case, each without the clerical fields, and without the money, for which loadAuthors answers.
func (s *Service) loadCorrectors(ctx context.Context, m Loaded) ([]procedure.Corrector, error) {
	if len(m.Case.Correctors) == 0 {
		return nil, nil
	}
	intake, err := s.IntakeOf(ctx, m.proc)
	omitted := slices.Concat(intake.Corrections.Clerical, m.proc.TypedMoney())
	isOmitted := func(field string) bool { return slices.Contains(omitted, field) }
	return slicex.Map(m.Case.Correctors, func(c procedure.Corrector) procedure.Corrector {
		c.Fields = slices.DeleteFunc(slices.Clone(c.Fields), isOmitted)
		return c
	}), err
}

// stageRecusal returns who is excluded from a stage. Depending on the stage, these are the applicant, the parties to the case, the users
// whose amounts, work or corrections it confirms, and those who answered for the community whose election it judges.
func (m Loaded) stageRecusal(name string) procedure.Recusal {
	stage, known := m.proc.Stage(name)
	if !known {
		return procedure.Recusal{}
	}
	r := procedure.NewRecusal(m.Case.Filer(), m.proc.ExcludesApplicant(stage, m.Case.InitiatorRole), stage.Excludes, m.parties)
	r.Parties = append(r.Parties, m.authorsAsParties(stage, r.Applicant)...)
	for _, confirmed := range stage.Confirms {
		r.Parties = append(r.Parties, answerersAsParties(m.lastAnswered(confirmed))...)
	}
	for _, c := range m.correctors {
		isApplicant := r.Applicant != nil && r.Applicant.User == c.User
		if !isApplicant && m.proc.ExcludesCorrector(stage, c) {
			r.Parties = append(r.Parties, procedure.Party{User: c.User, Why: "更正过这一步要审批的内容"})
		}
	}
	if p := m.Case.Correction; p != nil && name == procedure.ConfirmationStage {
		r.Parties = append(r.Parties, proposersAsParties(p.By)...)
	}
	if slices.Contains(stage.Excludes, procedure.Electing) {
		r.Parties = append(r.Parties, m.communityAnswerers()...)
	}
	return r
}

// communityAnswerers returns, as parties, the community's own people who answered a task for it, but not added signers.
// Even after leaving, they may not judge its election.
func (m Loaded) communityAnswerers() (parties []procedure.Party) {
	for _, t := range m.Tasks {
		post := t.Post()
		if t.State == record.TaskDone && t.Added == "" && post.Role.Level() == procedure.Community && t.Holder.Unit == post.Unit {
			parties = append(parties, answerersAsParties(t)...)
		}
	}
	return parties
}

// lastAnswered returns the task of a stage that was answered last, not counting added signers, or the zero Task if there is none.
func (m Loaded) lastAnswered(stage string) record.Task {
	var last record.Task
	for _, t := range m.Tasks {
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

// checkStageRecusal refuses if the user, a person who holds the session's API token, or the user whom by represents is recused
// from a stage. All their posts count, not only the active one. postUnit is the unit of the post to which the stage is assigned.
// A token holder counts as the applicant only if that person filed the case or was represented in filing it.
func (m Loaded) checkStageRecusal(by procedure.Actor, stage, postUnit string) *procedure.Error {
	r := m.stageRecusal(stage)
	s, _ := m.proc.Stage(stage)
	if why := r.Reason(newPerson(m.who.User.ID, m.who.User.Name, m.who.Posts), postUnit); why != "" {
		return procedure.MustRecuse("您", why, s.Title)
	}
	if m.who.Service != nil && r.Applicant != nil { // a system may answer in a case that it or its unit has filed
		r.Applicant = &procedure.Actor{User: r.Applicant.User, For: r.Applicant.For}
	}
	for _, h := range m.who.TokenHolders {
		if why := r.Reason(newPerson(h.User.ID, h.User.Name, h.Posts), postUnit); why != "" {
			return procedure.MustRecuse("掌握这个令牌的人", why, s.Title)
		}
	}
	for _, d := range m.who.Represents {
		if why := r.Reason(newPerson(d.From, d.FromName, d.Posts), postUnit); d.From == by.For && why != "" {
			return procedure.MustRecuse("您代理的"+d.Delegator(), why, s.Title)
		}
	}
	return nil
}

// checkTaskRecusal returns a refusal if the user must be recused from a task.
func (m Loaded) checkTaskRecusal(t record.Task) *procedure.Error {
	return m.checkStageRecusal(m.actorForTask(t), t.Stage, assignedPost(m.Tasks, t).Unit)
}

// decidingActions are the actions on a task that decide it, or choose who does.
var decidingActions = []procedure.Action{procedure.ActAnswer, procedure.ActTransfer, procedure.ActDelegate, procedure.ActAddBefore, procedure.ActAddAfter,
	procedure.ActRemoveSigner, procedure.ActSendBack}

// checkServerRules returns why a command on a task is refused by the checks that only the server makes, not the workflow: recusal, and
// limits on transfers and added signers. It checks only decidingActions.
func (m Loaded) checkServerRules(c procedure.Command) *procedure.Error {
	i := slices.IndexFunc(m.Tasks, func(t record.Task) bool { return t.ID == c.Task })
	if i < 0 || !slices.Contains(decidingActions, c.Action) {
		return nil
	}
	t := m.Tasks[i]
	if c.Action == procedure.ActTransfer && t.Holder.IsMissing() && t.Sign != procedure.Single && t.Sign != procedure.Any {
		return procedure.Conflictf("transfer.cosigned", "「%s」须由每个设有「%s」岗位的单位分别办理，不能改派给一家。请系统管理员任命，任命后待办自动送达每个任职的单位。",
			t.Title, t.Holder.Role.Title())
	}
	// The form of an answer is in force at once, and an optional stage can end before the added signer has acted.
	stage, _ := m.proc.Stage(t.Stage)
	if c.Action == procedure.ActAddAfter && (stage.Irrevocable || (stage.Optional && stage.EditsForm)) {
		return procedure.NoSignerAfter(stage)
	}
	return m.checkTaskRecusal(t)
}

// CheckRecusal returns an error if the session must recuse itself from a stage of a case that it sees. It is for routes
// that do a stage's work outside its task, such as entering count sheets and issuing ballot papers.
func (s *Service) CheckRecusal(ctx context.Context, number, stage string) error {
	m, err := s.loadWithoutDeadlines(ctx, number)
	if err != nil {
		return err
	}
	postUnit := m.who.Active.Unit
	for _, t := range m.Tasks {
		if t.Stage == stage {
			postUnit = assignedPost(m.Tasks, t).Unit
		}
	}
	if no := m.checkStageRecusal(m.who.Actor(), stage, postUnit); no != nil {
		return no
	}
	return nil
}

// newSeating returns the rules for choosing today's holders of a stage, with its recusals.
func (s *Service) newSeating(m Loaded, name string, staffing procedure.Staffing) procedure.Seating {
	stage, _ := m.proc.Stage(name)
	return procedure.Seating{Staffing: staffing, District: m.Case.District, Initiator: m.Case.Unit, Day: s.Clock.Today(), Recusal: m.stageRecusal(name),
		Sign: stage.Sign, Above: stage.EscalateTo, OtherLeader: stage.OtherLeader}
}

// checkTargetLevel refuses c if its target unit is of a level (community, street, department) at which the role to.Role does not exist.
// It checks nothing if the target is a named person, if to is nil, or if to.Levels is set.
func checkTargetLevel(to *procedure.Addressee, c procedure.Command) error {
	if to == nil || len(to.Levels) > 0 || c.Target.User != "" { // a person who is named holds the post
		return nil
	}
	want := to.Role.Level()
	if c.Level == want || (want == procedure.Department && c.Level != procedure.Street && c.Level != procedure.Community) {
		return nil
	}
	return procedure.Invalidf("target.level", "%s是%s，不设%s。请选择一个%s；要交给%s的，请选择相应的答复。",
		c.Target.UnitName, c.Level.Title(), to.Role.Title(), want.Title(), c.Level.Title())
}

// checkTarget refuses c if its target is recused from t's stage or, for an answer, from a stage that the target would hold. It also
// refuses a transfer to a holder who has another task of the same co-signing.
func (s *Service) checkTarget(ctx context.Context, m Loaded, t record.Task, c procedure.Command) error {
	if c.Target == nil {
		return nil
	}
	if c.Action == procedure.ActTransfer {
		if err := s.checkCosigner(ctx, m, t, *c.Target); err != nil {
			return err
		}
	}
	option, _ := procedure.Stage{Options: t.Options}.Option(c.Answer)
	stages := m.proc.Stages
	if confirmation, _ := m.proc.Stage(procedure.ConfirmationStage); t.Stage == confirmation.Name {
		stages = []procedure.Stage{confirmation}
	}
	for _, stage := range stages {
		gets, postUnit := stage.Name == t.Stage, assignedPost(m.Tasks, t).Unit
		if c.Action == procedure.ActAnswer {
			named := (option.To != nil && stage.Seat.Role == option.To.Role) || slices.Contains(option.Then, stage.Name)
			gets, postUnit = named && stage.Seat.Where == procedure.AtTarget, c.Target.Unit
		}
		if !gets {
			continue
		}
		_, why, err := s.newSeating(m, stage.Name, s.People).Check(ctx, *c.Target, postUnit)
		if err != nil {
			return err
		}
		if why != "" {
			return procedure.TargetRecused(*c.Target, why, stage.Title)
		}
	}
	return nil
}

// CheckSuccessor returns a refusal if the holder to may not take over (交接) task h, because to is recused from it or has another task of
// the same co-signing. It applies no scope: the administrator need not see the case.
func (s *Service) CheckSuccessor(ctx context.Context, h HandedTask, to procedure.Holder) error {
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, h.Case)
	if err != nil {
		return err
	}
	m, err := s.loadFrom(ctx, desk)
	i := slices.IndexFunc(m.Tasks, func(t record.Task) bool { return t.ID == h.Task })
	if err != nil || i < 0 {
		return err
	}
	return s.checkTarget(ctx, m, m.Tasks[i], procedure.Command{Action: procedure.ActTransfer, Target: &to})
}
