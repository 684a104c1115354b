package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
)

func TestComputedFieldsAreProvenAndReplaceWhatWasSent(t *testing.T) {
	t.Parallel()
	const number, money = procedure.FieldNumber, procedure.FieldMoney
	made := func(bands ...flow.Band) *flow.Definition {
		return flowtest.WithFields(
			flow.Field{
				Name:    "members",
				Type:    procedure.FieldRows,
				Columns: []flow.Field{{Name: "pay", Title: "收入", Type: money}},
			},
			flow.Field{Name: "born", Type: procedure.FieldDate},
			flow.Field{
				Name:     "income",
				Type:     money,
				Computed: &flow.Computed{Op: flow.OpSum, Of: []string{"members"}, Column: "pay"},
			},
			flow.Field{
				Name:     "heads",
				Type:     number,
				Computed: &flow.Computed{Op: flow.OpCount, Of: []string{"members"}},
			},
			flow.Field{
				Name:     "share",
				Type:     money,
				Computed: &flow.Computed{Op: flow.OpQuotient, Of: []string{"income", "heads"}},
			},
			flow.Field{
				Name:     "age",
				Type:     number,
				Least:    80,
				Computed: &flow.Computed{Op: flow.OpAge, Of: []string{"born"}},
			},
			flow.Field{Name: "grant", Type: money, Computed: &flow.Computed{Op: flow.OpBands, Bands: bands}},
		)
	}
	old, rest := flow.Band{[]flow.Test{flowtest.Reaches("age", 85)}, 20_000}, flow.Band{Value: 10_000}
	d := flowtest.AskIf(
		made(old, rest),
		"x",
		flowtest.Reaches("grant", 20_000),
		flowtest.Not(flowtest.Reaches("share", 100_000)),
	)
	require.Empty(t, checker.Check(d).Flaws)
	require.Equal(t, []string{"computed.band grant"}, flowtest.Codes(checker.Check(made(rest, old)).Flaws))
	require.Equal(
		t,
		[]string{"order.unreachable x"},
		flowtest.Codes(
			checker.Check(
				flowtest.AskIf(
					made(old, rest),
					"x",
					flowtest.Reaches("grant", 20_000),
					flowtest.Not(flowtest.Reaches("age", 85)),
				),
			).Flaws,
		),
	)

	p, err := flow.Publish(d.Text(), "XW", "xw-own", 1)
	require.NoError(t, err)
	check, err := p.Intake(flowtest.SampleDistrict{}).Check(t.Context(),
		[]byte(
			`{"members":[{"pay":100},{"pay":99}],"born":"1946-11-21","share":1}`,
		), procedure.Filer{}, flowtest.Friday)
	require.NoError(t, err)
	require.Equal(t, map[string]any{
		"income": int64(199),
		"heads":  int64(2),
		"share":  int64(99),
		"age":    int64(79),
		"grant":  nil,
	}, check.Derived)
	require.Equal(t, "「age」须达到 80 周岁，按所填内容计算为 79 周岁", check.Findings[len(check.Findings)-1].Message)
}

func TestAComputationCanBeCapped(t *testing.T) {
	t.Parallel()
	capped := flow.Field{
		Name:     "paid",
		Title:    "补助",
		Type:     procedure.FieldNumber,
		Computed: &flow.Computed{Op: flow.OpSum, Of: []string{"cost"}, AtMost: 500},
	}

	d := flowtest.WithFields(flow.Field{Name: "cost", Title: "费用", Type: procedure.FieldNumber}, capped)
	for cost, paid := range map[int64]int64{499: 499, 500: 500, 501: 500} {
		stored, _ := flowtest.Accepted(t, d, flow.Values{d.Field("cost").ValueOfNumber(cost)}, "")
		require.Equal(t, paid, stored.Get("paid").Number())
	}

	require.Equal(t, "「cost」，封顶值为 500", d.DescribeComputed(capped))
	require.Contains(
		t,
		flowtest.Codes(checker.Check(flowtest.AskIf(d, "large", flowtest.Reaches("paid", 501))).Flaws),
		"order.unreachable large",
	)
	capped.Computed.AtMost = -1
	require.Equal(t, "computed.kind", checker.Check(d).Flaws[0].Code)
}
