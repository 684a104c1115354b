package admissions

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// The paths of 社区工作准入 beside the golden one.

// sample is the sample application under today's steps. It has the reports that the meeting chooses already, so that a
// decision needs no form.
func sample() procedure.Filing { return sampleWith(unchanged) }

// sampleWith is sample with other facts.
func sampleWith(change func(*admission.Facts)) procedure.Filing {
	f := wt.SampleFiling()
	var facts admission.Facts
	if err := json.Unmarshal(f.Facts, &facts); err != nil {
		panic(err)
	}

	facts.Version = admission.Procedure().Versions().Latest()
	facts.Fen = 200_000
	facts.Reports = admission.MonthlyReports
	change(&facts)
	f.Facts = wt.Marshalled(facts)
	return f
}

// hasten plays the sample from acceptance to the decision in three days.
func hasten(c *wt.Harness) {
	playReview(c)
	c.Say("2026-09-10 10:00", "decision", wt.Meeting, procedure.Agree, "")
}

// playReview plays the sample until the meeting is to decide.
func playReview(c *wt.Harness) {
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
	c.At("2026-09-08 10:00", func() {
		for _, u := range wt.Streets {
			c.Answer("street-hearing", wt.Street(u), procedure.Agree)
		}
		for _, u := range wt.Communities {
			c.Answer("community-hearing", wt.Director(u), procedure.Agree)
		}
	})
	c.At("2026-09-09 10:00", func() {
		for _, u := range wt.Members {
			c.Answer("joint-review", wt.Member(u), procedure.Agree)
		}
	})
}

// listedItems is what the record says is on the list: one for each change "add" without a "remove". Every
// version has its notice.
func listedItems(c *wt.Harness) int {
	n := 0
	notices := wt.All[procedure.Posted](c, procedure.NoticePosted)
	for i, p := range wt.All[procedure.Published](c, procedure.ListPublished) {
		for _, change := range p.Changes {
			n += map[string]int{"add": 1, "remove": -1}[change.Op]
		}
		require.Equal(c.T, p.Version, notices[i].Version)
		require.NotEmpty(c.T, notices[i].Notice)
	}
	return n
}

func TestAdmission_NotAccepted(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-08 10:00", "formal-review", wt.Office, procedure.Refuse, "")

	o := c.Play(Admission, sample())

	require.Equal(t, procedure.Outcome{State: procedure.Refused, Result: "不予受理"}, o)
	c.LastIsClose(procedure.SystemEngine)
	require.Zero(t, listedItems(c))
}

func TestAdmission_CorrectionStopsTheClockOfAcceptance(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-08 10:00", "formal-review", wt.Office, procedure.Supplement, "")
	c.Order("2026-09-09 10:00", wt.Resuming, "clock.running") // only the correction starts it again
	c.Say("2026-09-14 10:00", "correction", wt.Clerk, procedure.Submit, "")
	c.Say("2026-09-16 10:00", "formal-review", wt.Office, procedure.Supplement, "")
	c.Say("2026-09-21 10:00", "correction", wt.Clerk, procedure.Abandon, "")

	o := c.Play(Admission, sample())

	require.Equal(t, procedure.Outcome{State: procedure.Withdrawn, Result: "申请单位放弃补正"}, o)
	rounds := c.OpenedAt("formal-review", "")
	require.Equal(t, []string{"2026-09-10", "2026-09-16"}, []string{rounds[0].Day, rounds[1].Day},
		"one of three working days was used, two remain")
	require.Empty(t, c.OpenedAt("correction", "")[0].Day)
	paused := wt.All[procedure.Clocked](c, procedure.ClockPaused)
	require.Len(t, paused, 2)
	require.Equal(t, "supplement", paused[0].Ground)
	require.Equal(t, "申请单位", paused[0].Wait)
	require.Equal(t, 1, c.Count(procedure.ClockStarted), "the same clock all the way")
}

func TestAdmission_NotAdmitted(t *testing.T) {
	c := wt.NewParallel(t)
	approve(c, procedure.Object)

	o := c.Play(Admission, sample())

	require.Equal(t, procedure.Rejected, o.State)
	require.Zero(t, listedItems(c))
}

func TestAdmission_AnObjectionInTheReviewGoesToTheMeeting(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
	c.Say("2026-09-16 10:00", "joint-review", wt.Member("XW-JW"), procedure.Object, "") // the hearings ended in silence
	c.Say("2026-09-17 10:00", "decision", wt.Meeting, procedure.Object, "")

	o := c.Play(Admission, sample())

	require.Equal(t, procedure.Rejected, o.State)
	for _, left := range wt.All[procedure.Left](c, procedure.StageLeft)[1:3] {
		require.True(t, strings.HasPrefix(left.Text, "逾期未反馈"), left.Text)
	}
}

