package definitions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
	"gongzhi/test/sim"
)

// partyFile is a case of the template for Party admission, with the people who act in it.
type partyFile struct {
	*sim.Case
	secretary *sim.Actor
	members   []*sim.Actor
}

// enterActivist files an application, and enters the talk and the day on which the applicant became an activist.
func enterActivist(t *testing.T, w *sim.World, applied, talked, chosen string) partyFile {
	kind, community := publishBound(w, "membership"), w.Communities[0].Code
	w.Actor(w.StreetOf(community), procedure.StreetParty)
	f := partyFile{secretary: sim.AppointOnly(w, community, procedure.PartySecretary)}
	for _, a := range w.Actors {
		if a.Unit == community && a.Custom != nil && a.Custom.Title == "正式党员" {
			f.members = append(f.members, a)
		}
	}
	require.NotEmpty(t, f.members)
	f.members = append(f.members, w.Appoint(community, f.members[0].Role))

	f.Case = sim.MustFile(f.secretary, kind, sim.Object{
		"candidate":  "丁一",
		"card":       identity.NewCard("990101", calendar.Date{Year: 1995, Month: 3, Day: 2}, 1),
		"applied_on": applied,
		"letter":     []string{f.secretary.Attach()},
	})
	require.True(t, sim.OpenTask(f.Case, "interview").Due.After(w.Now()))

	f.enter("interview", "done", sim.Object{"talked_on": talked})
	f.choose("activist", f.members[:1], sim.Object{"activist_on": chosen})
	return f
}

func (f partyFile) enter(stage string, answer procedure.Answer, fields sim.Object) {
	sim.SendAnswer(f.Case, stage, answer, sim.Reply{Form: sim.WholeForm(f.Case, fields), Attach: true}).Must()
}

// choose answers a stage at which the secretary names members.
func (f partyFile) choose(stage string, people []*sim.Actor, fields sim.Object) {
	var targets []sim.Object
	for _, a := range people {
		targets = append(targets, sim.Object{"unit": a.Unit, "user": a.User})
	}
	sim.Act(f.secretary, sim.OpenTask(f.Case, stage).ID, sim.Object{
		"action":  procedure.ActAnswer,
		"answer":  "chosen",
		"target":  targets[0],
		"also_to": targets[1:],
		"form":    sim.WholeForm(f.Case, fields),
	}).Must()
}

// report has everybody who is asked at a stage give his opinion.
func (f partyFile) report(stage string) {
	for _, a := range f.members {
		for _, task := range f.OpenTasks() {
			if task.Stage == stage && task.Holder.User == a.User {
				sim.Say(a, task.ID, "report").Must()
			}
		}
	}
}

// nominate takes an activist whose year has passed to the committee.
func (f partyFile) nominate(day string) {
	f.report("first_report")
	f.report("second_report")
	f.choose("nominate", f.members[:2], sim.Object{"nominated_on": day})
}

func TestAPartyFileThatBeganOnPaperWaitsOnlyForTheRestOfItsProbation(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		f := enterActivist(t, w, "2025-03-10", "2025-03-28", "2025-04-15")
		f.nominate("2026-04-20")
		f.enter("target_filed", "shown", nil)
		require.Equal(t, []string{"vetting"}, sim.OpenStageNames(f.Case))

		f.enter("vetting", procedure.Submit, sim.Object{
			"vetted":  []string{f.secretary.Attach()},
			"trained": []string{f.secretary.Attach()},
		})
		sim.AgreeAt(f.Case, "preview")
		f.report("sponsor")
		f.enter("admit", procedure.Submit, sim.Object{
			"admitted_on": "2026-06-18",
			"entitled":    20,
			"attending":   18,
			"in_favour":   18,
		})
		f.enter("ratify", procedure.Agree, sim.Object{"ratified_on": "2026-06-25"})
		sim.RequireWords(t, relief{World: w}.letters(f.secretary)["关于接收预备党员的批复"], "2026年6月25日")
		f.enter("oath", "done", nil)
		sim.RequireWords(t, readRegister(f.secretary, "发展党员台账"),
			"丁一", "预备党员", "2025-03-10", "2025-03-28", "2025-04-15", "2026-04-20", "2026-06-18", "2027-06-18")
		neighbour := w.Actor(w.Communities[1].Code, procedure.PartySecretary)
		require.NotContains(t, string(neighbour.Get("/registers/rows?register=发展党员台账").Body), "丁一")

		ends := calendar.Date{Year: 2027, Month: 6, Day: 18}
		w.Advance(ends.AddDays(-1).Start())
		require.Empty(t, sim.OpenStageNames(f.Case))
		w.Advance(ends.AddDays(1).Start())
		require.Equal(t, []string{"regular"}, sim.OpenStageNames(f.Case))
	})
}

func TestANominationBeforeTheEndOfTheYearIsStoredAndReported(t *testing.T) {
	for day, count := range map[string]int{"2026-04-14": 1, "2026-04-15": 0} {
		t.Run(day, func(t *testing.T) {
			sim.Story(t, func(w *sim.World) {
				f := enterActivist(t, w, "2025-03-10", "2025-03-28", "2025-04-15")
				before := len(sim.EventsOf[procedure.Copied](f.Case, procedure.CaseCopied))
				f.nominate(day)
				require.Equal(t, []string{"target_filed"}, sim.OpenStageNames(f.Case))

				copies := sim.EventsOf[procedure.Copied](f.Case, procedure.CaseCopied)[before:]
				require.Len(t, copies, count)
				for _, sent := range copies {
					require.Contains(t, string(sim.Encode(sent.Value)), "培养考察不满一年")
				}
			})
		})
	}
}

func TestAnActivistWaitsForTheRestOfHisYear(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		chosen := w.Today().AddMonths(-11)
		f := enterActivist(t, w, chosen.AddDays(-40).String(), chosen.AddDays(-20).String(), chosen.String())
		f.report("first_report")

		w.Advance(chosen.AddMonths(12).AddDays(-1).Start())
		require.Empty(t, sim.OpenStageNames(f.Case))
		w.Advance(chosen.AddMonths(12).AddDays(1).Start())
		require.Equal(t, []string{"second_report"}, sim.OpenStageNames(f.Case))
	})
}

func TestACandidateWhoIsNominatedAfterTheFilingIsDisplayed(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		f := enterActivist(t, w, "2025-03-10", "2025-03-28", "2025-04-15")
		f.nominate(w.Today().String())
		require.False(t, sim.SendAnswer(f.Case, "target_filed", "shown", sim.Reply{Attach: true}).OK())
		sim.AgreeAt(f.Case, "target_filed")
		require.Empty(t, sim.OpenStageNames(f.Case))
	})
}
