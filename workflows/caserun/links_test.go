package caserun_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// renewal is the order of an election in a community: the Party organisation first, then the residents' committee. Each
// is a case of its own, which somebody there decides to begin.
func renewal(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
	c := caserun.NewCase(ctx, procedure.Procedure{Kind: linkedKind}, f, caserun.Facts{
		Title:       "槐荫社区换届",
		Communities: wt.Communities[:1],
	})
	var who procedure.Actor

	elect := func(key string) procedure.CaseState {
		var child *procedure.Child
		for asked := true; asked; asked = child != nil && child.Refused != "" {
			c.Decide(
				wt.TrialStage("begin-"+key, procedure.Seat{
					Role:  procedure.CommunityDirector,
					Where: procedure.AtCommunities,
				}, procedure.Single),
				caserun.AnsweredBy(&who),
			)
			child = c.Links().Launch(caserun.Subcase{
				Key:  key,
				Kind: "election-" + procedure.Kind(key),
				By:   who,
				Form: map[string]string{"community": "0101"},
				Ends: key == "party",
			})
		}
		return c.Links().AwaitOutcome(child).State
	}
	if elect("party") != procedure.Completed {
		return c.Close(procedure.Rejected, "社区党组织未选出")
	}

	elect("committee")
	return c.Close(procedure.Completed, "两委换届完成")
}

const linkedKind procedure.Kind = "kit-family"

func linkedScripts() []wt.Script {
	f := wt.SampleFiling()
	f.Kind = linkedKind
	begun := wt.Says("2026-09-07 10:00", "begin-party", procedure.Agree, wt.Director("0101"))

	return []wt.Script{
		{
			Name:   string(linkedKind),
			Start:  wt.Monday,
			Filing: f,
			State:  procedure.Completed,
			Scenes: []wt.Scene{
				begun,
				wt.Ends("2026-10-20 16:00", "XW-party", procedure.Completed, "新一届党组织已选出"),
				wt.Says("2026-10-21 10:00", "begin-committee", procedure.Agree, wt.Director("0101")),
				wt.Ends("2026-11-22 20:00", "XW-committee", procedure.Completed, "新一届居委会已选出"),
			},
		},
		{
			Name:   string(linkedKind) + "-failed",
			Start:  wt.Monday,
			Filing: f,
			State:  procedure.Rejected,
			Scenes: []wt.Scene{
				begun, wt.Ends("2026-10-20 16:00", "XW-party", procedure.Withdrawn, "申请单位在批准前撤销申请"),
			},
		},
		{
			Name:   string(linkedKind) + "-withdrawn",
			Start:  wt.Monday,
			Filing: f,
			State:  procedure.Withdrawn,
			Scenes: []wt.Scene{
				begun, wt.Does("2026-09-08 10:00", "", wt.Withdrawing(wt.Clerk)),
			},
		},
	}
}

// A case is opened once, in the name of whoever decided it, however often the engine asks.
func TestFamily_OpensOnce(t *testing.T) {
	t.Parallel()
	s := family.Script(string(linkedKind))
	c := wt.New(t, s.Start)
	c.Linked.FailingOpens = 3
	family.PlayScenes(c, s)

	require.Len(t, c.Linked.Opened, 5)
	for _, o := range c.Linked.Opened[:4] {
		require.Equal(t, procedure.Parent{Case: s.Filing.Case, Key: "party"}, o.Parent)
		require.Equal(t, wt.Director("0101"), o.By)
		require.JSONEq(t, `{"community":"0101"}`, string(o.Form))
	}
	opened := c.Of(procedure.ChildOpened)
	require.Len(t, opened, 2)
	require.Equal(t, wt.Director("0101"), opened[0].Actor)
	require.Empty(t, c.Linked.Told, "nobody waits for this case, and its children have ended")
}

// What is refused stands in the record with the reason, and whoever decides is asked again.
func TestFamily_Refused(t *testing.T) {
	t.Parallel()
	s := family.Script(string(linkedKind))
	s.Scenes = append([]wt.Scene{
		wt.Says("2026-09-07 09:30", "begin-party", procedure.Agree, wt.Director("0101")),
	}, s.Scenes...)
	c := wt.New(t, s.Start)
	s.ChildRefusal = "本届尚未届满。"
	family.PlayScenes(c, s)

	require.Equal(t, "本届尚未届满。", wt.One[procedure.Child](c, procedure.ChildRefused).Refused)
	require.Len(t, c.OpenedAt("begin-party", ""), 2)
}

// A case that ends early ends the children that were opened so; the others go on.
func TestFamily_EndsEarly(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script(string(linkedKind)+"-withdrawn"))
	require.Equal(t, map[string]procedure.FamilyNews{
		"case:XW-party": {
			Case:    "XW-ZR-2026-014",
			Outcome: procedure.Outcome{State: procedure.Withdrawn, Result: "申请单位在批准前撤销申请"},
		},
	}, c.Linked.Told)

	s := family.Script(string(linkedKind))
	s.State, s.Scenes = procedure.Terminated, append(s.Scenes[:3], wt.Does("2026-10-22 10:00", "", procedure.Command{
		Action: procedure.ActTerminate,
		Actor:  wt.Ops,
	}))
	require.Empty(t, family.Perform(t, s).Linked.Told, "the election of the residents' committee goes on by itself")
}