func TestAdmission_TheMeetingReturnsAndTheClockRunsOn(t *testing.T) {
	c := wt.NewParallel(t)
	playReview(c)
	c.On("2026-09-10 10:00", "decision", "", wt.Returning(wt.Meeting, "joint-review", procedure.Straight), "")
	c.At("2026-09-11 10:00", func() {
		for _, u := range wt.Members {
			c.Answer("joint-review", wt.Member(u), procedure.AgreeIf)
		}
	})
	c.Say("2026-09-29 10:00", "decision", wt.Meeting, procedure.Object, "")

	c.Play(Admission, sample())

	require.True(t, strings.HasSuffix(c.Path(), " joint-review1 decision1 joint-review2 decision2"), c.Path())
	for _, task := range c.OpenedAt("joint-review", "") {
		require.Equal(t, "2026-09-22", task.Day, "it leaves three working days to the meeting")
	}
	for _, task := range c.OpenedAt("decision", "") {
		require.Equal(t, "2026-09-28", task.Day, "fifteen working days from acceptance, whatever happens between")
	}
	answers := wt.All[procedure.Answered](c, procedure.TaskAnswered)
	require.True(t, answers[len(answers)-1].Late)
}

func TestAdmission_Urgent(t *testing.T) {
	urgent := sampleWith(func(f *admission.Facts) { f.Urgent = true })
	t.Run("lapses unless it is regularised", func(t *testing.T) {
		c := wt.NewParallel(t)
		c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")

		o := c.Play(Admission, urgent)

		require.Equal(t, procedure.Lapsed, o.State)
		c.LastIsClose(procedure.SystemClock)
		require.Equal(t, "2026-09-29 00:00", wt.When(c.Events[len(c.Events)-1]),
			"ten working days from the filing, and five to enter the meeting")
		require.Len(t, c.Of(procedure.CaseCopied), 25,
			"five communities and two streets are told to start, three posts are warned twice, seven hear of the "+
				"days for the entry, and the communities are told to stop")
		require.Zero(t, listedItems(c))
	})
	t.Run("stays once it is regularised", func(t *testing.T) {
		c := wt.NewParallel(t)
		hasten(c)
		c.Say("2026-09-20 23:00", "publication", wt.Office, procedure.Publish, "")
		c.Order("2026-12-01 10:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}, "")

		require.Equal(t, procedure.Terminated, c.Play(Admission, urgent).State)
	})
}

func TestAdmission_WhatIsWithdrawnAfterApprovalLeavesTheList(t *testing.T) {
	for _, tc := range []struct {
		name, moment string
		cmd          procedure.Command
		state        procedure.CaseState
		published    int
	}{
		{
			name:   "withdrawn before publication",
			moment: "2026-09-10 11:00",
			cmd:    wt.Withdrawing(wt.Clerk),
			state:  procedure.Cancelled,
		},
		{
			name:      "withdrawn after publication",
			moment:    "2026-09-12 10:00",
			cmd:       wt.Withdrawing(wt.Clerk),
			state:     procedure.Cancelled,
			published: 2,
		},
		{
			name:      "terminated",
			moment:    "2026-09-12 10:00",
			cmd:       procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops},
			state:     procedure.Terminated,
			published: 2,
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c := wt.NewParallel(t)
			hasten(c)
			if tc.published > 0 {
				c.Say("2026-09-11 10:00", "publication", wt.Office, procedure.Publish, "")
				c.At("2026-09-11 11:00", func() { require.Equal(t, 1, listedItems(c)) })
			}
			c.Order(tc.moment, tc.cmd, "")

			o := c.Play(Admission, sample())

			require.Equal(t, tc.state, o.State)
			require.Zero(t, listedItems(c))
			require.Equal(t, tc.published, c.Count(procedure.ListPublished))
			c.LastIsClose(tc.cmd.Actor)
		})
	}
}

func TestAdmission_TheAcceptanceIsTakenBack(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
	c.Again("2026-09-07 11:00", "formal-review", "", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Office,
	}, "")
	c.Say("2026-09-07 12:00", "formal-review", wt.Office, procedure.Refuse, "")

	o := c.Play(Admission, sample())

	require.Equal(t, procedure.Refused, o.State)
	require.Len(t, c.Of(procedure.TaskClosed), 8, "both hearings and the undone acceptance")
}

