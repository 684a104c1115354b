package workflows

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/workflow"

	"gongzhi/procedure"
	"gongzhi/workflows/caserun"
)

// kinship stands for the other cases: it gives numbers to those that are opened, and keeps what they are told.
type kinship struct {
	mu      sync.Mutex
	lame    int // how often opening must still fail after the case exists
	refuses string
	opened  []procedure.Opening
	told    map[string]procedure.FamilyNews // by the id of the workflow
	holds   []bool                          // what a case has said of the one that it is about: whether that one stands still
}

func (k *kinship) OpenCase(_ context.Context, o procedure.Opening) (procedure.Child, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.opened = append(k.opened, o)
	child := procedure.Child{Key: o.Key, Kind: o.Kind, Name: cmp.Or(map[string]string{"party": "社区党组织换届选举", "committee": "居委会换届选举"}[o.Key], "居民委员会换届选举")}
	switch o.Kind {
	case "party":
		child.Name = "社区党组织换届选举"
	case "grant-project":
		child.Name = "创投项目"
	}
	switch {
	case k.lame > 0:
		k.lame--
		return child, errors.New("the answer got lost")
	case k.refuses != "":
		child.Refused, k.refuses = k.refuses, ""
	default:
		child.Case = "XW-" + o.Key
	}
	return child, nil
}

func (*kinship) RepeatAnswer(context.Context, procedure.Repetition) (string, error) { return "", nil }

func (k *kinship) hear(_, id, _, _ string, news any) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.told == nil {
		k.told = map[string]procedure.FamilyNews{}
	}
	k.told[id] = news.(procedure.FamilyNews)
	if j := k.told[id].Joins; j != nil {
		k.holds = append(k.holds, j.Holds)
	}
	return nil
}

// renewal is the order of an election in a community: the Party organisation first, then the residents' committee. Each is a case of its
// own, which somebody there decides to begin.
func renewal(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
	c := caserun.NewCase(ctx, procedure.Procedure{Kind: familyKind}, f, caserun.Facts{Title: "槐荫社区换届", Communities: communities[:1]})
	var who procedure.Actor
	elect := func(key string) procedure.CaseState {
		var child *procedure.Child
		for asked := true; asked; asked = child != nil && child.Refused != "" {
			c.Decide(trialStage("begin-"+key, procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtCommunities}, procedure.Single), caserun.AnsweredBy(&who))
			child = c.Launch(caserun.Subcase{Key: key, Kind: "election-" + procedure.Kind(key), By: who, Form: map[string]string{"community": "0101"}, Ends: key == "party"})
		}
		return c.Result(child).State
	}
	if elect("party") != procedure.Completed {
		return c.Close(procedure.Rejected, "社区党组织没有选出")
	}
	elect("committee")
	return c.Close(procedure.Completed, "两委换届完成")
}

const familyKind procedure.Kind = "kit-family"

// ends is a scene in which another case tells how it has ended.
func ends(moment, number string, state procedure.CaseState, result string) scene {
	s := passes(moment)
	s.signal, s.news = procedure.FamilySignal, procedure.FamilyNews{Case: number, Outcome: procedure.Outcome{State: state, Result: result}}
	return s
}

func familyScripts() []script {
	f := e6()
	f.Kind = familyKind
	begun := says("2026-09-07 10:00", "begin-party", procedure.Agree, director("0101"))
	return []script{
		{name: string(familyKind), start: monday, filing: f, state: procedure.Completed, scenes: []scene{
			begun,
			ends("2026-10-20 16:00", "XW-party", procedure.Completed, "新一届党组织已选出"),
			says("2026-10-21 10:00", "begin-committee", procedure.Agree, director("0101")),
			ends("2026-11-22 20:00", "XW-committee", procedure.Completed, "新一届居委会已选出"),
		}},
		{name: string(familyKind) + "-failed", start: monday, filing: f, state: procedure.Rejected, scenes: []scene{
			begun, ends("2026-10-20 16:00", "XW-party", procedure.Withdrawn, "申请单位在批准前撤销申请"),
		}},
		{name: string(familyKind) + "-withdrawn", start: monday, filing: f, state: procedure.Withdrawn, scenes: []scene{
			begun, does("2026-09-08 10:00", "", withdrawing(clerk)),
		}},
	}
}

