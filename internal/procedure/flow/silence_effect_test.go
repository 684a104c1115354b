package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
)

func TestEffectOfSilenceFollowsTheDefinition(t *testing.T) {
	t.Parallel()
	unpaid := []flow.Test{{Of: "pay", Is: []string{"paid"}, Not: true}}
	for name, test := range map[string]struct {
		silence string
		when    []flow.Test
		known   flow.Values
		want    flow.SilenceEffect
	}{
		"no rule":           {want: flow.SilenceEffect{Waits: true}},
		"an end":            {silence: "lapsed", want: flow.SilenceEffect{Ends: true}},
		"another stage":     {silence: "pay", want: flow.SilenceEffect{GoesOn: true}},
		"a conditional end": {silence: flow.Onward, want: flow.SilenceEffect{Ends: true, GoesOn: true}},
		"unpaid": {
			silence: "lapsed",
			when:    unpaid,
			known:   flow.Values{{Name: "pay"}},
			want:    flow.SilenceEffect{Ends: true},
		},
		"paid": {
			silence: "lapsed",
			when:    unpaid,
			known:   flow.Values{{Name: "pay", Is: "paid"}},
			want:    flow.SilenceEffect{Waits: true},
		},
		"perhaps paid": {silence: "lapsed", when: unpaid, want: flow.SilenceEffect{Waits: true, Ends: true}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			supply := flowtest.Ask("supply")
			supply.Ask.Answers = []flow.Answer{
				{Answer: procedure.Submit, Label: "已补正", Means: flow.MeansDone, Then: "pay"},
			}
			supply.Ask.Silence, supply.Ask.SilenceWhen = test.silence, test.when
			d := &flow.Definition{
				Form: []flow.Field{{Name: "sum", Type: procedure.FieldMoney}},
				Order: []flow.Line{
					supply,
					{Name: "large", When: []flow.Test{{Of: "sum", AtLeast: new(int64(100))}}, Go: "lapsed"},
					flowtest.Ask("pay"),
					{Name: "done", End: &flow.End{State: procedure.Completed}},
					{Name: "lapsed", End: &flow.End{State: procedure.Withdrawn}},
				},
			}

			require.Equal(t, test.want, d.EffectOfSilence("supply", test.known))
		})
	}
}