// A child that ends before its parent has got its number is not waited for.
func TestFamily_EndsAtOnce(t *testing.T) {
	t.Parallel()
	s := family.Script(string(linkedKind))
	s.Scenes[1].At = s.Scenes[0].At // the news comes while the activity runs, or before it
	s.Scenes[0], s.Scenes[1] = s.Scenes[1], s.Scenes[0]
	c := family.Perform(t, s)
	require.Len(t, c.Of(procedure.ChildEnded), 2)
}

// child is a case that another has opened.
func child() procedure.Filing {
	f := wt.SampleFiling()
	f.Kind, f.Parent = "trial", &procedure.Parent{Case: "XW-HJ-2026-001", Key: "party"}
	return f
}

// A child tells its parent how it has ended, whoever ends it.
func TestFamily_ChildTells(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		cmd   procedure.Command
		state procedure.CaseState
	}{
		"by itself": {state: procedure.Completed},
		"withdrawn": {wt.Withdrawing(wt.Clerk), procedure.Withdrawn},
		"terminated": {
			procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops},
			procedure.Terminated,
		},
		"terminated while it lies": {
			procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops},
			procedure.Terminated,
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness := wt.NewParallel(t)
			switch {
			case c.cmd.Action == "":
				harness.Say("2026-09-08 10:00", "a", wt.Meeting, procedure.Agree, "")
			case name == "terminated while it lies":
				harness.Order("2026-09-07 10:00", wt.Suspending, "")
				fallthrough
			default:
				harness.Order("2026-09-08 10:00", c.cmd, "")
			}
			o := harness.TrialOf(child(), wt.Deciding(wt.TrialStage("a", meetingSeat, procedure.Single)))
			require.Equal(t, c.state, o.State)
			require.Equal(t, map[string]procedure.FamilyNews{
				"case:XW-HJ-2026-001": {Case: "XW-ZR-2026-014", Outcome: o},
			}, harness.Linked.Told)
		})
	}
}

// A child ends with its parent, unless nobody could withdraw it any more.
func TestFamily_ChildEndsWithItsParent(t *testing.T) {
	t.Parallel()
	withdrawn := procedure.FamilyNews{
		Case:    "XW-HJ-2026-001",
		Outcome: procedure.Outcome{State: procedure.Withdrawn, Result: "撤销"},
	}
	for _, sealed := range []bool{false, true} {
		c := wt.New(t, wt.Monday)
		c.At("2026-09-08 10:00", func() { c.SignalWorkflow(procedure.FamilySignal, withdrawn) })
		if sealed {
			c.Say("2026-09-08 11:00", "a", wt.Meeting, procedure.Agree, "")
		}

		o := c.TrialOf(child(), func(c caserun.Case) (procedure.Outcome, error) {
			if sealed {
				c.MakeIrrevocable()
			}
			return wt.Deciding(wt.TrialStage("a", meetingSeat, procedure.Single))(c)
		})

		if sealed {
			require.Equal(t, procedure.Completed, o.State)
			continue
		}
		require.Equal(t, procedure.Outcome{
			State:  procedure.Terminated,
			Result: "主办件 XW-HJ-2026-001 提前结束（已撤销），本件随之终止",
		}, o)
		c.LastIsClose(procedure.SystemEngine)
	}
}

// A parent that goes on in a new run takes its children along, also one that ends while the old run
// writes its last lines.
func TestFamily_ANewRunKnowsTheChildren(t *testing.T) {
	t.Parallel()
	body := func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		c := caserun.NewCase(ctx, procedure.Procedure{Kind: linkedKind}, f, caserun.Facts{Title: "换届"})
		party := c.Links().Launch(caserun.Subcase{Key: "party"})
		committee := c.Links().Launch(caserun.Subcase{Key: "committee"})
		if f.Resume == nil {
			return c.Execution().ContinueAsNew(1, &caserun.UnitLanes{})
		}
		return c.Close(procedure.Completed,
			c.Links().AwaitOutcome(party).Result+"，"+c.Links().AwaitOutcome(committee).Result)
	}
	first := wt.New(t, wt.Monday)
	first.RegisterDelayedCallback(func() { // nothing can be written for a while
		first.SignalWorkflow(procedure.FamilySignal, procedure.FamilyNews{
			Case:    "XW-party",
			Outcome: procedure.Outcome{State: procedure.Completed, Result: "甲"},
		})
	}, 100*time.Millisecond)
	first.FailingAppends = 2
	f := wt.SampleFiling()
	f.Kind = linkedKind
	first.RegisterWorkflowWithOptions(body, workflow.RegisterOptions{Name: string(linkedKind)})
	first.ExecuteWorkflow(string(linkedKind), f)
	var next *workflow.ContinueAsNewError
	require.ErrorAs(t, first.GetWorkflowError(), &next)
	var filing procedure.Filing
	first.Must(converter.GetDefaultDataConverter().FromPayloads(next.Input, &filing))
	require.Len(t, filing.Resume.Children, 2)
	require.Equal(t, "甲", filing.Resume.Children[0].Outcome.Result)
	require.Len(t, first.Of(procedure.ChildEnded), 1)

	second := wt.New(t, "2026-09-08 09:00")
	second.Events = first.Events
	second.At("2026-09-09 10:00", func() {
		second.SignalWorkflow(procedure.FamilySignal, procedure.FamilyNews{
			Case:    "XW-committee",
			Outcome: procedure.Outcome{State: procedure.Completed, Result: "乙"},
		})
	})
	require.Equal(t, "甲，乙", second.Play(body, filing).Result)
	require.Empty(t, second.Linked.Opened, "nothing is opened twice")
}