// A wrong return can be undone, and so can a correction sent too early, until the other side has acted.
func TestAdmission_TakingBackAReturnAndACorrection(t *testing.T) {
	c := wt.NewParallel(t)
	back := func(by procedure.Actor) procedure.Command {
		return procedure.Command{Action: procedure.ActTakeBack, Actor: by}
	}
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Supplement, "")
	c.Again("2026-09-07 11:00", "formal-review", "", 0, back(wt.Office), "")
	c.At("2026-09-07 11:10", func() {
		require.Equal(t, 1, c.Count(procedure.ClockResumed), "the clock of the review runs again")
		require.Equal(t, "前一环节已撤回", wt.All[procedure.Dropped](c, procedure.TaskClosed)[1].Why)
	})
	c.Say("2026-09-07 12:00", "formal-review", wt.Office, procedure.Supplement, "")
	c.Say("2026-09-07 13:00", "correction", wt.Clerk, procedure.Submit, "")
	c.Again("2026-09-07 14:00", "formal-review", "", 1, back(wt.Office), "take_back.late")
	c.Again("2026-09-07 15:00", "correction", "", 1, back(wt.Clerk), "")
	c.Say("2026-09-07 16:00", "correction", wt.Clerk, procedure.Submit, "")
	c.Say("2026-09-07 17:00", "formal-review", wt.Office, procedure.Accept, "")
	c.Again("2026-09-07 18:00", "correction", "", 2, back(wt.Clerk), "take_back.late")
	c.Again("2026-09-08 10:00", "formal-review", "", 3, back(wt.Office), "")
	c.Say("2026-09-08 11:00", "formal-review", wt.Office, procedure.Refuse, "")

	o := c.Play(Admission, sample())

	require.Equal(t, procedure.Refused, o.State)
}

// A correction that is taken back returns to whoever sent it, who may have got the task by a transfer.
func TestAdmission_ACorrectionTakenBackReturnsToItsSender(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Supplement, "")
	c.On("2026-09-07 11:00", "correction", "", wt.Handing(procedure.ActTransfer, wt.Clerk, wt.Named(wt.Helper)), "")
	c.Again("2026-09-07 12:00", "correction", "", 0, procedure.Command{
		Action: procedure.ActAnswer,
		Actor:  wt.Helper,
		Answer: procedure.Submit,
	}, "")
	c.Again("2026-09-07 13:00", "correction", "", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Helper,
	}, "")
	c.Say("2026-09-07 14:00", "correction", wt.Helper, procedure.Abandon, "")

	require.Equal(t, procedure.Withdrawn, c.Play(Admission, sample()).State)
}

// What the applicant corrects is what the case goes by: who is heard, and what the list will say.
func TestAdmission_ACorrectedApplicationIsWhatItGoesBy(t *testing.T) {
	c := wt.NewParallel(t)
	var facts admission.Facts
	require.NoError(t, json.Unmarshal(sample().Facts, &facts))
	facts.Title = "协助网点普查登记"
	facts.Communities = []string{"0101"}
	facts.Legal = "普查条例"
	raw, err := json.Marshal(facts)
	require.NoError(t, err)
	corrected := &procedure.Amended{Title: facts.Title, Facts: raw}
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Supplement, "")
	c.On("2026-09-07 11:00", "correction", "", procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   wt.Clerk,
		Answer:  procedure.Submit,
		Amended: corrected,
	}, "")
	c.On("2026-09-07 12:00", "formal-review", "", procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   wt.Office,
		Answer:  procedure.Accept,
		Amended: corrected,
	}, "form.unexpected")
	c.Say("2026-09-07 13:00", "formal-review", wt.Office, procedure.Accept, "")
	c.At("2026-09-08 10:00", func() {
		for _, u := range wt.Streets {
			c.Answer("street-hearing", wt.Street(u), procedure.Agree)
		}
		c.Answer("community-hearing", wt.Director("0101"), procedure.Agree)
	})
	c.At("2026-09-09 10:00", func() {
		for _, u := range wt.Members {
			c.Answer("joint-review", wt.Member(u), procedure.Agree)
		}
	})
	c.Say("2026-09-10 10:00", "decision", wt.Meeting, procedure.Agree, "")
	c.Say("2026-09-10 11:00", "publication", wt.Office, procedure.Publish, "")
	c.Order("2026-09-10 12:00", wt.Withdrawing(wt.Clerk), "")

	c.Play(Admission, sample())

	require.Len(t, c.OpenedAt("community-hearing", ""), 1)
	require.Equal(t, &procedure.Amends{Version: 2, Title: facts.Title},
		wt.All[procedure.Answered](c, procedure.TaskAnswered)[1].Amends)
	item := wt.All[procedure.Published](c, procedure.ListPublished)[0].Changes[0].Item
	require.Equal(t, []string{facts.Title, facts.Legal}, []string{item.Title, item.Basis})
}
