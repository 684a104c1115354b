package workflows

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/rules"
)

func (f *fakeCount) CancelBallot(context.Context, string, int) (bool, error) { return true, nil }

// candidatesLeave continues a script from its polling day: a candidate dies before any paper is handed out, a write-in is elected and
// vetted, and somebody who is elected withdraws before the filing.
func candidatesLeave(s script, name, day string, facts json.RawMessage) script {
	office, watch := street("XW-02"), person("骆监", "0201", procedure.Witness)
	leaves := func(moment string, stage procedure.Stage) []scene {
		return []scene{
			does(moment, "", procedure.Command{Action: procedure.ActAmend, Stage: stage.Name, Actor: organiser}),
			does(moment[:len(moment)-1]+"5", stage.Name, procedure.Command{Action: procedure.ActAnswer, Actor: organiser, Answer: procedure.Submit, Amended: &procedure.Amended{Title: "选举", Facts: facts}}),
		}
	}
	elected := procedure.Counted{State: rules.ElectionValid, Next: rules.NextCompleted, Voters: 2400, Issued: 1510, Returned: 1500, Seats: 1, Filled: 1, Sitting: 5}
	s.name, s.state = name, procedure.Terminated
	s.fake = &fakeCount{judged: []count.Judged{{Counted: elected, Unvetted: 1}, {Counted: elected, Changed: true}}}
	s.scenes = slices.Concat(s.scenes, leaves(day+" 07:00", election.EarlyLeave), []scene{
		says(day+" 19:00", "count", procedure.Submit, organiser),
		says(day+" 19:10", "witness", procedure.Agree, watch),
		says(day+" 20:00", election.WriteInVetting.Name, procedure.Agree, office),
	}, leaves(day+" 21:00", election.LateLeave), []scene{
		does(day+" 22:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: ops}),
	})
	return s
}

// peopleAreRemoved continues a script from the eve of its poll: the roll is corrected, the election committee changes (not in a
// by-election), and the street disqualifies a candidate.
func peopleAreRemoved(s script, name, eve string, facts json.RawMessage, stages ...procedure.Stage) script {
	s.name, s.state, s.scenes = name, procedure.Terminated, slices.Clone(s.scenes)
	for i, stage := range stages {
		by, hour := organiser, fmt.Sprintf("%s %d:", eve, 15+i)
		if stage.Name == election.Disqualify.Name {
			by = street("XW-02")
		}
		answer := procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: procedure.Submit, Amended: &procedure.Amended{Title: "选举", Facts: facts}}
		s.scenes = append(s.scenes, does(hour+"00", "", procedure.Command{Action: procedure.ActAmend, Stage: stage.Name, Actor: by}),
			does(hour+"30", stage.Name, answer))
	}
	s.scenes = append(s.scenes, does(eve+" 22:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: ops}))
	return s
}
