package cases

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

// An amendment (变更) is a new decision that changes a running case, such as moving an election day. This file works
// out which amendments are possible in a case now, and who may make them.

// loadAmendmentState returns the case with amendState loaded (waits, rule pack figures, units), or unchanged if the
// case cannot be amended.
func (s *Service) loadAmendmentState(ctx context.Context, loaded Loaded) (Loaded, error) {
	amendments := loaded.Proc.Amendments()
	if len(amendments) == 0 || !loaded.Case.State.Open() {
		return loaded, nil
	}

	var err error
	if loaded.amendState.waits, err = s.Lists.OpenWaits(ctx, []string{loaded.Case.Number}); err != nil {
		return loaded, err
	}
	if loaded.amendState.ruledOut, err = s.findRuledOutAmendments(ctx, loaded); err != nil {
		return loaded, err
	}

	units := loaded.Who.Units()
	if slices.ContainsFunc(amendments, func(s procedure.Stage) bool {
		return s.Amends.Figure != "" || s.Seat.Where == procedure.AtStreets
	}) {
		filing, err := s.Filed(ctx, loaded.Case.Number)
		if err != nil {
			return loaded, err
		}
		var facts struct{ Community string }
		_ = json.Unmarshal(filing.Facts, &facts) // other cases are not about one community
		loaded.amendState.figures, loaded.amendState.street = filing.Figures, units[units[facts.Community].Parent]
	}

	if loaded.amendState.streets, err = s.findPresentStreets(ctx, loaded); err != nil {
		return loaded, err
	}
	if filer := units[loaded.Case.Unit]; filer.Level == procedure.Community {
		loaded.amendState.filersStreet = filer.Parent
	}
	codes := []string{loaded.Case.Unit}
	if loaded.Proc.Clerks.HoldTasks {
		codes = append(codes, loaded.clerkUnit.Code)
	}
	for _, t := range loaded.Tasks {
		codes = append(codes, assignedPost(loaded.Tasks, t).Unit) // being handed a task makes nobody a decider
	}

	// before their ancestors: the case knows a merged unit by its own code, not its successor's
	loaded.amendState.units = slices.Clone(codes)
	for _, code := range codes {
		above := strings.Split(strings.Trim(units[code].Path, "/"), "/")
		loaded.amendState.units = record.AppendOnce(loaded.amendState.units, above...)
	}

	if loaded.amendState.standIns, err = s.findStandIns(ctx, loaded); err != nil {
		return loaded, err
	}
	return loaded, s.addClerkedStandIns(ctx, loaded)
}

// findPresentStreets returns the codes of the streets to which the communities of a definition's case belong today, if
// they decide some amendment.
func (s *Service) findPresentStreets(ctx context.Context, loaded Loaded) (streets []string, _ error) {
	isAtStreets := func(seat procedure.Seat) bool { return seat.Where == procedure.AtStreets }
	if loaded.Proc.Definition == "" || !slices.ContainsFunc(loaded.Proc.Amendments(), func(s procedure.Stage) bool {
		return isAtStreets(s.Seat) || slices.ContainsFunc(s.Amends.Also, isAtStreets)
	}) {
		return nil, nil
	}

	events, err := s.Reader.Events(ctx, loaded.Case.Number, 0, 0)
	if err != nil {
		return nil, err
	}
	filing, err := s.FilingWithCurrentFacts(ctx, events)
	if err != nil {
		return nil, err
	}
	var facts flow.Facts
	_ = json.Unmarshal(filing.Facts, &facts) // the intake has written them

	units := loaded.Who.Units()
	for _, community := range facts.Communities {
		for code := range strings.SplitSeq(units[community].Path, "/") {
			if units[code].Level == procedure.Street {
				streets = record.AppendOnce(streets, code)
			}
		}
	}
	return streets, nil
}

// blockOvertakenAnswers blocks the answers of an open amendment whose condition a stage's later answer has made false.
// The workflow tests the conditions only when it opens the task, and the case goes on meanwhile.
func (s *Service) blockOvertakenAnswers(
	ctx context.Context, p procedure.Procedure, tasks []record.Task, t record.Task,
	blockers map[procedure.Answer]Blocker,
) error {
	if stage, _ := p.Stage(t.Stage); stage.Amends == nil || p.Definition == "" {
		return nil
	}
	d, err := s.loadDefinition(ctx, record.Case{Kind: p.Kind, Version: p.Version})
	if err != nil {
		return err
	}

	decided := map[string]record.Task{} // the latest task of each stage whose result is the answer to one task
	for _, o := range tasks {
		isOneOfSeveral := o.Sign.IsCosigned() || o.Sign == procedure.Collect || strings.Contains(o.Lane, ".")
		if o.IsDeciding() && !isOneOfSeveral && (o.Answer != "" || o.Unfinished()) {
			decided[o.Stage] = o
		}
	}

	for _, answer := range d.Stage(t.Stage).Answers {
		for _, test := range answer.When {
			last := decided[test.Of]
			known := flow.Values{{Name: test.Of, Is: string(last.Answer)}}
			if last.Answer != "" && len(test.Or) == 0 && !known.Hold([]flow.Test{test}) {
				blockers[answer.Answer] = Blocker{Why: procedure.Conflictf("amend.overtaken",
					"「%s」已办理，不能再选择「%s」。请「取消办理」后重新登记。", last.Title, answer.Label)}
			}
		}
	}
	return nil
}

