package elections

import (
	"encoding/json"

	"gongzhi/internal/elections/departure"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// 潮声社区 between two elections: members go.

func departureFacts(cause departure.Cause, serving int64, m rules.Meeting) json.RawMessage {
	pack, err := rules.Load(election.PackID)
	if err != nil {
		panic(err)
	}

	f := departure.Form{
		Version:   election.MidtermVersions.Latest(),
		Community: "0201",
		Cause:     cause,
		Day:       wt.Date("2027-03-02"),
		Serving:   serving,
		Meeting:   m,
	}
	raw, err := json.Marshal(f.Facts("潮声社区", "望潮街道办事处", pack.Values()))
	if err != nil {
		panic(err)
	}
	return raw
}

func departureScripts() []wt.Script {
	met := func(moment string, present, yes int64) wt.Scene {
		m := rules.Meeting{Body: rules.Representatives, Eligible: 60, Present: present, Yes: yes}
		return wt.Does(moment, "adopt", procedure.Command{
			Action:  procedure.ActAnswer,
			Actor:   chairman,
			Answer:  procedure.Submit,
			Amended: &procedure.Amended{Title: "潮声社区居民委员会成员职务终止", Facts: departureFacts(departure.Resignation, 7, m)},
		})
	}

	play := func(
		name string, state procedure.CaseState, cause departure.Cause, serving int64, scenes ...wt.Scene,
	) wt.Script {
		f := electionFiling(func(*election.Form) {})
		f.Kind = departure.Kind
		f.Initiator = chairman
		f.Facts = departureFacts(cause, serving, rules.Meeting{})
		return wt.Script{
			Name:   "departure" + name,
			Start:  "2027-03-03 09:00",
			Filing: f,
			State:  state,
			Street: "XW-02",
			Scenes: scenes,
		}
	}

	// Six sat when it was filed, and another has left since.
	second := play(
		"-second",
		procedure.Completed,
		departure.Death,
		6,
		wt.Says("2027-03-05 10:00", "verify", procedure.Agree, office),
		wt.Says("2027-03-08 10:00", "change", procedure.Publish, office),
	)

	editCount(&second).left = 4
	doubted := play("-doubted", procedure.Rejected, departure.Resignation, 7,
		wt.Passes("2027-09-03 01:00"), wt.Says("2027-09-03 10:00", "change", procedure.Object, office))
	doubted.Filing.Facts = append([]byte(`{"doubt":"请街道核实",`), doubted.Filing.Facts[1:]...)

	return []wt.Script{
		second,
		doubted,
		play("", procedure.Completed, departure.Resignation, 7,
			met("2027-03-15 20:00", 39, 39), // fewer than two thirds
			met("2027-03-22 20:00", 40, 21), wt.Says("2027-03-24 10:00", "change", procedure.Publish, office)),
		play("-silent", procedure.Completed, departure.Resignation, 7,
			wt.Passes("2027-09-03 01:00"), wt.Says("2027-09-03 10:00", "change", procedure.Publish, office)),
		play("-rejected", procedure.Rejected, departure.Resignation, 7, met("2027-03-15 20:00", 40, 20)),
		play("-withdrawn", procedure.Withdrawn, departure.Resignation, 7,
			wt.Says("2027-03-15 10:00", "adopt", procedure.Abandon, chairman)),
		play(
			"-short",
			procedure.Completed,
			departure.Sentence,
			5, // four are left: the by-election opens by itself
			wt.Says("2027-03-05 10:00", "verify", procedure.Agree, office),
			wt.Says("2027-03-08 10:00", "change", procedure.Publish, office),
		),
		play("-unproven", procedure.Rejected, departure.Appraisal, 7,
			wt.Says("2027-03-05 10:00", "verify", procedure.Object, office)),
	}
}
