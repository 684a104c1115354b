package workflows

import (
	"encoding/json"

	"gongzhi/procedure"
	"gongzhi/procedure/convention"
	"gongzhi/rules"
)

// 槐荫社区居民公约: 1,640 households, one of each comes to the assembly.

func conventionFacts(m convention.Meeting) json.RawMessage {
	raw, err := json.Marshal(convention.Facts{Title: "槐荫社区居民公约", Community: "0101", Host: "槐荫社区居民委员会", Meeting: m})
	if err != nil {
		panic(err)
	}
	return raw
}

func conventionFiling() procedure.Filing {
	pack, err := rules.Load(convention.PackID)
	if err != nil {
		panic(err)
	}
	return procedure.Filing{Case: e6().Case, Kind: convention.Kind, Version: 1, District: "XW", Initiator: director("0101"),
		Pack: pack.ID, Figures: pack.Values(), Facts: conventionFacts(convention.Meeting{}), Command: "start"}
}

// fills is a scene in which the committee completes the form: who is to decide, or how the meeting went.
func fills(moment, stage string, m convention.Meeting) scene {
	return does(moment, stage, procedure.Command{Action: procedure.ActAnswer, Actor: director("0101"), Answer: procedure.Submit,
		Amended: &procedure.Amended{Title: "槐荫社区居民公约", Facts: conventionFacts(m)}})
}

func conventionScripts() []script {
	const start = monday
	chair, party, office := director("0101"), person("景书", "0101", procedure.PartySecretary), street("XW-01")
	drafted := func(who convention.Body) []scene {
		return []scene{
			says("2026-09-08 10:00", "study", procedure.Agree, party), // on display until 09-15
			passes("2026-09-16 01:00"),
			fills("2026-09-16 10:00", "draft", convention.Meeting{Body: who}), // called ten days ahead: the last day, a Saturday in a holiday, moves to 09-28
			passes("2026-09-29 01:00"),
		}
	}
	enough := convention.Meeting{Body: convention.Households, Eligible: 1640, Present: 902, Yes: 655}
	half := convention.Meeting{Body: convention.Households, Eligible: 1640, Present: 820, Yes: 800}
	return []script{
		{name: "convention", start: start, filing: conventionFiling(), state: procedure.Completed, street: "XW-01", until: "2026-11-05 00:00", scenes: append(drafted(convention.Households),
			fills("2026-09-29 20:00", "assembly", half), // half is not more than half: called again
			passes("2026-10-12 01:00"),
			fills("2026-10-12 20:00", "assembly", enough),
			says("2026-10-13 10:00", "report", procedure.Submit, chair),
			says("2026-10-15 10:00", "filing", procedure.Accept, office),
			says("2026-10-16 10:00", "publication", procedure.Publish, chair), // on display for fifteen days
		)},
		{name: "convention-unlawful", start: start, filing: conventionFiling(), state: procedure.Withdrawn, street: "XW-01", scenes: append(drafted(convention.Households),
			fills("2026-09-29 20:00", "assembly", enough),
			says("2026-09-30 09:00", "report", procedure.Submit, chair),
			says("2026-09-30 10:00", "filing", convention.Correct, office),
			fills("2026-10-09 10:00", "draft", convention.Meeting{Body: convention.Households}), // the text has changed: it is decided on again
			passes("2026-10-20 01:00"),
			fills("2026-10-20 20:00", "assembly", enough),
			says("2026-10-21 10:00", "report", procedure.Submit, chair),
			says("2026-10-22 10:00", "filing", convention.Correct, office),
			says("2026-10-23 10:00", "draft", procedure.Abandon, chair),
		)},
		{name: "convention-rejected", start: start, filing: conventionFiling(), state: procedure.Rejected, street: "XW-01", scenes: append(drafted(convention.Representatives),
			// Two thirds of the representatives are enough to meet, half of those who came are not enough to decide.
			fills("2026-09-29 20:00", "assembly", convention.Meeting{Body: convention.Representatives, Eligible: 60, Present: 40, Yes: 20}),
		)},
		{name: "convention-unfit", start: start, filing: conventionFiling(), state: procedure.Rejected,
			scenes: []scene{says("2026-09-08 10:00", "study", procedure.Object, party)}},
	}
}
