package caserun_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// 派单: an answer names to whom the matter goes.

// dispatching gives a matter to a community, whose director signs for it or declines.
func dispatching() (dispatch, sign procedure.Stage) {
	dispatch = wt.TrialStage("dispatch", wt.OfficeSeat, procedure.Single)
	sign = wt.TrialStage("sign", procedure.Seat{
		Role:  procedure.CommunityDirector,
		Where: procedure.AtTarget,
	}, procedure.Single)

	dispatch.Options = []procedure.Option{
		{
			Answer: procedure.Accept,
			Label:  "受理，派给…",
			Effect: procedure.Forward,
			To: &procedure.Addressee{
				Role:   procedure.CommunityDirector,
				Levels: []procedure.Level{procedure.Community},
			},
		},
		{Answer: procedure.Refuse, Label: "不予受理", Effect: procedure.Stop, Opinion: true},
	}

	return dispatch, sign
}

// naming is an answer that gives the matter to a post in a unit.
func naming(unit string, role procedure.Role, level procedure.Level) procedure.Command {
	h := wt.Holder(role, unit)
	return procedure.Command{
		Action: procedure.ActAnswer,
		Actor:  wt.Office,
		Answer: procedure.Accept,
		Target: &h,
		Level:  level,
	}
}

// dispatchTo returns the stage dispatch, and stores in *who the holder whom its answer names.
func dispatchTo(dispatch procedure.Stage, who *procedure.Holder) caserun.ChainLink {
	var r *caserun.Round
	return caserun.One(dispatch, caserun.Tracking(&r)).After(func(caserun.Case, procedure.Answer) {
		if named := r.Result().Named; named.Unit != "" {
			*who = named
		}
	})
}

func TestNaming_TheMatterGoesToWhomTheAnswerNames(t *testing.T) {
	c := wt.NewParallel(t)
	dispatch, sign := dispatching()
	c.Say("2026-09-07 10:00", "dispatch", wt.Office, procedure.Accept, "target.choice")
	c.On("2026-09-07 10:10", "dispatch", "", naming("XW-01", procedure.StreetOffice, procedure.Street), "target.post")
	c.On("2026-09-07 10:20", "dispatch", "", naming("XW-01", procedure.CommunityDirector, procedure.Street),
		"target.level")
	c.On("2026-09-07 11:00", "dispatch", "", naming("0102", procedure.CommunityDirector, procedure.Community), "")
	c.Say("2026-09-07 12:00", "sign", wt.Director("0102"), procedure.Agree, "")

	o := c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		var to procedure.Holder
		answer := c.Chain(dispatchTo(dispatch, &to))
		c.Decide(sign, caserun.To(&to))
		return c.Close(procedure.Completed, string(answer)+" "+to.Unit)
	})

	require.Equal(t, "accept 0102", o.Result)
	text, _ := wording.EventText(c.Of(procedure.TaskAnswered)[0])
	require.Equal(t, "示例-钱二（区委社会工作部）办理「dispatch」：受理，派给 石榴巷社区。", text)
	require.Len(t, c.OpenedAt("sign", ""), 1)
}

func TestNaming_APersonIsAskedByName(t *testing.T) {
	c := wt.NewParallel(t)
	dispatch, sign := dispatching()
	she := wt.Director("0102")
	named := naming("0102", procedure.CommunityDirector, procedure.Community)
	named.Target.User, named.Target.UserName = she.User, she.Name
	c.On("2026-09-07 11:00", "dispatch", "", named, "")
	c.On("2026-09-07 12:00", "sign", "", wt.Agreeing(wt.Person("副主任", "0102", procedure.CommunityDirector)),
		"task.not_holder")
	c.On("2026-09-07 13:00", "sign", "", wt.Agreeing(she), "")

	c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		var to procedure.Holder
		answer := c.Chain(dispatchTo(dispatch, &to))
		c.Decide(sign, caserun.To(&to))
		return c.Close(procedure.Completed, string(answer))
	})

	require.Equal(t, "示例-主任0102（石榴巷社区）", c.OpenedAt("sign", "")[0].Holder.Title())
}

// Taken back or returned, the matter goes to whom the last answer names.
func TestNaming_InAChain(t *testing.T) {
	c := wt.NewParallel(t)
	dispatch, sign := dispatching()
	c.On("2026-09-07 10:00", "dispatch", "", naming("0101", procedure.CommunityDirector, procedure.Community), "")
	c.Again("2026-09-07 11:00", "dispatch", "", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Office,
	}, "")
	c.On("2026-09-07 12:00", "dispatch", "", naming("0102", procedure.CommunityDirector, procedure.Community), "")
	c.On("2026-09-07 13:00", "sign", "0102", wt.Returning(wt.Director("0102"), "dispatch", procedure.Rerun), "")
	c.On("2026-09-07 14:00", "dispatch", "", naming("0103", procedure.CommunityDirector, procedure.Community), "")
	c.Say("2026-09-07 15:00", "sign", wt.Director("0103"), procedure.Agree, "")

	var handler procedure.Holder
	c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		return c.Close(procedure.Completed,
			string(c.Chain(dispatchTo(dispatch, &handler), caserun.One(sign, caserun.To(&handler)))))
	})

	var asked []string
	for _, o := range c.OpenedAt("sign", "") {
		asked = append(asked, o.Holder.UnitName)
	}
	require.Equal(t, []string{"槐荫社区", "石榴巷社区", "听雨社区"}, asked)
}
