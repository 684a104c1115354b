package workflowtest

import (
	"encoding/json"
	"maps"
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// This file builds the steps of test scripts (scenes) that correct a mistyped value or backdate an answer. Their
// commands carry the assessment of the consequences that the server would have added.

// Slip is a correction of some facts of a case.
type Slip struct {
	By        procedure.Actor
	Before    json.RawMessage // all facts
	Right     map[string]any
	Ballot    int               // whose count sheets are entered again
	Rework    *procedure.Rework // nil: the path stands
	Confirmer procedure.Actor   // zero: it takes effect at once
	Review    string            // the stage that the confirmer may want to decide again
	Within    int               // the working days that the confirmer has; 0: as an earlier release has assessed it
}

// AsConfirmer returns the post of somebody who must confirm.
func AsConfirmer(a procedure.Actor) procedure.Confirmer {
	return procedure.Confirmer{Holder: Holder(a.Role, a.Unit), Why: "审核过这些内容"}
}

// assess adds the corrected form and its assessment to a command.
func (s Slip) assess(c *Harness, cmd procedure.Command) procedure.Command {
	fields := procedure.CorrectedFields{
		Fields: slices.Sorted(maps.Keys(s.Right)),
		Titles: []string{"填错的内容"},
		Since:  1,
		Ballot: s.Ballot,
	}

	cmd.Correction = &procedure.Correction{
		CorrectedFields: fields,
		Base:            c.Head(),
		FactsBefore:     s.Before,
		Rework:          s.Rework,
		ConfirmWithin:   s.Within,
	}

	cmd.Amended = &procedure.Amended{Title: "更正以后", Facts: SetFacts(s.Before, s.Right)}
	if s.Confirmer.User != "" {
		confirmer := AsConfirmer(s.Confirmer)
		confirmer.Review = s.Review
		cmd.Correction.Confirmers = []procedure.Confirmer{confirmer}
	}

	return cmd
}

// Corrected is the scene in which the correction is made, or proposed if it has a confirmer.
func (s Slip) Corrected(moment string) Scene {
	return Scene{
		At: moment,
		Acts: func(c *Harness) []procedure.Command {
			return []procedure.Command{s.assess(c, procedure.Command{Action: procedure.ActCorrect, Actor: s.By})}
		},
	}
}

// Confirmed is the scene in which the confirmer accepts the correction with an answer.
func (s Slip) Confirmed(moment string, a procedure.Answer) Scene {
	return Scene{
		At: moment,
		Acts: func(c *Harness) []procedure.Command {
			answer := Says(moment, procedure.ConfirmationStage, a, s.Confirmer).Acts(c)[0]
			return []procedure.Command{s.assess(c, answer)}
		},
	}
}

// AskingAgain returns the rework that asks some stages again.
func AskingAgain(stages ...string) *procedure.Rework { return &procedure.Rework{Stages: stages} }

// HappenedOn returns the scene with answers whose step was taken on an earlier day.
func (c Scene) HappenedOn(day string) Scene {
	return c.WithCommands(func(cmd *procedure.Command) { cmd.Happened = &procedure.Happened{Day: Date(day)} })
}

// AskedAgain returns a script in which a correction of the title, with a notice and a copy, has a stage asked again. n
// is the index of the scene that answers this stage.
func (s Script) AskedAgain(name string, n int) Script {
	answer := s.Scenes[n]
	title := Slip{
		By:     s.Filing.Initiator,
		Before: s.Filing.Facts,
		Right:  map[string]any{"title": "更正以后"},
		Rework: AskingAgain(answer.Stage),
	}

	corrected := title.Corrected(answer.Shifted(10 * time.Minute)).WithCommands(func(cmd *procedure.Command) {
		cmd.Correction.Notices = []procedure.Posted{
			{What: procedure.NoticeOfCorrection, Title: "更正公告", Text: "名称有误，现予更正。", Signed: "示例单位"},
		}
		cmd.Correction.Copies = []procedure.Copied{{To: Holder(procedure.Supervision, "XW-DC"), Why: "内容已更正"}}
	})

	again := answer
	again.At = answer.Shifted(20 * time.Minute)
	return s.Branch(name, corrected.At, procedure.Terminated, corrected, again,
		Terminates(answer.Shifted(30*time.Minute)))
}
