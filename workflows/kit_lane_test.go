package workflows

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/workflows/caserun"
)

// Chains side by side: each returns and takes back within its own lane.

var (
	inspector = person("郑七", "XW-DC", procedure.Supervision)
	governor  = person("冯八", "XW-ZFB", procedure.GovernmentOffice)

	leftFirst, leftLast   = stageA, stageC
	rightFirst, rightLast = trialStage("d", supervisionSeat, procedure.Single), trialStage("e", superiorSeat, procedure.Single)
)

// lanes are the rounds of either chain in the order they were entered: which of two lanes comes first is not fixed.
func (c *harness) lanes() (left, right string) {
	for _, round := range strings.Fields(c.path()) {
		if strings.ContainsAny(round, "ac") {
			left += round + " "
		} else {
			right += round + " "
		}
	}
	return strings.TrimSpace(left), strings.TrimSpace(right)
}

// sideBySide runs two chains at once.
func sideBySide(k caserun.Case) (procedure.Outcome, error) {
	var left, right procedure.Answer
	k.Together(
		func(k caserun.Case) { left = k.Chain(caserun.One(leftFirst), caserun.One(leftLast)) },
		func(k caserun.Case) { right = k.Chain(caserun.One(rightFirst), caserun.One(rightLast)) },
	)
	return k.Close(procedure.Completed, string(left+"、"+right))
}

func TestSideBySide_EachReturnsWithinItsOwn(t *testing.T) {
	c := trialHarness(t)
	c.say("2026-09-07 10:00", "a", office, procedure.Agree, "")
	c.say("2026-09-07 11:00", "d", inspector, procedure.Agree, "")
	c.on("2026-09-08 10:00", "c", "", returning(meeting, "d", procedure.Rerun), "return.stage")
	c.on("2026-09-08 11:00", "c", "", returning(meeting, "a", procedure.Rerun), "")
	c.on("2026-09-08 12:00", "e", "", returning(governor, "a", procedure.Straight), "return.stage")
	c.on("2026-09-08 13:00", "e", "", returning(governor, "d", procedure.Straight), "")
	c.say("2026-09-09 10:00", "d", inspector, procedure.AgreeIf, "")
	c.say("2026-09-09 11:00", "a", office, procedure.Agree, "")
	c.say("2026-09-10 10:00", "e", governor, procedure.AgreeIf, "")
	c.say("2026-09-10 11:00", "c", meeting, procedure.Agree, "")

	o := c.trial(sideBySide)

	require.Equal(t, "agree、agree_if", o.Result)
	left, right := c.lanes()
	require.Equal(t, "a1 c1 a2 c2", left)
	require.Equal(t, "d1 e1 d2 e2", right)
	require.Equal(t, []string{"a"}, c.openedAt("c", "")[0].Returns, "the record says where one can return to")
	require.Equal(t, []string{"d"}, c.openedAt("e", "")[0].Returns)
	require.Equal(t, []string{}, c.openedAt("d", "")[0].Returns, "nowhere, which is not the same as not said")
}

func TestSideBySide_EachTakesBackWithinItsOwn(t *testing.T) {
	c := trialHarness(t)
	c.say("2026-09-07 10:00", "a", office, procedure.Agree, "")
	c.say("2026-09-07 11:00", "d", inspector, procedure.Agree, "") // e opens after c
	c.again("2026-09-07 12:00", "a", "", 0, procedure.Command{Action: takeBack, Actor: office}, "")
	c.say("2026-09-07 13:00", "e", governor, procedure.Agree, "") // what runs beside it has not been asked again
	c.say("2026-09-07 14:00", "a", office, procedure.AgreeIf, "")
	c.again("2026-09-07 15:00", "a", "", 1, procedure.Command{Action: takeBack, Actor: office}, "") // nobody after him has acted
	c.again("2026-09-07 15:10", "d", "", 0, procedure.Command{Action: takeBack, Actor: inspector}, "take_back.late")
	c.say("2026-09-07 16:00", "a", office, procedure.Agree, "")
	c.say("2026-09-07 17:00", "c", meeting, procedure.Agree, "")

	o := c.trial(sideBySide)

	require.Equal(t, "agree、agree", o.Result)
	left, right := c.lanes()
	require.Equal(t, "a1 c1 a2 c2 a3 c3", left)
	require.Equal(t, "d1 e1", right)
}

// What an operator sends back ends what runs beside it in the same step, and nothing else.
func TestSideBySide_AnOperatorSendsBackOneOfThem(t *testing.T) {
	c := trialHarness(t)
	c.say("2026-09-07 10:00", "a", office, procedure.Agree, "")
	c.on("2026-09-07 11:00", "c", "", procedure.Command{Action: procedure.ActSendBack, Actor: ops, ReturnTo: "d", Mode: procedure.Rerun}, "return.stage")
	c.on("2026-09-07 12:00", "c", "", procedure.Command{Action: procedure.ActSendBack, Actor: ops, ReturnTo: "a", Mode: procedure.Straight}, "")
	c.say("2026-09-07 13:00", "d", inspector, procedure.Agree, "")
	c.say("2026-09-07 14:00", "e", governor, procedure.Agree, "")
	c.say("2026-09-07 15:00", "a", office, procedure.Agree, "")
	c.say("2026-09-07 16:00", "c", meeting, procedure.Agree, "")

	c.trial(sideBySide)

	left, right := c.lanes()
	require.Equal(t, "a1 c1 a2 c2", left)
	require.Equal(t, "d1 e1", right)
}

// A chain within a step of another ends, and the one around it goes on as if it had not been.
func TestSideBySide_AChainWithinAStep(t *testing.T) {
	c := trialHarness(t)
	c.say("2026-09-07 10:00", "a", office, procedure.Agree, "")
	c.on("2026-09-07 11:00", "d", "", returning(inspector, "a", procedure.Rerun), "return.nowhere") // the first of its own
	c.say("2026-09-07 12:00", "d", inspector, procedure.Agree, "")
	c.on("2026-09-07 13:00", "e", "", returning(governor, "d", procedure.Rerun), "")
	c.say("2026-09-07 14:00", "d", inspector, procedure.Agree, "")
	c.say("2026-09-07 15:00", "e", governor, procedure.Agree, "")
	c.on("2026-09-07 16:00", "c", "", returning(meeting, "a", procedure.Straight), "")
	c.say("2026-09-07 17:00", "a", office, procedure.Agree, "")
	c.say("2026-09-07 18:00", "c", meeting, procedure.Agree, "")

	c.trial(func(k caserun.Case) (procedure.Outcome, error) {
		within := caserun.One(stageC).Before(func(k caserun.Case, _ bool) {
			if k.Rounds(stageC) == 0 {
				k.Chain(caserun.One(rightFirst), caserun.One(rightLast))
			}
		})
		return k.Close(procedure.Completed, string(k.Chain(caserun.One(stageA), within)))
	})

	require.Equal(t, "a1 d1 e1 d2 e2 c1 a2 c2", c.path())
}
