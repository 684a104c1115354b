package workflowtest

import (
	"encoding/json"

	"gongzhi/internal/procedure"
)

// Script is a test scenario that takes one path through a procedure. It is run with skipped time to produce its
// transcript (the expected log), and on a real Temporal server to record its history.
type Script struct {
	Name         string // of the files in testdata
	Start        string
	Filing       procedure.Filing
	Scenes       []Scene
	Until        string // nothing more happens, but the clock goes on until the case ends
	State        procedure.CaseState
	Fake         Fake   // nil: the family's
	ChildRefusal string // why the first other case cannot be opened
	Street       string // the one above the communities concerned; empty: both
	Vacant       string // a unit in whose posts nobody works, or one post as unit/role
}

// Scene is what people do at one moment.
type Scene struct {
	At   string
	Acts func(c *Harness) []procedure.Command

	Signal  string // comes first
	News    any    // that it carries
	Refused string // the code with which the commands are refused; empty: they are carried out
	Stage   string // whose task the commands are about, if Says or Does has made the scene
	long    bool   // the history becomes so long that the case continues as new

	Answer procedure.Answer // that Says gives
}

// Says is a scene of answers to the open tasks of a stage.
func Says(moment, stage string, a procedure.Answer, by ...procedure.Actor) Scene {
	return Scene{
		At:     moment,
		Stage:  stage,
		Answer: a,
		Acts: func(c *Harness) (out []procedure.Command) {
			for _, who := range by {
				out = append(out, procedure.Command{
					Action: procedure.ActAnswer,
					Task:   c.Task(stage, who.Unit).Task,
					Actor:  who,
					Answer: a,
				})
			}
			return out
		},
	}
}

// Does is a scene of one act; a stage names the task it is about.
func Does(moment, stage string, cmd procedure.Command) Scene {
	return Scene{
		At:    moment,
		Stage: stage,
		Acts: func(c *Harness) []procedure.Command {
			if stage != "" {
				cmd.Task = c.Task(stage, "").Task
			}
			return []procedure.Command{cmd}
		},
	}
}

// Undoes is a scene in which somebody takes back the last answer of a stage.
func Undoes(moment, stage string, by procedure.Actor) Scene {
	return Scene{
		At: moment,
		Acts: func(c *Harness) []procedure.Command {
			tasks := c.OpenedAt(stage, by.Unit)
			return []procedure.Command{{Action: procedure.ActTakeBack, Task: tasks[len(tasks)-1].Task, Actor: by}}
		},
	}
}

// Passes is a scene in which only the time goes on. On a real engine the clock of a test jumps, and a period begins
// when the case is there.
func Passes(moment string) Scene {
	return Scene{At: moment, Acts: func(*Harness) []procedure.Command { return nil }}
}

// Refused is a scene whose commands are refused with a code.
func Refused(code string, s Scene) Scene {
	s.Refused = code
	return s
}

// Ends is a scene in which another case tells how it has ended.
func Ends(moment, number string, state procedure.CaseState, result string) Scene {
	s := Passes(moment)
	s.Signal = procedure.FamilySignal
	s.News = procedure.FamilyNews{Case: number, Outcome: procedure.Outcome{State: state, Result: result}}
	return s
}

// Marshalled returns a value as JSON.
func Marshalled(facts any) json.RawMessage {
	raw, err := json.Marshal(facts)
	if err != nil {
		panic(err)
	}
	return raw
}
