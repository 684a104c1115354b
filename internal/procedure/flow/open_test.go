package flow_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

func TestNesting(t *testing.T) {
	t.Parallel()
	type edges = map[procedure.Kind][]procedure.Kind
	for name, c := range map[string]struct {
		opens edges
		want  []string
	}{
		"each other":            {edges{"a": {"b"}, "b": {"a"}}, []string{"order.cycle b"}},
		"through a third":       {edges{"a": {"vote", "b"}, "b": {"c"}, "c": {"a"}}, []string{"order.cycle b"}},
		"a cycle further down":  {edges{"a": {"b"}, "b": {"c"}, "c": {"b"}}, []string{"order.deep b"}},
		"two ways to one":       {edges{"a": {"b", "c"}, "b": {"c"}, "c": {"vote"}}, nil},
		"too deep below":        {edges{"a": {"b"}, "b": {"c"}, "c": {"d"}, "d": {"vote"}}, []string{"order.deep b"}},
		"too deep with parents": {edges{"x": {"y"}, "y": {"a"}, "a": {"b"}, "b": {"vote"}}, []string{"order.deep b"}},
	} {
		all := map[procedure.Kind]*flow.Definition{}
		for kind, children := range c.opens {
			all[kind] = library.Template("simple")
			for _, child := range children {
				flowtest.Insert(all[kind], "done", flow.Line{Name: string(child), Open: &flow.Open{Kind: child}})
			}
		}
		require.Equal(t, c.want, flowtest.Codes(checker.CheckNesting("a", all)), name)
	}
}

func TestAChildsFormIsChecked(t *testing.T) {
	t.Parallel()
	fields := []flow.Field{
		{Name: "text", Type: procedure.FieldText},
		{Name: "long", Type: procedure.FieldLong},
		{Name: "number", Type: procedure.FieldNumber, Most: 100},
		{Name: "money", Type: procedure.FieldMoney},
		{Name: "date", Type: procedure.FieldDate},
		{Name: "yes", Type: procedure.FieldYes},
		{Name: "choice", Type: procedure.FieldChoice, Choices: []flow.Choice{{Title: "甲"}, {Title: "乙"}}},
		{Name: "street", Type: procedure.FieldUnit, Level: procedure.Street},
		{Name: "community", Type: procedure.FieldUnit, Level: procedure.Community},
		{Name: "places", Type: procedure.FieldUnits, Level: procedure.Community},
	}
	parent := library.Template("simple")
	parent.Form = append(
		append(parent.Form, fields...),
		flow.Field{Name: "wider", Type: procedure.FieldChoice, Choices: []flow.Choice{{Title: "甲"}, {Title: "丙"}}},
		flow.Field{Name: "larger", Type: procedure.FieldNumber},
		flow.Field{Name: "optional", Type: procedure.FieldText, Optional: true},
		flow.Field{Name: "later", Type: procedure.FieldText, At: "review"},
	)
	check := func(theirs string, o flow.Open) (flaws, warnings []string) {
		child := library.Template("simple")
		child.Form = []flow.Field{*slicex.Locate(fields, func(f flow.Field) bool { return f.Name == theirs })}
		p, err := flow.Publish(child.Text(), "XW", "xw-child", 1)
		require.NoError(t, err)
		d := *parent
		d.Order = append([]flow.Line{{Name: "open", Open: &o}}, d.Order...)
		found, warned := checker.CheckOpen(&d, d.Order[0], p.Procedure)
		return flowtest.Codes(found), flowtest.Codes(warned)
	}
	converts := map[[2]string]bool{{"text", "long"}: true, {"choice", "text"}: true, {"choice", "long"}: true}
	for _, theirs := range fields {
		for _, ours := range fields {
			flaws, _ := check(theirs.Name, flow.Open{Take: map[string]string{theirs.Name: ours.Name}})
			require.Equal(t, ours.Name == theirs.Name || converts[[2]string{ours.Name, theirs.Name}], flaws == nil,
				"%s from %s", theirs.Name, ours.Name)
		}
	}
	for ours, theirs := range map[string]string{"wider": "choice", "optional": "text", "later": "text"} {
		flaws, _ := check(theirs, flow.Open{Take: map[string]string{theirs: ours}})
		require.Equal(t, []string{"order.open open"}, flaws, ours)
	}
	flaws, warnings := check("number", flow.Open{Take: map[string]string{"number": "larger"}})
	require.Equal(t, [][]string{nil, {"open.limit open"}}, [][]string{flaws, warnings})

	for _, c := range []struct {
		theirs string
		value  any
		fits   bool
	}{
		{theirs: "choice", value: "乙", fits: true},
		{theirs: "choice", value: "丙", fits: false},
		{theirs: "number", value: 100.0, fits: true},
		{theirs: "number", value: 101.0, fits: false},
		{theirs: "number", value: 1.5, fits: false},
		{theirs: "number", value: "1", fits: false},
		{theirs: "date", value: "2026-10-26", fits: true},
		{theirs: "date", value: "明天", fits: false},
		{theirs: "yes", value: false, fits: true},
		{theirs: "text", value: "", fits: false},
		{theirs: "text", value: []any{}, fits: false},
		{theirs: "choice", value: map[string]any{}, fits: false},
	} {
		flaws, _ := check(c.theirs, flow.Open{Set: map[string]any{c.theirs: c.value}})
		require.Equal(t, c.fits, flaws == nil, "%v", c)
	}
}

