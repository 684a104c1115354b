package election

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/graph"
	"gongzhi/rules"
)

// ShortVersion is the version of an election that asks for a task only where somebody has something to decide or to enter. It takes
// the same steps of the plan and publishes the same notices as the first:
//
//   - An imported roll that nobody has challenged is settled without a task.
//   - The street's vetting publishes the nominees.
//   - One answer publishes the final list, the polling places and the proxies so far.
//   - A candidate's withdrawal is an amendment.
//   - The count goes to the witness once the sheets agree.
//   - The residents' committee records the handover and the supervisors, without waiting for the street's review.
const ShortVersion = 2

// IsShort reports whether the election has the steps of ShortVersion.
func (f Form) IsShort() bool { return f.Version >= ShortVersion }

// IsShort reports whether the election has the steps of ShortVersion.
func (f Facts) IsShort() bool { return f.Version >= ShortVersion }

// WaitRollAnswers is the wait for the last day on which objections to the roll are answered. An objection that was handed in
// on the last day for them can still be recorded then.
const WaitRollAnswers = "roll_answers"

var shortSteps = newShortSteps()

func newShortSteps() *procedure.SecondSteps {
	stages := []procedure.Stage{shortMeetingNotice(), shortCorrectRoll(), shortVetting(), shortFinal(), shortStandDown(), shortCount(),
		shortReview(), Bar.WithReason(procedure.Submit, "写明理由，随当选无效一并公布"), shortHandover()}
	return &procedure.SecondSteps{Stages: stages, Graph: shortFlowchart(stages), NoAddedSigners: true}
}

func shortMeetingNotice() procedure.Stage {
	return MeetingNotice.WithReason(procedure.Publish, "写明开会的时间和地点，公布通知")
}

// shortCorrectRoll also changes the list of representatives, which the first version does with the final list.
func shortCorrectRoll() procedure.Stage {
	s := CorrectRoll
	s.Writes = []string{"representatives", "women"}
	return s
}

func shortVetting() procedure.Stage {
	s := Vetting
	s.Does, s.Options = "审查被提名人的资格，合格的随即公布", slices.Clone(s.Options)
	agree := &s.Options[0]
	agree.Label, agree.Requires, agree.Then = "提交审查结论，公布被提名人名单", Nominees.Options[0].Requires, nil
	return s
}

func shortFinal() procedure.Stage {
	s := Final
	s.Title, s.Does = "正式候选人和投票安排", "公布正式候选人，以及投票的时间、地点和方式"
	s.Asks = slices.Concat(Place.Asks, Proxies.Asks)
	s.Writes = slices.DeleteFunc(slices.Clone(s.Writes), func(field string) bool {
		return field == "roll_note" || slices.Contains(Roll.Asks, field)
	})
	s.Options = slices.Clone(s.Options)
	s.Options[0].Label, s.Options[0].After = "公布候选人、投票时间和地点", "打印选票和选民证，组织候选人与居民见面，等投票日"
	return s
}

func shortStandDown() procedure.Stage {
	s := StandDown
	s.Does, s.Binding = "登记书面退出或者去世的候选人和递补的人", true
	s.Options = procedure.AmendmentOptions(s.Options[0].Label)
	s.Options[0].Opinion = false // the form says who has left, and why
	s.Amends = &procedure.Amendment{
		During: []string{Place.Name, Proxies.Name, Meeting.Name, WaitPolling, WaitNextBallot},
		Unless: []string{Renomination.Name, Revetting.Name, Preselection.Name, Final.Name},
		Closed: "正式候选人公布以后、投票日以前才办理。还没有公布的、正在补充提名的，请在那个待办里勾选；已经到投票日的，请办理「" +
			EarlyLeave.Title + "」或者「" + LateLeave.Title + "」",
	}
	return s
}

func shortCount() procedure.Stage {
	s := Count
	s.EndsWhenReady = true
	return s
}

func shortReview() procedure.Stage {
	s := Review
	s.Options = slices.Clone(s.Options)
	s.Options[0].Then, s.Options[0].After = nil, "打印当选证书并颁发；社区办完工作移交、公布监督委员会名单，选举即办结"
	return s
}

// shortHandover is recorded by the committee that takes over, whose members were candidates. The election committee still presides.
func shortHandover() procedure.Stage {
	s := Handover
	s.Seat, s.RecusalRule = Outgoing, procedure.RecusalRule{}
	s.Does, s.Options = "在选举委员会主持、街道监督下移交工作，各方在清单上签字", singleSubmitOption("已移交，各方签字的清单随附")
	return s
}

