package interpreter_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

var bureaus = []string{"XW-MZJ", "XW-CZJ", "XW-SFJ", "XW-JW"}

// voted is 一般申请, decided by the members of four named bureaus.
func voted(q procedure.Quorum) *flow.Definition {
	d := library.Template("simple")
	s := d.Stage("review")
	s.Who = flow.Who{Role: procedure.AdmissionMember, At: "district"}
	s.Sign = procedure.ByQuorum
	s.Quorum = &q
	for _, code := range bureaus {
		s.Who.Units = append(s.Who.Units, flow.NamedUnit{Code: code, Name: wt.UnitNames[code]})
	}
	return d
}

// onTaskOf is a command on the open task that a unit holds in the stage "review".
func onTaskOf(unit string, cmd procedure.Command) wt.Scene {
	return wt.Scene{
		Acts: func(c *wt.Harness) []procedure.Command {
			cmd.Task = c.Task("review", unit).Task
			return []procedure.Command{cmd}
		},
	}
}

func votesAs(by procedure.Actor, unit string, a procedure.Answer) wt.Scene {
	return onTaskOf(unit, procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: a})
}

// playWho plays scenes a minute apart. The case must last until the last of them.
func playWho(
	t *testing.T, d *flow.Definition, state procedure.CaseState, until string, scenes ...wt.Scene,
) *wt.Harness {
	t.Helper()
	require.Empty(t, checker.Check(d).Flaws)
	scenes = slices.Clone(scenes)
	for i := range scenes {
		scenes[i].At = wt.At(wt.Monday).Add(time.Duration(i+1) * time.Minute).Format("2006-01-02 15:04")
	}
	return family.Perform(t, wt.Script{
		Start:  wt.Monday,
		Filing: flowFiling(d, wt.Director("0101"), nil),
		State:  state,
		Street: "XW-01",
		Scenes: scenes,
		Until:  until,
	})
}

func TestFlow_AQuorumEndsWhenItIsCertain(t *testing.T) {
	t.Parallel()
	yes := func(i int) wt.Scene { return votesAs(wt.Member(bureaus[i]), bureaus[i], procedure.Agree) }
	no := func(i int) wt.Scene { return votesAs(wt.Member(bureaus[i]), bureaus[i], procedure.Object) }
	refused := func(s wt.Scene) wt.Scene { s.Refused = "answer.same_person"; return s }
	adds := func(i int, how procedure.Action) wt.Scene {
		return onTaskOf(bureaus[i], procedure.Command{
			Action: how,
			Actor:  wt.Member(bureaus[i]),
			Target: new(wt.Holder(procedure.DepartmentClerk, wt.Clerk.Unit)),
		})
	}
	again, deputy := wt.Member(bureaus[0]), wt.Member(bureaus[1])
	again.Unit, deputy.For = bureaus[1], again.User
	two, half := procedure.Quorum{Count: 2}, procedure.Quorum{Share: &rules.MoreThanHalf}
	for name, test := range map[string]struct {
		quorum procedure.Quorum
		scenes []wt.Scene
		state  procedure.CaseState
		count  string
	}{
		"a refusal is no veto": {
			quorum: two,
			scenes: []wt.Scene{no(0), yes(1), yes(2)},
			state:  procedure.Completed,
			count:  "共 4 票，须 2 票同意：同意 2，不同意 1",
		},
		"half is not over half": {
			quorum: half,
			scenes: []wt.Scene{yes(0), yes(1), no(2), no(3)},
			state:  procedure.Rejected,
			count:  "共 4 票，须 3 票同意：同意 2，不同意 2",
		},
		"it cannot be reached": {
			quorum: half,
			scenes: []wt.Scene{no(0), no(1)},
			state:  procedure.Rejected,
			count:  "共 4 票，须 3 票同意：同意 0，不同意 2",
		},
		"an added signer has no vote": {
			quorum: two,
			scenes: []wt.Scene{
				adds(0, procedure.ActAddBefore),
				votesAs(wt.Clerk, wt.Clerk.Unit, procedure.Agree),
				yes(0),
				no(1),
				no(2),
				no(3),
			},
			state: procedure.Rejected,
			count: "共 4 票，须 2 票同意：同意 1，不同意 3",
		},
		"a vote waits for its signer": {
			quorum: two,
			scenes: []wt.Scene{
				adds(0, procedure.ActAddAfter),
				yes(0),
				yes(1),
				votesAs(wt.Clerk, wt.Clerk.Unit, procedure.Object),
				no(0),
				no(2),
				no(3),
			},
			state: procedure.Rejected,
			count: "共 4 票，须 2 票同意：同意 1，不同意 3",
		},
		"one person has one vote": {
			quorum: two,
			scenes: []wt.Scene{
				yes(0),
				refused(votesAs(again, bureaus[1], procedure.Agree)),
				refused(votesAs(deputy, bureaus[1], procedure.Agree)),
				yes(1),
			},
			state: procedure.Completed,
			count: "共 4 票，须 2 票同意：同意 2，不同意 0",
		},
		"a transferred seat counts once": {
			quorum: two,
			scenes: []wt.Scene{adds(0, procedure.ActTransfer), votesAs(wt.Clerk, bureaus[0], procedure.Agree), yes(1)},
			state:  procedure.Completed,
			count:  "共 4 票，须 2 票同意：同意 2，不同意 0",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			left := wt.All[procedure.Left](playWho(t, voted(test.quorum), test.state, "", test.scenes...),
				procedure.StageLeft)
			require.Equal(t, test.count, left[0].Text)
		})
	}

	t.Run("silence is no consent", func(t *testing.T) {
		t.Parallel()
		d := voted(two)
		d.Stage("review").Silence = d.Stage("review").Answer(procedure.Object).Then
		left := wt.All[procedure.Left](playWho(t, d, procedure.Rejected, "2026-10-30 08:00", yes(0)),
			procedure.StageLeft)
		require.Equal(t, procedure.Silent, left[0].Answer)
	})

	t.Run("too few wait for an appointment", func(t *testing.T) {
		t.Parallel()
		d := voted(procedure.Quorum{Count: 3})
		d.Stage("review").Who = flow.Who{Role: procedure.StreetOffice, At: "district"}
		agrees := func(unit string) wt.Scene { return votesAs(wt.Street(unit), unit, procedure.Agree) }
		appointed := onTaskOf("XW", procedure.Command{
			Action: procedure.ActReseat,
			Actor:  procedure.SystemEngine,
			Seats:  []procedure.Assignment{{Holder: wt.Holder(procedure.StreetOffice, "XW-03")}},
		})
		c := playWho(t, d, procedure.Completed, "", agrees("XW-01"), agrees("XW-02"), appointed, agrees("XW-03"))
		require.Len(t, wt.All[procedure.Tasked](c, procedure.TaskUnmanned), 1)
	})
}

