package polls

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// 槐荫社区居民公约: 1,640 households, one of each comes to the assembly.

var (
	households       = convention.Meeting{Body: convention.Households}
	adoptingMeeting  = convention.Meeting{Body: convention.Households, Eligible: 1640, Present: 902, Yes: 655}
	rejectingMeeting = convention.Meeting{Body: convention.Households, Eligible: 1000, Present: 600, Yes: 38}
)

func conventionFacts(m convention.Meeting) json.RawMessage {
	return wt.Marshalled(convention.Facts{
		Version:   convention.Procedure().Versions().Latest(),
		Title:     "槐荫社区居民公约",
		Community: "0101",
		Host:      "槐荫社区居民委员会",
		Meeting:   m,
	})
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

// draftedScript is a convention whose draft has been on display, and whose meeting is called on 09-16.
func draftedScript(name string, end procedure.CaseState, scenes ...wt.Scene) wt.Script {
	party := wt.Person("景书", "0101", procedure.PartySecretary)
	return wt.Script{
		Name:   name,
		Start:  wt.Monday,
		Filing: conventionFiling(),
		State:  end,
		Street: "XW-01",
		Scenes: append([]wt.Scene{
			wt.Says("2026-09-08 10:00", "study", procedure.Agree, party), // on display until 09-15
			wt.Passes("2026-09-16 01:00"),
			fills("2026-09-16 10:00", "draft", households),
		}, scenes...),
	}
}

func conventionScripts() []wt.Script {
	unfit := adoptedScript().Branch("convention-unfit", "2026-09-08", procedure.Rejected,
		wt.Says("2026-09-08 10:00", "study", procedure.Object, wt.Person("景书", "0101", procedure.PartySecretary)))
	return []wt.Script{adoptedScript(), onPaperScript(), unlawfulScript(), rejectedScript(), unfit}
}

// adoptedScript has a meeting that is held on the fifth day after its notice, has no quorum, and is called again.
func adoptedScript() wt.Script {
	half := convention.Meeting{Body: convention.Households, Eligible: 1640, Present: 820, Yes: 800}
	s := draftedScript("convention", procedure.Completed,
		fills("2026-09-21 20:00", "assembly", half), // half is not more than half
		fills("2026-10-12 20:00", "assembly", adoptingMeeting),
		wt.Says("2026-10-15 10:00", "filing", procedure.Accept, wt.Street("XW-01")),
		wt.Says("2026-10-16 10:00", "publication", procedure.Publish, wt.Director("0101")), // for fifteen days
	)
	s.Until = "2026-11-05 00:00"
	return s
}

// onPaperScript has everything up to the meeting done on paper before the filing, by a director who is also the Party
// secretary.
func onPaperScript() wt.Script {
	called := fills("2026-09-08 10:10", "draft", households).
		WithCommands(func(cmd *procedure.Command) { cmd.Answer = convention.CalledOnPaper })

	s := adoptedScript()
	s.Name = "convention-on-paper"
	s.Scenes = []wt.Scene{
		called,
		fills("2026-09-08 10:20", "assembly", adoptingMeeting),
		wt.Says("2026-09-10 10:00", "filing", procedure.Accept, wt.Street("XW-01")),
		wt.Says("2026-09-11 10:00", "publication", procedure.Publish, wt.Director("0101")),
	}

	return s.WithFacts("", map[string]any{
		"draft_posted":       "2026-08-10",
		"studied_on":         "2026-08-07",
		"filer_is_secretary": true,
	})
}

// unlawfulScript is a convention that the street sends back twice. A changed text is decided on again.
func unlawfulScript() wt.Script {
	return draftedScript("convention-unlawful", procedure.Withdrawn,
		fills("2026-09-29 20:00", "assembly", adoptingMeeting),
		wt.Says("2026-09-30 10:00", "filing", convention.Correct, wt.Street("XW-01")),
		fills("2026-10-09 10:00", "draft", households),
		fills("2026-10-20 20:00", "assembly", adoptingMeeting),
		wt.Says("2026-10-22 10:00", "filing", convention.Correct, wt.Street("XW-01")),
		wt.Says("2026-10-23 10:00", "draft", procedure.Abandon, wt.Director("0101")),
	)
}

// rejectedScript is a convention that first the households reject, and then their representatives. Two thirds of these
// are enough to meet, and half of those who came are not enough to decide.
func rejectedScript() wt.Script {
	tie := convention.Meeting{Body: convention.Representatives, Eligible: 60, Present: 40, Yes: 20}
	return draftedScript("convention-rejected", procedure.Rejected,
		fills("2026-09-29 20:00", "assembly", rejectingMeeting),
		wt.Says("2026-09-30 10:00", "rejection", convention.Redraft, wt.Director("0101")),
		fills("2026-10-09 10:00", "draft", convention.Meeting{Body: convention.Representatives}),
		fills("2026-10-20 20:00", "assembly", tie),
		wt.Says("2026-10-21 10:00", "rejection", procedure.Abandon, wt.Director("0101")),
	)
}

// correctedMeetingScript corrects 38 votes in favour to 380, so that the convention goes on to the street.
func correctedMeetingScript() wt.Script {
	votes := wt.Slip{
		By:     wt.Director("0101"),
		Before: conventionFacts(rejectingMeeting),
		Right:  map[string]any{"yes": 380},
		Rework: &procedure.Rework{},
	}
	return rejectedScript().Branch("convention-votes-corrected", "2026-09-30", procedure.Terminated,
		votes.Corrected("2026-09-30 10:00"),
		wt.Says("2026-09-30 11:00", "filing", procedure.Accept, wt.Street("XW-01")),
		wt.Terminates("2026-09-30 12:00"),
	)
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
