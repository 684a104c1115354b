package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestComputedFieldsAreProvenAndReplaceWhatWasSent(t *testing.T) {
	t.Parallel()
	const number, money = procedure.FieldNumber, procedure.FieldMoney
	made := func(bands ...Band) *Definition {
		return WithFields(
			Field{
				Name:    "members",
				Type:    procedure.FieldRows,
				Columns: []Field{{Name: "pay", Title: "收入", Type: money}},
			},
			Field{Name: "born", Type: procedure.FieldDate},
			Field{Name: "income", Type: money, Computed: &Computed{Op: OpSum, Of: []string{"members"}, Column: "pay"}},
			Field{Name: "heads", Type: number, Computed: &Computed{Op: OpCount, Of: []string{"members"}}},
			Field{Name: "share", Type: money, Computed: &Computed{Op: OpQuotient, Of: []string{"income", "heads"}}},
			Field{Name: "age", Type: number, Least: 80, Computed: &Computed{Op: OpAge, Of: []string{"born"}}},
			Field{Name: "grant", Type: money, Computed: &Computed{Op: OpBands, Bands: bands}},
		)
	}
	old, rest := Band{[]Test{Reaches("age", 85)}, 20_000}, Band{Value: 10_000}
	d := AskIf(made(old, rest), "x", Reaches("grant", 20_000), Not(Reaches("share", 100_000)))
	require.Empty(t, Check(d).Flaws)
	require.Equal(t, []string{"computed.band grant"}, Codes(Check(made(rest, old)).Flaws))
	require.Equal(t, []string{"order.unreachable x"},
		Codes(Check(AskIf(made(old, rest), "x", Reaches("grant", 20_000), Not(Reaches("age", 85)))).Flaws))

	p, err := Publish(d.Text(), "XW", "xw-own", 1)
	require.NoError(t, err)
	check, err := p.Intake(SampleDistrict{}).Check(t.Context(),
		[]byte(`{"members":[{"pay":100},{"pay":99}],"born":"1946-11-21","share":1}`), procedure.Filer{}, Friday)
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
	capped := Field{
		Name:     "paid",
		Title:    "补助",
		Type:     procedure.FieldNumber,
		Computed: &Computed{Op: OpSum, Of: []string{"cost"}, AtMost: 500},
	}

	d := WithFields(Field{Name: "cost", Title: "费用", Type: procedure.FieldNumber}, capped)
	for cost, paid := range map[int64]int64{499: 499, 500: 500, 501: 500} {
		stored, _ := Accepted(t, d, Values{d.Field("cost").ValueOfNumber(cost)}, "")
		require.Equal(t, paid, stored.Get("paid").Number())
	}

	require.Equal(t, "「cost」，封顶值为 500", d.describeComputed(capped))
	require.Contains(t, Codes(Check(AskIf(d, "large", Reaches("paid", 501))).Flaws), "order.unreachable large")
	capped.Computed.AtMost = -1
	require.Equal(t, "computed.kind", Check(d).Flaws[0].Code)
}