// findRuledOutAmendments returns, by stage, the intake's refusals of the answer that makes an amendment.
func (s *Service) findRuledOutAmendments(ctx context.Context, loaded Loaded) (map[string]*procedure.Error, error) {
	refuse, ruledOut := s.Intakes[loaded.Case.Kind].RefusedAnswers, map[string]*procedure.Error{}
	if refuse == nil {
		return nil, nil
	}
	for _, stage := range loaded.Proc.Amendments() {
		refused, err := refuse(ctx, loaded.Case.Number, stage.Name, loaded.Now)
		if err != nil {
			return nil, err
		}
		ruledOut[stage.Name] = refused[procedure.Submit]
	}
	return ruledOut, nil
}

// amendmentState is the data that decides whether an amendment is possible, and who may make it.
type amendmentState struct {
	waits   []record.Wait
	figures map[string]int64
	units   []string // codes of the units that took part in the case, and of their ancestors
	// street is the one to which the case's community belongs today; zero if the case is not about one community.
	street record.Unit
	// streets are the result of findPresentStreets.
	streets []string
	// filersStreet is the code of the present street of the community that has filed the case, or "".
	filersStreet string
	// ruledOut says, by stage, why an amendment cannot be made in this case at all.
	ruledOut map[string]*procedure.Error
	// standIns are the result of findStandIns and addClerkedStandIns.
	standIns map[string]procedure.Actor
}

// decidingUnits returns the codes of the units whose post of this seat may decide an amendment. For an AtStreets seat
// that is the present street of the case's community, if there is one. Otherwise they are the units that took part in
// the case, and their ancestors.
func (w amendmentState) decidingUnits(seat procedure.Seat) []string {
	if seat.Where == procedure.AtStreets && len(w.streets) > 0 {
		return w.streets
	}
	if seat.Where == procedure.AtStreets && w.street.Code != "" {
		return []string{w.street.Code}
	}
	// The filer's present street comes first, because the workflow no longer asks a street that has been merged.
	if seat.Where == procedure.AtStreets && w.filersStreet != "" {
		return append([]string{w.filersStreet}, w.units...)
	}
	return w.units
}

// amendmentActions returns an action for each amendment of the procedure, refused unless the user holds
// the deciding post.
func (loaded Loaded) amendmentActions() (actions []Action) {
	for _, stage := range loaded.Proc.Amendments() {
		o := Action{
			ActionView: ActionView{
				Action: procedure.ActAmend,
				Stage:  stage.Name,
				Label:  stage.Title,
				Next:   "下一步：填写变更的内容和理由，提交后生效。",
			},
		}

		by := loaded.amendmentActor(stage.Name)
		seat, snapshot := stage.DeciderFor(loaded.amendState.figures, by.Role), *loaded.Snapshot
		snapshot.Units = loaded.amendState.decidingUnits(seat)
		c := procedure.Command{Action: o.Action, Stage: o.Stage, Actor: by}
		no := snapshot.May(c)
		if by.Role.StandsInFor(seat.Role) && by != loaded.amendState.standIns[stage.Name] {
			no = procedure.NotDecider(stage, seat)
		}

		o.Irrelevant = stage.Amends.Executing && no != nil
		street := loaded.amendState.street.Name
		if no != nil && no.Code == procedure.NotDecider(stage, seat).Code && seat.Where == procedure.AtStreets &&
			street != "" {
			no = procedure.Errorf(no.Kind, no.Code, "「%s」由社区当前所属的%s决定，请联系其%s。",
				stage.Title, street, seat.Role.Title())
		}

		actions = append(actions,
			o.withRefusal(no).withRefusal(loaded.requirePost(c)).withRefusal(loaded.amendState.ruledOut[stage.Name]))
	}
	return actions
}

func (loaded Loaded) findAmendmentAction(stage string) (Action, error) {
	actions := loaded.WithSnapshot().amendmentActions()
	i := slices.IndexFunc(actions, func(o Action) bool { return o.Stage == stage })
	if i < 0 {
		return Action{}, procedure.NoAmendment(loaded.Proc)
	}
	return actions[i], nil
}

// amendmentActor returns the actor as which the user opens an amendment: in the deciding post if possible,
// otherwise in the active one.
func (loaded Loaded) amendmentActor(name string) procedure.Actor {
	stage, _ := loaded.Proc.Stage(name)
	if by, isFiler := loaded.applicantActor(); isFiler && stage.Seat.Where == procedure.AtFiler {
		return by
	}

	for _, seat := range append([]procedure.Seat{stage.Decider(loaded.amendState.figures)}, stage.Amends.Also...) {
		for _, unit := range loaded.amendState.decidingUnits(seat) {
			if a, ok := loaded.Who.ActorFor(procedure.Holder{Unit: unit, Role: seat.Role}, loaded.Case.Kind); ok {
				return a
			}
			a, ok := loaded.Who.ActorFor(procedure.Holder{Unit: unit, Role: stage.Fallback}, loaded.Case.Kind)
			if ok && stage.Fallback != "" {
				return a
			}
		}
	}

	if head, standsIn := loaded.amendState.standIns[name]; standsIn {
		return head
	}

	if stage.Amends.ByAgent {
		a, ok := loaded.Who.ActorFor(procedure.Holder{
			Unit: loaded.Case.Unit,
			Role: procedure.PurchaseAgent,
		}, loaded.Case.Kind)
		if ok {
			return a
		}
	}

	return loaded.Who.Actor()
}

// findOpenTask returns the id of a stage's first unfinished task, or "". It skips the tasks that users have
// added to the stage.
func (s *Service) findOpenTask(ctx context.Context, scope record.Scope, number, stage string) (string, error) {
	desk, err := s.Reader.CurrentDesk(ctx, scope, number)
	i := slices.IndexFunc(desk.Tasks, func(t record.Task) bool {
		return t.Stage == stage && t.Added == "" && t.Unfinished()
	})
	if i >= 0 {
		return desk.Tasks[i].ID, nil
	}
	return "", err
}
