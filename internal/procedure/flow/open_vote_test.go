package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// voting is 一般申请 with a vote that the law fixes.
func voting() *Definition {
	d := Template("simple")
	d.Format = Format
	Insert(d,
		"done",
		Line{
			Name: "vote",
			Open: &Open{
				Kind:  VoteKind,
				Fixed: true,
				Set:   map[string]any{"rule": "lift.cc278"},
				Who:   &Who{Role: procedure.CommunityDirector, At: "initiator"},
			},
		},
		Line{Name: "lost", When: []Test{{Of: "vote", Is: []string{"rejected"}}}, Go: "rejected"},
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
		answer, decided := Decision(c.Outcome)
		require.Equal(t, []bool{c.State == procedure.Completed, c.decided},
			[]bool{answer == procedure.Completed, decided}, c)
	}
}

func TestFlawsOfAVote(t *testing.T) {
	t.Parallel()
	require.Empty(t, Check(AskIf(voting(), "x", ShareOf("vote.agreed", 2, 3, false, "vote.all"))).Flaws)
	for name, c := range map[string]struct {
		plant func(*Definition)
		found string
	}{
		"a period without a post": {
			found: "order.open vote",
			plant: func(d *Definition) {
				d.Line("vote").Open.Who, d.Line("vote").Open.Within = nil, &Period{N: 5, Unit: calendar.Workday}
			},
		},
		"an unknown field is taken": {
			func(d *Definition) { d.Line("vote").Open.Take = map[string]string{"estate": "none"} },
			"order.open vote",
		},
		"an unknown variable": {
			func(d *Definition) { d.Line("vote").Open.Write = map[string]string{"title": "{none}"} },
			"text.unknown vote",
		},
		"a figure of an election": {
			func(d *Definition) { d.Line("done").End.Text = "{vote.seated}" },
			"text.unknown done",
		},
		"a figure before the vote": {
			func(d *Definition) { d.Line("rejected").End.Text = "{vote.agreed}" },
			"text.unknown rejected",
		},
		"more ayes than votes": {
			func(d *Definition) { AskIf(d, "x", Reaches("vote.agreed", 10), Not(Reaches("vote.cast", 10))) },
			"order.unreachable x",
		},
	} {
		d := voting()
		c.plant(d)
		require.Contains(t, Codes(Check(d).Flaws), c.found, name)
	}
}

func TestAFixedVoteIsKept(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*Definition)
		lawful bool
	}{
		"another post":   {func(d *Definition) { d.Line("vote").Open.Who.Role = procedure.PartySecretary }, true},
		"the mark alone": {func(d *Definition) { d.Line("vote").Open.Fixed = false }, true},
		"another rule":   {func(d *Definition) { d.Line("vote").Open.Set["rule"] = "other" }, false},
		"no rule":        {func(d *Definition) { d.Line("vote").Open.Set = nil }, false},
		"another kind":   {func(d *Definition) { d.Line("vote").Open.Kind = electionKind }, false},
		"removed":        {func(d *Definition) { Remove(d, "vote", "lost") }, false},
		"conditional": {
			func(d *Definition) { d.Line("vote").When = []Test{{Of: "review", Is: []string{"agree"}}} },
			false,
		},
		"bypassed":        {shortcut("review", "done"), false},
		"result ignored":  {func(d *Definition) { Remove(d, "lost") }, false},
		"result reversed": {func(d *Definition) { d.Line("lost").When[0].Not = true }, false},
	} {
		d, template := voting(), voting()
		template.Line("lost").When[0].Fixed = true
		c.change(d)
		flaws := newLegalRules(template).violations(d)
		require.Equal(t, c.lawful, len(flaws) == 0, "%s: %v", name, flaws)
	}
}
