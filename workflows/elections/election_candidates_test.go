package elections

import (
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// candidatesLeave continues a script from its polling day: a candidate dies before any paper is handed out, a write-in
// is elected and vetted, and somebody who is elected withdraws before the filing.
func candidatesLeave(s wt.Script, name, day string, facts json.RawMessage) wt.Script {
	leaves := func(moment string, stage procedure.Stage) []wt.Scene {
		return []wt.Scene{
			opens(moment, stage, organiser),
			wt.Does(moment[:len(moment)-1]+"5", stage.Name, procedure.Command{
				Action:  procedure.ActAnswer,
				Actor:   organiser,
				Answer:  procedure.Submit,
				Amended: &procedure.Amended{Title: "选举", Facts: facts},
			}),
		}
	}

	elected := procedure.Counted{
		State:    rules.ElectionValid,
		Next:     rules.NextCompleted,
		Voters:   2400,
		Issued:   1510,
		Returned: 1500,
		Seats:    1,
		Filled:   1,
		Sitting:  5,
	}

	s = s.Branch(name, day+" 02:00", procedure.Terminated)
	editCount(&s).judged = []count.Judged{{Counted: elected, Unvetted: 1}, {Counted: elected, Changed: true}}
	s.Scenes = slices.Concat(s.Scenes, leaves(day+" 07:00", election.EarlyLeave), []wt.Scene{
		wt.Says(day+" 19:00", "count", procedure.Submit, organiser),
		wt.Says(day+" 19:10", "witness", procedure.Agree, witness),
		wt.Says(day+" 20:00", election.WriteInVetting.Name, procedure.Agree, office),
	}, leaves(day+" 21:00", election.LateLeave), []wt.Scene{
		wt.Terminates(day + " 22:00"),
	})
	return s
}

// peopleAreRemoved continues a script from the eve of its poll: the roll is corrected, the election committee changes
// (not in a by-election), and the street disqualifies a candidate.
func peopleAreRemoved(s wt.Script, name, eve string, facts json.RawMessage, stages ...procedure.Stage) wt.Script {
	s = s.Branch(name, eve, procedure.Terminated, wt.Passes(eve+" 01:00"))
	for i, stage := range stages {
		by, hour := organiser, fmt.Sprintf("%s %d:", eve, 15+i)
		if stage.Name == election.Disqualify.Name {
			by = office
		}
		answer := procedure.Command{
			Action:  procedure.ActAnswer,
			Actor:   by,
			Answer:  procedure.Submit,
			Amended: &procedure.Amended{Title: "选举", Facts: facts},
		}
		s.Scenes = append(s.Scenes, opens(hour+"00", stage, by), wt.Does(hour+"30", stage.Name, answer))
	}

	s.Scenes = append(s.Scenes, wt.Terminates(eve+" 22:00"))
	return s
}
