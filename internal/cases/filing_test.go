package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

func TestAFieldIsToldOneRange(t *testing.T) {
	t.Parallel()
	shared := procedure.Finding{Code: "form.money_range", Field: "sum"}
	other := procedure.Finding{Code: "form.range", Field: "people"}
	check, err := mergeFindings(hook.Check{
		Findings: []procedure.Finding{{Code: "form.range", Field: "sum"}, other},
	}, nil, []procedure.Finding{shared})
	require.NoError(t, err)
	require.Equal(t, []procedure.Finding{shared, other}, check.Findings)
}

func TestUnitsOfAFormAfterAMergeOrAJoin(t *testing.T) {
	t.Parallel()
	units := map[string]record.Unit{
		"DG": {Name: "东关街道", Path: "/LH/DG/", Joined: true}, "1": {Name: "新华社区", Path: "/LH/DG/1/"},
		"2": {Name: "和平社区", Path: "/LH/DG/1/2/", MergedInto: "1"}, "3": {Name: "胜利社区", Path: "/LH/XY/3/"},
	}

	says := func(unit, form string, found ...procedure.Finding) (text string) {
		for _, f := range WithUnitFindings(found, []byte(form), procedure.Actor{
			Unit: unit,
			Role: procedure.DepartmentClerk,
		}, units, true) {
			text += f.Message
		}
		return text
	}

	const merged = "「和平社区」已并入「新华社区」，请改选"
	require.Equal(t, merged, says("JY", `{"communities":["1","2"]}`, procedure.Finding{
		Level:   procedure.Block,
		Field:   "communities",
		Message: "本区未找到社区 2",
	}))
	require.Equal(t, merged, says("JY", `{"community":"2"}`))

	running := func(form string, found ...procedure.Finding) procedure.Findings {
		return WithUnitFindings(found, []byte(form), procedure.Actor{}, units, false)
	}
	require.Empty(t, running(`{"community":"2"}`))
	require.Equal(t, merged,
		running(`{"place":"2"}`, procedure.Finding{Level: procedure.Block, Field: "place"})[0].Message)
	require.Empty(t, says("JY", `{"room":"2","communities":["1","3"]}`))
	require.Empty(t, says("DG", `{"communities":["1"]}`))
	require.Contains(t, says("DG", `{"communities":["1","3"]}`), "「胜利社区」不属于东关街道")
}

func TestAnIntakeKeepsItsCodeForAnUnknownChoice(t *testing.T) {
	t.Parallel()
	const listed = "请从 a（甲）、b（乙） 中选择。"
	shared := []procedure.Finding{{Level: procedure.Block, Code: procedure.CodeChoice, Field: "mode", Message: listed}}
	own := procedure.Finding{Level: procedure.Block, Code: "form.required", Field: "mode", Message: "请选择方式"}

	check, err := mergeFindings(hook.Check{Findings: []procedure.Finding{own}}, nil, shared)
	require.NoError(t, err)
	own.Message = listed
	require.EqualValues(t, []procedure.Finding{own}, check.Findings)

	own.Field = "rule"
	check, err = mergeFindings(hook.Check{Findings: []procedure.Finding{own}}, nil, shared)
	require.NoError(t, err)
	require.EqualValues(t, []procedure.Finding{own, shared[0]}, check.Findings)

	_, err = mergeFindings(hook.Check{}, procedure.Invalidf("form.mode", "没有这种方式"), shared)
	require.Equal(t, procedure.Invalidf("form.mode", "没有这种方式。"+listed), err)

	check, err = mergeFindings(hook.Check{}, nil, shared)
	require.NoError(t, err)
	require.Equal(t, shared, check.Findings)
}

func TestALimitOfTheSchemaIsToldUnlessTheIntakeRefusesTheField(t *testing.T) {
	t.Parallel()
	limit := procedure.Finding{Level: procedure.Block, Code: procedure.CodeLimit, Field: "lots.0.title"}
	for field, want := range map[string]int{"lots": 1, "title": 2} {
		own := procedure.Finding{Level: procedure.Block, Code: "form.required", Field: field}
		check, err := mergeFindings(hook.Check{Findings: []procedure.Finding{own}}, nil,
			[]procedure.Finding{limit})
		require.NoError(t, err)
		require.Len(t, check.Findings, want)
		require.Contains(t, check.Findings, own)
	}
	malformed := procedure.Invalidf("form.malformed", "表格格式有误")
	_, err := mergeFindings(hook.Check{}, malformed, []procedure.Finding{limit})
	require.Equal(t, malformed, err)
}
