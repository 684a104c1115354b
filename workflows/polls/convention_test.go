package polls

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/convention"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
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
	return procedure.Filing{
		Case:      wt.SampleFiling().Case,
		Kind:      convention.Kind,
		Version:   1,
		District:  "XW",
		Initiator: wt.Director("0101"),
		Pack:      pack.ID,
		Figures:   pack.Values(),
		Facts:     conventionFacts(convention.Meeting{}),
		Command:   "start",
	}
}

// fills is a scene in which the committee completes the form: who is to decide, or how the meeting went.
func fills(moment, stage string, m convention.Meeting) wt.Scene {
	return wt.Does(moment, stage, procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   wt.Director("0101"),
		Answer:  procedure.Submit,
		Amended: &procedure.Amended{Title: "槐荫社区居民公约", Facts: conventionFacts(m)},
	})
}

// laterConventionScripts are in version 3 of the steps. In the first, a meeting is held on the fifth day after its
// notice, has no quorum, and is called again. In the second, everything up to the meeting was done on paper before the
// filing, by a director who is also the Party secretary.
func laterConventionScripts() []wt.Script {
	party := wt.Person("景书", "0101", procedure.PartySecretary)
	households := convention.Meeting{Body: convention.Households}
	enough := convention.Meeting{Body: convention.Households, Eligible: 1640, Present: 902, Yes: 655}
	half := convention.Meeting{Body: convention.Households, Eligible: 1640, Present: 820, Yes: 800}

	here := wt.Script{
		Name:   "convention-v3",
		Start:  wt.Monday,
		Filing: conventionFiling(),
		State:  procedure.Completed,
		Street: "XW-01",
		Until:  "2026-11-05 00:00",
		Scenes: []wt.Scene{
			wt.Says("2026-09-08 10:00", "study", procedure.Agree, party),
			wt.Passes("2026-09-16 01:00"),
			fills("2026-09-16 10:00", "draft", households),
			fills("2026-09-21 20:00", "assembly", half),
			fills("2026-10-12 20:00", "assembly", enough),
			wt.Says("2026-10-15 10:00", "filing", procedure.Accept, wt.Street("XW-01")),
			wt.Says("2026-10-16 10:00", "publication", procedure.Publish, wt.Director("0101")),
		},
	}

	called := fills("2026-09-08 10:10", "draft", households).
		WithCommands(func(cmd *procedure.Command) { cmd.Answer = convention.CalledOnPaper })
	onPaper := here
	onPaper.Name = "convention-on-paper"
	onPaper.Scenes = []wt.Scene{
		called,
		fills("2026-09-08 10:20", "assembly", enough),
		wt.Says("2026-09-10 10:00", "filing", procedure.Accept, wt.Street("XW-01")),
		wt.Says("2026-09-11 10:00", "publication", procedure.Publish, wt.Director("0101")),
	}

	return []wt.Script{
		here.WithFacts("", map[string]any{procedure.VersionField: 3}),
		onPaper.WithFacts("", map[string]any{
			procedure.VersionField: 3,
			"draft_posted":         "2026-08-10",
			"studied_on":           "2026-08-07",
			"filer_is_secretary":   true,
		}),
	}
}

// The facts of a later answer are computed for whoever gives it, who need not be the secretary.
func TestConvention_ACorrectionDoesNotAskTheSecretaryWhoHasFiled(t *testing.T) {
	t.Parallel()
	s := family.Script("convention-on-paper").WithFacts("2026-09-08", map[string]any{"filer_is_secretary": false})

	c := family.Perform(t, s.AskedAgain("convention-on-paper-back", 0))

	for _, e := range c.Events {
		var opened struct{ Stage string }
		require.NoError(t, json.Unmarshal(e.Data, &opened))
		require.False(t, e.Type == procedure.TaskOpened && opened.Stage == "study")
	}
}

func conventionScripts() []wt.Script {
	const start = wt.Monday
	chair := wt.Director("0101")
	party := wt.Person("景书", "0101", procedure.PartySecretary)
	office := wt.Street("XW-01")
	drafted := func(who convention.Body) []wt.Scene {
		return []wt.Scene{
			wt.Says("2026-09-08 10:00", "study", procedure.Agree, party), // on display until 09-15
			wt.Passes("2026-09-16 01:00"),
			// called ten days ahead: the last day, a Saturday in a holiday, moves to 09-28
			fills("2026-09-16 10:00", "draft", convention.Meeting{Body: who}),
			wt.Passes("2026-09-29 01:00"),
		}
	}

	enough := convention.Meeting{Body: convention.Households, Eligible: 1640, Present: 902, Yes: 655}
	half := convention.Meeting{Body: convention.Households, Eligible: 1640, Present: 820, Yes: 800}
	earlier := []wt.Script{
		{
			Name:   "convention",
			Start:  start,
			Filing: conventionFiling(),
			State:  procedure.Completed,
			Street: "XW-01",
			Until:  "2026-11-05 00:00",
			Scenes: append(drafted(convention.Households),
				fills("2026-09-29 20:00", "assembly", half), // half is not more than half: called again
				wt.Passes("2026-10-12 01:00"),
				fills("2026-10-12 20:00", "assembly", enough),
				wt.Says("2026-10-13 10:00", "report", procedure.Submit, chair),
				wt.Says("2026-10-15 10:00", "filing", procedure.Accept, office),
				wt.Says("2026-10-16 10:00", "publication", procedure.Publish, chair), // on display for fifteen days
			),
		},
		{
			Name:   "convention-unlawful",
			Start:  start,
			Filing: conventionFiling(),
			State:  procedure.Withdrawn,
			Street: "XW-01",
			Scenes: append(drafted(convention.Households),
				fills("2026-09-29 20:00", "assembly", enough),
				wt.Says("2026-09-30 09:00", "report", procedure.Submit, chair),
				wt.Says("2026-09-30 10:00", "filing", convention.Correct, office),
				// the text has changed: it is decided on again
				fills("2026-10-09 10:00", "draft", convention.Meeting{Body: convention.Households}),
				wt.Passes("2026-10-20 01:00"),
				fills("2026-10-20 20:00", "assembly", enough),
				wt.Says("2026-10-21 10:00", "report", procedure.Submit, chair),
				wt.Says("2026-10-22 10:00", "filing", convention.Correct, office),
				wt.Says("2026-10-23 10:00", "draft", procedure.Abandon, chair),
			),
		},
		{
			Name:   "convention-rejected",
			Start:  start,
			Filing: conventionFiling(),
			State:  procedure.Rejected,
			Street: "XW-01",
			Scenes: append(drafted(convention.Representatives),
				// Two thirds of the representatives are enough to meet, half of those who came are not
				// enough to decide.
				fills("2026-09-29 20:00", "assembly", convention.Meeting{
					Body:     convention.Representatives,
					Eligible: 60,
					Present:  40,
					Yes:      20,
				}),
			),
		},
		{
			Name:   "convention-unfit",
			Start:  start,
			Filing: conventionFiling(),
			State:  procedure.Rejected,
			Scenes: []wt.Scene{wt.Says("2026-09-08 10:00", "study", procedure.Object, party)},
		},
	}
	return append(earlier, laterConventionScripts()...)
}
