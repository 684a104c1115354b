package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestEffectOfSilenceFollowsTheDefinition(t *testing.T) {
	t.Parallel()
	unpaid := []Test{{Of: "pay", Is: []string{"paid"}, Not: true}}
	for name, test := range map[string]struct {
		silence string
		when    []Test
		known   Values
		want    SilenceEffect
	}{
		"no rule":           {want: SilenceEffect{Waits: true}},
		"an end":            {silence: "lapsed", want: SilenceEffect{Ends: true}},
		"another stage":     {silence: "pay", want: SilenceEffect{GoesOn: true}},
		"a conditional end": {silence: Onward, want: SilenceEffect{Ends: true, GoesOn: true}},
		"unpaid": {
			silence: "lapsed",
			when:    unpaid,
			known:   Values{{Name: "pay"}},
			want:    SilenceEffect{Ends: true},
		},
		"paid": {
			silence: "lapsed",
			when:    unpaid,
			known:   Values{{Name: "pay", Is: "paid"}},
			want:    SilenceEffect{Waits: true},
		},
		"perhaps paid": {silence: "lapsed", when: unpaid, want: SilenceEffect{Waits: true, Ends: true}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			supply := Ask("supply")
			supply.Ask.Answers = []Answer{{Answer: procedure.Submit, Label: "已补正", Means: MeansDone, Then: "pay"}}
			supply.Ask.Silence, supply.Ask.SilenceWhen = test.silence, test.when
			d := &Definition{
				Form: []Field{{Name: "sum", Type: procedure.FieldMoney}},
				Order: []Line{
					supply,
					{Name: "large", When: []Test{{Of: "sum", AtLeast: new(int64(100))}}, Go: "lapsed"},
					Ask("pay"),
					{Name: "done", End: &End{State: procedure.Completed}},
					{Name: "lapsed", End: &End{State: procedure.Withdrawn}},
				},
			}

			require.Equal(t, test.want, d.EffectOfSilence("supply", test.known))
		})
	}
}