// A refusal in another lane ends a 会签 after one of four has agreed. The record must not say that it has passed.
func TestFlow_CosigningThatIsCutShortHasNoResult(t *testing.T) {
	t.Parallel()
	for _, sign := range []procedure.Sign{procedure.ByQuorum, procedure.All, procedure.InTurn} {
		d := voted(procedure.Quorum{Count: 2})
		d.Stage("review").Sign = sign
		if sign != procedure.ByQuorum {
			d.Stage("review").Quorum = nil
		}

		other := flow.Line{Name: "other", Ask: library.Template("simple").Stage("review")}
		d.Order[0] = flow.Line{
			Name: "lanes",
			Side: []flow.Lane{{Do: []flow.Line{d.Order[0]}}, {Do: []flow.Line{other}}},
		}

		refuses := wt.Scene{
			Acts: func(c *wt.Harness) []procedure.Command {
				return []procedure.Command{{
					Action: procedure.ActAnswer,
					Task:   c.Task("other", "XW-01").Task,
					Actor:  wt.Street("XW-01"),
					Answer: procedure.Object,
				}}
			},
		}

		left := wt.All[procedure.Left](
			playWho(t, d, procedure.Rejected, "", votesAs(wt.Member(bureaus[0]), bureaus[0], procedure.Agree), refuses),
			procedure.StageLeft,
		)
		require.Equal(t, []procedure.Left{
			{Stage: "other", Title: "街道审核", Round: 1, Answer: procedure.Object, Text: "不同意"},
			{Stage: "review", Title: "街道审核", Round: 1, Text: "会签未完成，不形成结论（已有的答复：同意 1）"},
		}, left, sign)
	}
}

func TestFlow_ChosenPeopleAct(t *testing.T) {
	t.Parallel()
	d := library.Template("simple")
	mentors := *d.Stage("review")
	mentors.Title = "联系人意见"
	mentors.Who = flow.Who{At: "mentors"}
	mentors.Sign = procedure.All
	mentors.Answers = slices.Clone(mentors.Answers)
	d.Stage("review").Answers[0].Names = &flow.Naming{
		As:     "mentors",
		Role:   procedure.GridWorker,
		People: 2,
		Title:  "培养联系人",
	}
	d.Order = slices.Insert(d.Order, 1, flow.Line{Name: "opinion", Ask: &mentors}, flow.Line{
		Name: "tell",
		Copy: &flow.Copy{Who: mentors.Who, Why: "已通过"},
	})
	one := func(user, unit string) procedure.Holder {
		return procedure.Holder{Unit: unit, Role: procedure.GridWorker, User: user, UserName: user}
	}
	first, second := one("甲", "0101"), one("乙", "0102")
	chooses := func(refused string, target procedure.Holder, more ...procedure.Holder) wt.Scene {
		s := onTaskOf("XW-01", procedure.Command{
			Action: procedure.ActAnswer,
			Actor:  wt.Street("XW-01"),
			Answer: procedure.Agree,
			Target: &target,
			AlsoTo: more,
		})
		s.Refused = refused
		return s
	}
	signs := func(h procedure.Holder) wt.Scene {
		return wt.Says("", "opinion", procedure.Agree, wt.Person(h.User, h.Unit, h.Role))
	}
	stranger := signs(one("丙", "0101"))
	stranger.Refused = "task.not_holder"
	c := playWho(t,
		d,
		procedure.Completed,
		"",
		chooses("target.person", wt.Holder(procedure.GridWorker, "0101")),
		chooses("target.twice", first, first),
		chooses("target.many", first, second, one("丙", "0101")),
		chooses("", first, second),
		stranger,
		signs(first),
		signs(second),
	)
	copies := wt.All[procedure.Copied](c, procedure.CaseCopied)
	require.Equal(t, []string{"甲", "乙"}, []string{copies[0].To.User, copies[1].To.User})

	for _, way := range checker.Check(d).Ways {
		require.Equal(t, planned(d, way), said(rehearse(t, d, way)))
	}
}
