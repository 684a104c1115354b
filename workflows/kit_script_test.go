package workflows

import (
	"encoding/json"

	"gongzhi/procedure"
)

// script is one path of a procedure, played against the clock for its transcript and on a real engine for its history.
type script struct {
	name   string // of the files in testdata
	start  string
	filing procedure.Filing
	scenes []scene
	until  string // nothing more happens, but the clock goes on until the case ends
	state  procedure.CaseState
	fake   fake   // nil: the family's
	bars   string // why the first other case cannot be opened
	street string // the one above the communities concerned; empty: both
	vacant string // a unit in whose posts nobody works
}

// scene is what people do at one moment.
type scene struct {
	at   string
	acts func(c *harness) []procedure.Command

	signal  string // comes first
	news    any    // that it carries
	refused string // the code with which the commands are refused; empty: they are carried out
	stage   string // whose task the commands are about, if says or does has made the scene
	long    bool   // the history becomes so long that the case continues as new

	answer procedure.Answer // that says gives
}

// says is a scene of answers to the open tasks of a stage.
func says(moment, stage string, a procedure.Answer, by ...procedure.Actor) scene {
	return scene{at: moment, stage: stage, answer: a, acts: func(c *harness) (out []procedure.Command) {
		for _, who := range by {
			out = append(out, procedure.Command{Action: procedure.ActAnswer, Task: c.task(stage, who.Unit).Task, Actor: who, Answer: a})
		}
		return out
	}}
}

// does is a scene of one act; a stage names the task it is about.
func does(moment, stage string, cmd procedure.Command) scene {
	return scene{at: moment, stage: stage, acts: func(c *harness) []procedure.Command {
		if stage != "" {
			cmd.Task = c.task(stage, "").Task
		}
		return []procedure.Command{cmd}
	}}
}

// undoes is a scene in which somebody takes back the last answer of a stage.
func undoes(moment, stage string, by procedure.Actor) scene {
	return scene{at: moment, acts: func(c *harness) []procedure.Command {
		tasks := c.openedAt(stage, by.Unit)
		return []procedure.Command{{Action: procedure.ActTakeBack, Task: tasks[len(tasks)-1].Task, Actor: by}}
	}}
}

func actors(one func(string) procedure.Actor, units ...string) (out []procedure.Actor) {
	for _, u := range units {
		out = append(out, one(u))
	}
	return out
}

func filing(kind procedure.Kind, by procedure.Actor, facts any) procedure.Filing {
	raw, err := json.Marshal(facts)
	if err != nil {
		panic(err)
	}
	f := e6()
	f.Kind, f.Initiator, f.Facts = kind, by, raw
	return f
}
