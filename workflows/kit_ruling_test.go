package workflows

import (
	"context"
	"time"

	"gongzhi/features/elections/count"
	"gongzhi/features/elections/electorate"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/election/ruling"
	"gongzhi/procedure/party"
	"gongzhi/rules"
)

// Rulings on the election of 潮声社区.

func (f *fakeElectorate) CopyElectorate(context.Context, string, string, electorate.Place, string, time.Time) error {
	f.did = append(f.did, "copy")
	return nil
}

// MoveElections finds one election that cannot be moved.
func (f *fakeCount) MoveElections(context.Context, string, procedure.Actor) ([]string, error) {
	return []string{"XW-XJ-2026-002 没有改成：已经到投票日"}, nil
}

// AnnulledElections finds none.
func (f *fakeCount) AnnulledElections(context.Context, []string) ([]count.Annulled, error) {
	return nil, nil
}

func rulingScripts() []script {
	office, government := street("XW-02"), person("区办", "XW-ZFB", procedure.GovernmentOffice)
	const name = "潮声社区第 7 届居民委员会换届选举"
	facts := func(district bool, received string) ruling.Facts {
		f := ruling.Facts{Title: name + "：裁定", Community: "0201", Election: "XW-XJ-2026-001", Name: name, Host: "望潮街道办事处", District: district, Term: 7, Chooser: election.Representatives}
		if district {
			f.Host = "星梧区人民政府"
		}
		if received != "" {
			f.Received = date(received)
		}
		return f
	}
	play := func(name string, kind procedure.Kind, state procedure.CaseState, facts any, scenes ...scene) script {
		f := electionFiling(func(*election.Form) {})
		f.Kind, f.Facts = kind, marshalled(facts)
		if kind != electing.Postponement {
			f.Parent = &procedure.Parent{Case: "XW-XJ-2026-001"}
		}
		return script{name: string(kind) + name, start: "2026-11-24 09:00", filing: f, state: state, street: "XW-02", scenes: scenes}
	}
	fills := func(moment, stage string, by procedure.Actor, f ruling.Facts, scope electing.Scope) scene {
		f.Scope, f.Ground, f.Partial, f.Day = scope, "count", scope != electing.Whole, date("2026-12-13")
		if scope == electing.Offices {
			f.Offices = []rules.Office{rules.Chair}
		}
		return does(moment, stage, procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: procedure.Submit,
			Amended: &procedure.Amended{Title: f.Title, Facts: marshalled(f)}})
	}
	low, high, own := facts(false, "2026-11-23"), facts(true, "2026-11-23"), facts(false, "")
	refusedOnce := play("", electing.Annulment, procedure.Completed, own, fills("2026-11-24 10:00", "annul", office, own, electing.Whole),
		fills("2026-11-25 10:00", "repeat", office, own, electing.Whole), fills("2026-11-26 10:00", "repeat", office, own, electing.Whole))
	refusedOnce.bars = "这个社区的选举 XW-XJ-2026-002 还没有办结。"
	later := ruling.Postponing{Title: "潮声社区换届延期", Communities: []string{"0201"}, Names: []string{"潮声社区"}, Host: "星梧区人民政府", Until: date("2027-03-31")}
	moved := partyScripts()[0]
	moved.name, moved.state, moved.scenes = "party-moved", procedure.Rejected, []scene{
		does("2026-09-07 10:00", "", procedure.Command{Action: procedure.ActAmend, Stage: party.MoveDay.Name, Actor: street("XW-01")}),
		does("2026-09-07 11:00", party.MoveDay.Name, procedure.Command{Action: procedure.ActAnswer, Actor: street("XW-01"), Answer: procedure.Submit,
			Amended: &procedure.Amended{Title: "槐荫社区第 5 届党组织换届选举", Facts: partyFacts(func(f *party.Form) { f.Day = date("2026-12-10") })}}),
		says("2026-09-08 10:00", "reply", procedure.Object, street("XW-01")),
	}
	voided := passes("2026-09-24 10:00")
	voided.signal, voided.news = procedure.FamilySignal, procedure.FamilyNews{Case: "XW-WX-2026-001", Outcome: procedure.Outcome{Asks: election.Annul}}
	return []script{refusedOnce, moved,
		{name: "election-annulled", start: "2026-09-23 09:00", filing: electionFiling(func(*election.Form) {}), state: election.VoidState, street: "XW-02", scenes: []scene{voided}},
		play("-dropped", electing.Annulment, procedure.Rejected, facts(true, ""), says("2026-11-25 10:00", "annul_district", procedure.Abandon, government)),
		play("", electing.Complaint, procedure.Completed, low,
			says("2026-11-25 10:00", "decide", election.Recount, office), says("2026-11-26 10:00", "recount", election.Annul, office),
			fills("2026-11-26 11:00", "annul", office, low, electing.Offices), fills("2026-11-27 10:00", "repeat", office, low, electing.Offices)),
		play("-district", electing.Complaint, procedure.Completed, high,
			says("2026-11-25 10:00", "decide_district", election.Annul, government), says("2026-11-25 11:00", "annul_district", procedure.Abandon, government),
			says("2026-11-26 10:00", "decide_district", election.Recount, government), says("2026-11-27 10:00", "recount_district", procedure.Keep, government)),
		play("-reseated", electing.Complaint, procedure.Completed, low,
			says("2026-11-25 10:00", "decide", election.Recount, office), says("2026-11-26 10:00", "recount", ruling.Reseat, office),
			fills("2026-11-26 11:00", "reseat", office, low, "")),
		play("-not-reseated", electing.Complaint, procedure.Rejected, high,
			says("2026-11-25 10:00", "decide_district", election.Recount, government), says("2026-11-26 10:00", "recount_district", ruling.Reseat, government),
			says("2026-11-26 11:00", "reseat_district", procedure.Abandon, government), says("2026-11-27 10:00", "decide_district", procedure.Object, government)),
		play("-dismissed", electing.Complaint, procedure.Rejected, low, says("2026-11-25 10:00", "decide", procedure.Object, office)),
		play("", electing.Postponement, procedure.Completed, later,
			says("2026-11-25 10:00", "approve", procedure.Agree, government), says("2026-11-26 10:00", "follow", procedure.Submit, office)),
		play("-refused", electing.Postponement, procedure.Rejected, later, says("2026-11-25 10:00", "approve", procedure.Object, government)),
	}
}

func (f *fakeCount) ReopenOrderedBallot(context.Context, string, int64, procedure.Actor) error {
	return nil
}