// A case is opened once, in the name of whoever decided it, however often the engine asks.
func TestFamily_OpensOnce(t *testing.T) {
	t.Parallel()
	s := runtimeFamily.script(string(familyKind))
	c := newHarness(t, s.start)
	c.kin.lame = 3
	runtimeFamily.playScenes(c, s)

	require.Len(t, c.kin.opened, 5)
	for _, o := range c.kin.opened[:4] {
		require.Equal(t, procedure.Parent{Case: s.filing.Case, Key: "party"}, o.Parent)
		require.Equal(t, director("0101"), o.By)
		require.JSONEq(t, `{"community":"0101"}`, string(o.Form))
	}
	opened := c.of(procedure.ChildOpened)
	require.Len(t, opened, 2)
	require.Equal(t, director("0101"), opened[0].Actor)
	require.Empty(t, c.kin.told, "nobody waits for this case, and its children have ended")
}

// What is refused stands in the record with the reason, and whoever decides is asked again.
func TestFamily_Refused(t *testing.T) {
	t.Parallel()
	s := runtimeFamily.script(string(familyKind))
	s.scenes = append([]scene{says("2026-09-07 09:30", "begin-party", procedure.Agree, director("0101"))}, s.scenes...)
	c := newHarness(t, s.start)
	s.bars = "本届尚未届满。"
	runtimeFamily.playScenes(c, s)

	require.Equal(t, "本届尚未届满。", one[procedure.Child](c, procedure.ChildRefused).Refused)
	require.Len(t, c.openedAt("begin-party", ""), 2)
}

