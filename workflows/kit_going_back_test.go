package workflows

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
)

// Scenes with corrections and with earlier days. Their commands carry the assessments that the server would have made.

func (f *fakePoll) CorrectPoll(context.Context, ballot.Terms) error { return nil }

func (f *fakeCount) ReopenBallot(context.Context, string, int) error { return nil }

func (f *fakeCount) CorrectBallots(context.Context, string, map[string]int64) error { return nil }

func (f *fakeCount) RestoreLaterBallots(context.Context, string, int) (bool, error) {
	return !f.outcomeDiffers, nil
}

// slip is a correction of some facts of a case.
type slip struct {
	by        procedure.Actor
	before    json.RawMessage // all facts
	right     map[string]any
	ballot    int               // whose count sheets are entered again
	rework    *procedure.Rework // nil: the path stands
	confirmer procedure.Actor   // zero: it takes effect at once
	review    string            // the stage that the confirmer may want to decide again
}

// asConfirmer returns the post of somebody who must confirm.
func asConfirmer(a procedure.Actor) procedure.Confirmer {
	return procedure.Confirmer{Holder: holder(a.Role, a.Unit), Why: "审核过这些内容"}
}

// assess adds the corrected form and its assessment to a command.
func (s slip) assess(c *harness, cmd procedure.Command) procedure.Command {
	fields := procedure.CorrectedFields{Fields: slices.Sorted(maps.Keys(s.right)), Titles: []string{"填错的内容"}, Since: 1, Ballot: s.ballot}
	cmd.Correction = &procedure.Correction{CorrectedFields: fields, Base: c.head(), FactsBefore: s.before, Rework: s.rework}
	cmd.Amended = &procedure.Amended{Title: "更正以后", Facts: setFacts(s.before, s.right)}
	if s.confirmer.User != "" {
		confirmer := asConfirmer(s.confirmer)
		confirmer.Review = s.review
		cmd.Correction.Confirmers = []procedure.Confirmer{confirmer}
	}
	return cmd
}

// corrected is the scene in which the correction is made, or proposed if it has a confirmer.
func (s slip) corrected(moment string) scene {
	return scene{at: moment, acts: func(c *harness) []procedure.Command {
		return []procedure.Command{s.assess(c, procedure.Command{Action: procedure.ActCorrect, Actor: s.by})}
	}}
}

// confirmed is the scene in which the confirmer accepts the correction with an answer.
func (s slip) confirmed(moment string, a procedure.Answer) scene {
	return scene{at: moment, acts: func(c *harness) []procedure.Command {
		answer := says(moment, procedure.ConfirmationStage, a, s.confirmer).acts(c)[0]
		return []procedure.Command{s.assess(c, answer)}
	}}
}

// askingAgain returns the rework that asks some stages again.
func askingAgain(stages ...string) *procedure.Rework { return &procedure.Rework{Stages: stages} }

// happenedOn returns the scene with answers whose step was taken on an earlier day.
func (c scene) happenedOn(day string) scene {
	return c.withCommands(func(cmd *procedure.Command) { cmd.Happened = &procedure.Happened{Day: date(day)} })
}

// askedAgain returns a script in which a correction of the title, with a notice and a copy, has a stage asked again. n is
// the index of the scene that answers this stage.
func (s script) askedAgain(name string, n int) script {
	answer := s.scenes[n]
	title := slip{by: s.filing.Initiator, before: s.filing.Facts, right: map[string]any{"title": "更正以后"}, rework: askingAgain(answer.stage)}
	corrected := title.corrected(answer.shifted(10 * time.Minute)).withCommands(func(cmd *procedure.Command) {
		cmd.Correction.Notices = []procedure.Posted{{What: procedure.NoticeOfCorrection, Title: "更正公告", Text: "名称有误，现予更正。", Signed: "示例单位"}}
		cmd.Correction.Copies = []procedure.Copied{{To: holder(procedure.Supervision, "XW-DC"), Why: "内容已更正"}}
	})
	again := answer
	again.at = answer.shifted(20 * time.Minute)
	return s.branch(name, corrected.at, procedure.Terminated, corrected, again, terminates(answer.shifted(30*time.Minute)))
}