func TestATitleBecomesItsCode(t *testing.T) {
	t.Parallel()
	p := procedure.Procedure{
		Schema: json.RawMessage(
			`{"properties":{"sort":{"type":"string","oneOf":[{"const":"LIFT","title":"电梯"}]},"name":{"type":"string"}}}`,
		),
	}
	require.JSONEq(t, `"LIFT"`, string(flow.ToChildValue(p, "sort", json.RawMessage(`"电梯"`))))
	require.JSONEq(t, `"LIFT"`, string(flow.ToChildValue(p, "sort", json.RawMessage(`"LIFT"`))))
	require.JSONEq(t, `"电梯"`, string(flow.ToChildValue(p, "name", json.RawMessage(`"电梯"`))))
}

func TestWarnings(t *testing.T) {
	t.Parallel()
	staff := func(s procedure.Seat) (all, vacant int) {
		return 3, map[procedure.Role]int{procedure.OwnersCommittee: 2, procedure.GridWorker: 1}[s.Role]
	}

	lapsing := func(d *flow.Definition) {
		d.Clocks = []flow.Clock{
			{
				Name:   "valid",
				Title:  "有效期",
				Within: []flow.Period{{N: 3, Unit: calendar.Month}},
				Basis:  flowtest.Own,
				Lapses: "逾期失效",
			},
		}
	}

	heldBy := func(r procedure.Role) func(*flow.Definition) {
		return func(d *flow.Definition) { d.Stage("review").Who = flow.Who{Role: r, At: "communities"} }
	}
	for name, c := range map[string]struct {
		change func(*flow.Definition)
		want   []string
	}{
		"nothing": {func(*flow.Definition) {}, nil},
		"the filer approves": {
			func(d *flow.Definition) { d.Starts = append(d.Starts, procedure.StreetOffice) },
			[]string{"seat.own review"},
		},
		"the filer reports": {
			func(d *flow.Definition) {
				heldBy(procedure.CommunityDirector)(d)
				d.Stage("review").Answers = []flow.Answer{{Label: "已办完"}}
			},
			nil,
		},
		"most lack the post": {heldBy(procedure.OwnersCommittee), []string{"seat.rare review"}},
		"most have the post": {heldBy(procedure.GridWorker), nil},
		"never started":      {lapsing, []string{"clock.unstarted "}},
		"started": {
			func(d *flow.Definition) {
				lapsing(d)
				flowtest.Insert(d, "review", flow.Line{Clock: &flow.Act{Do: flow.Start, Clock: "valid"}})
			},
			nil,
		},
		"a result is ignored": {
			func(d *flow.Definition) {
				flowtest.Insert(d, "done", flow.Line{Name: "vote", Open: &flow.Open{Kind: "consent"}})
			},
			[]string{"open.ignored vote"},
		},
	} {
		d := flowtest.Undeclared(library.Template("simple"))
		c.change(d)
		require.Equal(t, c.want, flowtest.Codes(checker.Warnings(d, staff)), name)
	}
}