// A case that ends early ends the children that were opened so; the others go on.
func TestFamily_EndsEarly(t *testing.T) {
	t.Parallel()
	c := runtimeFamily.perform(t, runtimeFamily.script(string(familyKind)+"-withdrawn"))
	require.Equal(t, map[string]procedure.FamilyNews{"case:XW-party": {Case: "XW-ZR-2026-014",
		Outcome: procedure.Outcome{State: procedure.Withdrawn, Result: "申请单位在批准前撤销申请"}}}, c.kin.told)

	s := runtimeFamily.script(string(familyKind))
	s.state, s.scenes = procedure.Terminated, append(s.scenes[:3], does("2026-10-22 10:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: ops}))
	require.Empty(t, runtimeFamily.perform(t, s).kin.told, "the election of the residents' committee goes on by itself")
}

// A child that ends before its parent has got its number is not waited for.
func TestFamily_EndsAtOnce(t *testing.T) {
	t.Parallel()
	s := runtimeFamily.script(string(familyKind))
	s.scenes[1].at = s.scenes[0].at // the news comes while the activity runs, or before it
	s.scenes[0], s.scenes[1] = s.scenes[1], s.scenes[0]
	c := runtimeFamily.perform(t, s)
	require.Len(t, c.of(procedure.ChildEnded), 2)
}

// child is a case that another has opened.
func child() procedure.Filing {
	f := e6()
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
		"by itself":                {state: procedure.Completed},
		"withdrawn":                {withdrawing(clerk), procedure.Withdrawn},
		"terminated":               {procedure.Command{Action: procedure.ActTerminate, Actor: ops}, procedure.Terminated},
		"terminated while it lies": {procedure.Command{Action: procedure.ActTerminate, Actor: ops}, procedure.Terminated},
	} {
		t.Run(name, func(t *testing.T) {
			harness := trialHarness(t)
			switch {
			case c.cmd.Action == "":
				harness.say("2026-09-08 10:00", "a", meeting, procedure.Agree, "")
			case name == "terminated while it lies":
				harness.order("2026-09-07 10:00", suspending, "")
				fallthrough
			default:
				harness.order("2026-09-08 10:00", c.cmd, "")
			}
			o := harness.trialOf(child(), deciding(trialStage("a", meetingSeat, procedure.Single)))
			require.Equal(t, c.state, o.State)
			require.Equal(t, map[string]procedure.FamilyNews{"case:XW-HJ-2026-001": {Case: "XW-ZR-2026-014", Outcome: o}}, harness.kin.told)
		})
	}
}

// A child ends with its parent, unless nobody could withdraw it any more.
func TestFamily_ChildEndsWithItsParent(t *testing.T) {
	t.Parallel()
	withdrawn := procedure.FamilyNews{Case: "XW-HJ-2026-001", Outcome: procedure.Outcome{State: procedure.Withdrawn, Result: "撤销"}}
	for _, sealed := range []bool{false, true} {
		c := newHarness(t, monday)
		c.at("2026-09-08 10:00", func() { c.SignalWorkflow(procedure.FamilySignal, withdrawn) })
		if sealed {
			c.say("2026-09-08 11:00", "a", meeting, procedure.Agree, "")
		}
		o := c.trialOf(child(), func(k caserun.Case) (procedure.Outcome, error) {
			if sealed {
				k.Forbid()
			}
			return deciding(trialStage("a", meetingSeat, procedure.Single))(k)
		})
		if sealed {
			require.Equal(t, procedure.Completed, o.State)
			continue
		}
		require.Equal(t, procedure.Outcome{State: procedure.Terminated, Result: "主办件 XW-HJ-2026-001 提前结束（已撤销），本件随之终止"}, o)
		c.lastIsClose(procedure.SystemEngine)
	}
}

// A parent that goes on in a new run takes its children along, also one that ends while the old run writes its last lines.
func TestFamily_ANewRunKnowsTheChildren(t *testing.T) {
	t.Parallel()
	body := func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		c := caserun.NewCase(ctx, procedure.Procedure{Kind: familyKind}, f, caserun.Facts{Title: "换届"})
		party := c.Launch(caserun.Subcase{Key: "party"})
		committee := c.Launch(caserun.Subcase{Key: "committee"})
		if f.Resume == nil {
			return c.ContinueAsNew(1, &caserun.UnitLanes{})
		}
		return c.Close(procedure.Completed, c.Result(party).Result+"，"+c.Result(committee).Result)
	}
	first := newHarness(t, monday)
	first.RegisterDelayedCallback(func() { // nothing can be written for a while
		first.SignalWorkflow(procedure.FamilySignal, procedure.FamilyNews{Case: "XW-party", Outcome: procedure.Outcome{State: procedure.Completed, Result: "甲"}})
	}, 100*time.Millisecond)
	first.failed = 2
	f := e6()
	f.Kind = familyKind
	first.RegisterWorkflowWithOptions(body, workflow.RegisterOptions{Name: string(familyKind)})
	first.ExecuteWorkflow(string(familyKind), f)
	var next *workflow.ContinueAsNewError
	require.ErrorAs(t, first.GetWorkflowError(), &next)
	var filing procedure.Filing
	first.must(converter.GetDefaultDataConverter().FromPayloads(next.Input, &filing))
	require.Len(t, filing.Resume.Children, 2)
	require.Equal(t, "甲", filing.Resume.Children[0].Outcome.Result)
	require.Len(t, first.of(procedure.ChildEnded), 1)

	second := newHarness(t, "2026-09-08 09:00")
	second.events = first.events
	second.at("2026-09-09 10:00", func() {
		second.SignalWorkflow(procedure.FamilySignal, procedure.FamilyNews{Case: "XW-committee", Outcome: procedure.Outcome{State: procedure.Completed, Result: "乙"}})
	})
	require.Equal(t, "甲，乙", second.play(body, filing).Result)
	require.Empty(t, second.kin.opened, "nothing is opened twice")
}
