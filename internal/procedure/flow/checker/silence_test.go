package checker

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

// approval is a stage that can agree, or turn the case down.
func approval(name string) flow.Line {
	l := flowtest.Ask(name)
	l.Ask.Answers = append(l.Ask.Answers, flow.Answer{Answer: procedure.Object, Label: "不同意", Then: "rejected"})
	return l
}

func TestSilenceIsFollowedToItsOutcome(t *testing.T) {
	t.Parallel()
	copied := flow.Line{
		Name: "copied",
		Copy: &flow.Copy{Who: flow.Who{Role: procedure.StreetHead, At: "streets"}, Why: "请知悉"},
	}
	filed := flowtest.Ask("filed")
	filed.Ask.Answers[0].Label = "已登记"

	// 报领导 is the first answer, and 同意 passes the head by.
	referring := func(d *flow.Definition) {
		s := d.Stage("review")
		s.Answers[0].Then, s.Answers = "done", slices.Insert(s.Answers, 0, flow.Answer{Answer: "up", Label: "报领导"})
		s.Answers[1].Then = "done"
		flowtest.Insert(d, "done", approval("head"))
	}

	then := func(lines ...flow.Line) func(*flow.Definition) {
		return func(d *flow.Definition) { flowtest.Insert(d, "done", lines...) }
	}
	for name, test := range map[string]struct {
		change  func(*flow.Definition)
		silence string
		consent bool
	}{
		"the next line": {change: then(), silence: flow.Onward, consent: true},
		"past a copy":   {change: then(copied), silence: "done", consent: true},
		"through a copy": {
			change:  func(d *flow.Definition) { then(copied)(d); d.Stage("review").Answers[0].Then = "done" },
			silence: "copied",
			consent: true,
		},
		"through a mere entry": {
			change:  func(d *flow.Definition) { then(filed)(d); d.Stage("review").Answers[0].Then = "done" },
			silence: "filed",
			consent: true,
		},
		"the next approval": {change: then(copied, approval("second")), silence: "second", consent: true},
		"past the next approval": {
			change:  then(approval("second"), approval("third")),
			silence: "third",
			consent: true,
		},
		"lanes": {
			change: then(flow.Line{
				Name: "both",
				Side: []flow.Lane{{Do: []flow.Line{approval("a")}}, {Do: []flow.Line{approval("b")}}},
			}),
			silence: flow.Onward,
			consent: true,
		},
		"not the first answer": {change: referring, silence: "done", consent: true},
		"an end of its own": {
			change: func(d *flow.Definition) {
				d.Order = append(d.Order, flow.Line{
					Name: "tacit",
					End:  &flow.End{State: procedure.Completed, Text: "视为同意"},
				})
			},
			silence: "tacit",
			consent: true,
		},
		"consent is the only word": {
			change: func(d *flow.Definition) {
				d.Stage("review").Answers, d.Order = d.Stage("review").Answers[:1], d.Order[:2]
			},
			silence: flow.Onward,
			consent: true,
		},
		"a head for large sums only": {
			change: func(d *flow.Definition) {
				referring(d)
				d.Form = append(d.Form, flow.Field{Name: "sum", Title: "金额", Type: procedure.FieldMoney})
				d.Line("head").When = []flow.Test{{Of: "sum", AtLeast: new(int64(100))}}
			},
			silence: "head",
			consent: true,
		},

		"a refusal":        {change: then(), silence: "rejected", consent: false},
		"the stage again":  {change: then(), silence: "review", consent: false},
		"somebody instead": {change: referring, silence: "head", consent: false},
		"a consultation": {
			change: func(d *flow.Definition) {
				d.Stage("review").Sign = procedure.Collect
				d.Stage("review").Answers[1].Then = ""
				d.Order = d.Order[:2]
			},
			silence: flow.Onward,
			consent: false,
		},
		"nothing to decide": {
			change: func(d *flow.Definition) {
				d.Stage("review").Answers, d.Order = []flow.Answer{{Answer: procedure.Agree, Label: "已阅"}}, d.Order[:2]
			},
			silence: flow.Onward,
			consent: false,
		},
		"a condition on the silence": {
			change: func(d *flow.Definition) {
				head := approval("head")
				head.When = []flow.Test{{Of: "review", Is: []string{string(procedure.Silent)}}}
				flowtest.Insert(d, "done", head)
			},
			silence: flow.Onward,
			consent: false,
		},
	} {
		d := flowtest.Undeclared(library.Template("simple"))
		test.change(d)
		d.Stage("review").Silence = test.silence
		var want []string
		if test.consent {
			want = []string{"silence review"}
		}
		require.Equal(t, want, flowtest.Codes(Check(d).Flaws), name)
	}
}
