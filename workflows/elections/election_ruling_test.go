package elections

import (
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/elections/ruling"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// Rulings on the election of 潮声社区.

func rulingScripts() []wt.Script {
	government := wt.Person("区办", "XW-ZFB", procedure.GovernmentOffice)
	const name = "潮声社区第 7 届居民委员会换届选举"
	facts := func(district bool, received string) ruling.Facts {
		f := ruling.Facts{
			Title:     name + "：裁定",
			Community: "0201",
			Election:  "XW-XJ-2026-001",
			Name:      name,
			Host:      "望潮街道办事处",
			District:  district,
			Term:      7,
			Chooser:   election.Representatives,
		}
		if district {
			f.Host = "星梧区人民政府"
		}
		if received != "" {
			f.Received = wt.Date(received)
		}
		return f
	}

	play := func(name string, kind procedure.Kind, state procedure.CaseState, facts any, scenes ...wt.Scene) wt.Script {
		f := electionFiling(func(*election.Form) {})
		f.Kind, f.Facts = kind, wt.Marshalled(facts)
		if kind != elections.Postponement {
			f.Parent = &procedure.Parent{Case: "XW-XJ-2026-001"}
		}
		return wt.Script{
			Name:   string(kind) + name,
			Start:  "2026-11-24 09:00",
			Filing: f,
			State:  state,
			Street: "XW-02",
			Scenes: scenes,
		}
	}

	fills := func(moment, stage string, by procedure.Actor, f ruling.Facts, scope elections.Scope) wt.Scene {
		f.Scope = scope
		f.Ground = "count"
		f.Partial = scope != elections.Whole
		f.Day = wt.Date("2026-12-13")
		if scope == elections.Offices {
			f.Offices = []rules.Office{rules.Chair}
		}
		return wt.Does(moment, stage, procedure.Command{
			Action:  procedure.ActAnswer,
			Actor:   by,
			Answer:  procedure.Submit,
			Amended: &procedure.Amended{Title: f.Title, Facts: wt.Marshalled(f)},
		})
	}

	low := facts(false, "2026-11-23")
	high := facts(true, "2026-11-23")
	own := facts(false, "")
	refusedOnce := play(
		"",
		elections.Annulment,
		procedure.Completed,
		own,
		fills("2026-11-24 10:00", "annul", office, own, elections.Whole),
		fills("2026-11-25 10:00", "repeat", office, own, elections.Whole),
		fills("2026-11-26 10:00", "repeat", office, own, elections.Whole),
	)

	refusedOnce.ChildRefusal = "该社区的选举 XW-XJ-2026-002 尚未办结。"
	later := ruling.Postponing{
		Title:       "潮声社区换届延期",
		Communities: []string{"0201"},
		Names:       []string{"潮声社区"},
		Host:        "星梧区人民政府",
		Until:       wt.Date("2027-03-31"),
	}

	moved := partyScripts()[0]
	moved.Name = "party-moved"
	moved.State = procedure.Rejected
	moved.Scenes = []wt.Scene{
		wt.Does("2026-09-07 10:00", "", procedure.Command{
			Action: procedure.ActAmend,
			Stage:  party.MoveDay.Name,
			Actor:  streetParty,
		}),
		wt.Does("2026-09-07 11:00", party.MoveDay.Name, procedure.Command{
			Action: procedure.ActAnswer,
			Actor:  streetParty,
			Answer: procedure.Submit,
			Amended: &procedure.Amended{
				Title: "槐荫社区第 5 届党组织换届选举",
				Facts: partyFacts(func(f *party.Form) { f.Day = wt.Date("2026-12-10") }),
			},
		}),
		wt.Says("2026-09-08 10:00", "reply", procedure.Object, streetParty),
	}

	voided := wt.Passes("2026-09-24 10:00")
	voided.Signal = procedure.FamilySignal
	voided.News = procedure.FamilyNews{Case: "XW-WX-2026-001", Outcome: procedure.Outcome{Asks: election.Annul}}

	return []wt.Script{
		refusedOnce,
		moved,
		{
			Name:   "election-annulled",
			Start:  "2026-09-23 09:00",
			Filing: electionFiling(func(*election.Form) {}),
			State:  election.VoidState,
			Street: "XW-02",
			Scenes: []wt.Scene{voided},
		},
		play("-dropped", elections.Annulment, procedure.Rejected, facts(true, ""),
			wt.Says("2026-11-25 10:00", "annul_district", procedure.Abandon, government)),
		play(
			"",
			elections.Complaint,
			procedure.Completed,
			low,
			wt.Says("2026-11-25 10:00", "decide", election.Recount, office),
			wt.Says("2026-11-26 10:00", "recount", election.Annul, office),
			fills("2026-11-26 11:00", "annul", office, low, elections.Offices),
			fills("2026-11-27 10:00", "repeat", office, low, elections.Offices),
		),
		play(
			"-district",
			elections.Complaint,
			procedure.Completed,
			high,
			wt.Says("2026-11-25 10:00", "decide_district", election.Annul, government),
			wt.Says("2026-11-25 11:00", "annul_district", procedure.Abandon, government),
			wt.Says("2026-11-26 10:00", "decide_district", election.Recount, government),
			wt.Says("2026-11-27 10:00", "recount_district", procedure.Keep, government),
		),
		play(
			"-reseated",
			elections.Complaint,
			procedure.Completed,
			low,
			wt.Says("2026-11-25 10:00", "decide", election.Recount, office),
			wt.Says("2026-11-26 10:00", "recount", ruling.Reseat, office),
			fills("2026-11-26 11:00", "reseat", office, low, ""),
		),
		play(
			"-not-reseated",
			elections.Complaint,
			procedure.Rejected,
			high,
			wt.Says("2026-11-25 10:00", "decide_district", election.Recount, government),
			wt.Says("2026-11-26 10:00", "recount_district", ruling.Reseat, government),
			wt.Says("2026-11-26 11:00", "reseat_district", procedure.Abandon, government),
			wt.Says("2026-11-27 10:00", "decide_district", procedure.Object, government),
		),
		play("-dismissed", elections.Complaint, procedure.Rejected, low,
			wt.Says("2026-11-25 10:00", "decide", procedure.Object, office)),
		play(
			"",
			elections.Postponement,
			procedure.Completed,
			later,
			wt.Says("2026-11-25 10:00", "approve", procedure.Agree, government),
			wt.Says("2026-11-26 10:00", "follow", procedure.Submit, office),
		),
		play("-refused", elections.Postponement, procedure.Rejected, later,
			wt.Says("2026-11-25 10:00", "approve", procedure.Object, government)),
	}
}
