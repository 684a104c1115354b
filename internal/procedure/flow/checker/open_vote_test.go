package checker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

// voting is 一般申请 with a vote that the law fixes.
func voting() *flow.Definition {
	d := library.Template("simple")
	d.Format = flow.Format
	flowtest.Insert(d,
		"done",
		flow.Line{
			Name: "vote",
			Open: &flow.Open{
				Kind:  flow.VoteKind,
				Fixed: true,
				Set:   map[string]any{"rule": "lift.cc278"},
				Who:   &flow.Who{Role: procedure.CommunityDirector, At: "initiator"},
			},
		},
		flow.Line{Name: "lost", When: []flow.Test{{Of: "vote", Is: []string{"rejected"}}}, Go: "rejected"},
	)

	return d
}

func TestWhatALinkedCaseDecides(t *testing.T) {
	t.Parallel()
	void := &procedure.VoteResult{Void: true}
	for _, c := range []struct {
		procedure.Outcome
		decided bool
	}{
		{procedure.Outcome{State: procedure.Completed}, true},
		{procedure.Outcome{State: procedure.Rejected, Vote: &procedure.VoteResult{All: 9}}, true},
		{procedure.Outcome{State: procedure.Rejected, Vote: void}, false},
		{procedure.Outcome{State: procedure.Terminated}, false},
	} {
		answer, decided := flow.Decision(c.Outcome)
		require.Equal(t, []bool{c.State == procedure.Completed, c.decided},
			[]bool{answer == procedure.Completed, decided}, c)
	}
}

func TestFlawsOfAVote(t *testing.T) {
	t.Parallel()
	require.Empty(
		t,
		Check(flowtest.AskIf(voting(), "x", flowtest.ShareOf("vote.agreed", 2, 3, false, "vote.all"))).Flaws,
	)
	for name, c := range map[string]struct {
		plant func(*flow.Definition)
		found string
	}{
		"a period without a post": {
			found: "order.open vote",
			plant: func(d *flow.Definition) {
				d.Line("vote").Open.Who, d.Line("vote").Open.Within = nil, &flow.Period{N: 5, Unit: calendar.Workday}
			},
		},
		"an unknown field is taken": {
			func(d *flow.Definition) { d.Line("vote").Open.Take = map[string]string{"estate": "none"} },
			"order.open vote",
		},
		"an unknown variable": {
			func(d *flow.Definition) { d.Line("vote").Open.Write = map[string]string{"title": "{none}"} },
			"text.unknown vote",
		},
		"a figure of an election": {
			func(d *flow.Definition) { d.Line("done").End.Text = "{vote.seated}" },
			"text.unknown done",
		},
		"a figure before the vote": {
			func(d *flow.Definition) { d.Line("rejected").End.Text = "{vote.agreed}" },
			"text.unknown rejected",
		},
		"more ayes than votes": {
			func(d *flow.Definition) {
				flowtest.AskIf(d, "x",
					flowtest.Reaches("vote.agreed", 10), flowtest.Not(flowtest.Reaches("vote.cast", 10)))
			},
			"order.unreachable x",
		},
	} {
		d := voting()
		c.plant(d)
		require.Contains(t, flowtest.Codes(Check(d).Flaws), c.found, name)
	}
}

func TestAFixedVoteIsKept(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*flow.Definition)
		lawful bool
	}{
		"another post":   {func(d *flow.Definition) { d.Line("vote").Open.Who.Role = procedure.PartySecretary }, true},
		"the mark alone": {func(d *flow.Definition) { d.Line("vote").Open.Fixed = false }, true},
		"another rule":   {func(d *flow.Definition) { d.Line("vote").Open.Set["rule"] = "other" }, false},
		"no rule":        {func(d *flow.Definition) { d.Line("vote").Open.Set = nil }, false},
		"another kind":   {func(d *flow.Definition) { d.Line("vote").Open.Kind = flow.ElectionKind }, false},
		"removed":        {func(d *flow.Definition) { flowtest.Remove(d, "vote", "lost") }, false},
		"conditional": {
			func(d *flow.Definition) { d.Line("vote").When = []flow.Test{{Of: "review", Is: []string{"agree"}}} },
			false,
		},
		"bypassed":        {shortcut("review", "done"), false},
		"result ignored":  {func(d *flow.Definition) { flowtest.Remove(d, "lost") }, false},
		"result reversed": {func(d *flow.Definition) { d.Line("lost").When[0].Not = true }, false},
	} {
		d, template := voting(), voting()
		template.Line("lost").When[0].Fixed = true
		c.change(d)
		flaws := newLegalRules(template).violations(d)
		require.Equal(t, c.lawful, len(flaws) == 0, "%s: %v", name, flaws)
	}
}