// shortFlowchart returns the election's flowchart with the stages of ShortVersion.
func shortFlowchart(stages []procedure.Stage) *procedure.Graph {
	g := graph.New(openingSteps(), SharedSteps(nil, graph.Step(Handover), graph.Step(Leaders)), graph.End())
	graph.Remove(g, func(s procedure.GraphStep) bool { return s.ID == Nominees.Name })
	for _, s := range stages {
		step := g.Step(s.Name)
		step.Title, step.Who, step.Amends = s.Title, s.Seat.Role.Title(), s.Amends != nil
		step.Offered = step.Offered && !step.Amends
	}
	g.Step(Objections.Name).When = "有申诉或者更正的"
	g.Step(Place.Name).When = "有变化或者改期的"
	g.Step(Proxies.Name).When = "又有人委托的"
	return g
}

// stagesPublishedBy returns the stages whose notices an answer to a stage publishes.
func (f Facts) stagesPublishedBy(stage string, answer procedure.Answer) []string {
	switch {
	case !f.IsShort():
	case stage == Vetting.Name && answer == procedure.Agree:
		return []string{stage, Nominees.Name}
	case stage == Final.Name && f.Proxies > 0:
		return []string{stage, Place.Name, Proxies.Name}
	case stage == Final.Name:
		return []string{stage, Place.Name}
	}
	return []string{stage}
}

// shortStageOf returns the stage of ShortVersion that first publishes the notices of a stage, or after which they cannot come.
func shortStageOf(stage string) string {
	switch stage {
	case Nominees.Name:
		return Vetting.Name
	case Place.Name, Objections.Name:
		return Final.Name
	}
	return stage
}

// applyNotice records the step of the plan that a notice of ShortVersion takes together with the answer before it.
func (s *State) applyNotice(what string) {
	stage, isStep := map[string]string{NoticeNominees: Nominees.Name, NoticePlace: Place.Name, NoticeProxies: Proxies.Name}[what]
	if !isStep || len(s.steps) == 0 || !s.recorded.IsShort() {
		return
	}
	step := s.steps[len(s.steps)-1]
	step.stage = stage
	s.steps = append(s.steps, step)
	if what == NoticeNominees {
		s.notePreselection(s.Last.At)
	}
}

// markShortSteps assigns the steps of a plan that have no task in ShortVersion, and says whether the objections are over.
func (h *history) markShortSteps(plan Plan, today calendar.Date) {
	_, published := h.progress.draft.Chosen[rollStep]
	_, republished := h.progress.draft.Chosen[RollAgain]
	decision, _ := plan.Step(Objections.Name)
	isSettled := h.heard || today.After(decision.Day) && !h.IsUnfinished(Objections.Name)
	for i, s := range plan.Steps {
		switch {
		case s.Key == Nominees.Name:
			plan.Steps[i].Stage, plan.Steps[i].Done = Vetting.Name, new(s.Chosen)
		case s.Key == Objections.Name && !h.progress.draft.Renewed:
			plan.Steps[i].Done = new(published && isSettled)
		case s.Key == Objections.Name, s.Key == "objection" && h.progress.draft.Renewed:
			plan.Steps[i].Done = new(republished && isSettled)
		}
	}
}

// blockOrDoubt blocks the form in ShortVersion. The first version accepts it, and shows the finding to the street as a doubt.
func (k *checker) blockOrDoubt(code, field, format string, args ...any) {
	if k.form.IsShort() {
		k.Block(code, field, format, args...)
		return
	}
	k.Doubt(code, field, format, args...)
}

// checkShortStage runs the checks that a stage has only in ShortVersion.
func (k *checker) checkShortStage(ctx context.Context, r Records, h *history) error {
	switch k.stage {
	case StandDown.Name:
		if h.voting && h.last != nil && h.last.Result.Next == rules.NextRevote {
			k.Block("election.withdrawn", "withdrawn", "这次只在得票相同的人之间投票，不再递补：请办理「%s」", LateLeave.Title)
		}
	case Final.Name:
		for _, stage := range []string{Place.Name, Proxies.Name} {
			k.stage = stage
			if err := rulesByStage[stage].checkForm(ctx, r, k, h); err != nil {
				return err
			}
		}
	}
	return nil
}
