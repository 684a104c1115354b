package flow

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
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
		all := map[procedure.Kind]*Definition{}
		for kind, children := range c.opens {
			all[kind] = Template("simple")
			for _, child := range children {
				Insert(all[kind], "done", Line{Name: string(child), Open: &Open{Kind: child}})
			}
		}
		require.Equal(t, c.want, Codes(CheckNesting("a", all)), name)
	}
}

func TestAChildsFormIsChecked(t *testing.T) {
	t.Parallel()
	fields := []Field{
		{Name: "text", Type: procedure.FieldText},
		{Name: "long", Type: procedure.FieldLong},
		{Name: "number", Type: procedure.FieldNumber, Most: 100},
		{Name: "money", Type: procedure.FieldMoney},
		{Name: "date", Type: procedure.FieldDate},
		{Name: "yes", Type: procedure.FieldYes},
		{Name: "choice", Type: procedure.FieldChoice, Choices: []Choice{{Title: "甲"}, {Title: "乙"}}},
		{Name: "street", Type: procedure.FieldUnit, Level: procedure.Street},
		{Name: "community", Type: procedure.FieldUnit, Level: procedure.Community},
		{Name: "places", Type: procedure.FieldUnits, Level: procedure.Community},
	}
	parent := Template("simple")
	parent.Form = append(
		append(parent.Form, fields...),
		Field{Name: "wider", Type: procedure.FieldChoice, Choices: []Choice{{Title: "甲"}, {Title: "丙"}}},
		Field{Name: "larger", Type: procedure.FieldNumber},
		Field{Name: "optional", Type: procedure.FieldText, Optional: true},
		Field{Name: "later", Type: procedure.FieldText, At: "review"},
	)
	check := func(theirs string, o Open) (flaws, warnings []string) {
		child := Template("simple")
		child.Form = []Field{*findFirst(fields, func(f Field) bool { return f.Name == theirs })}
		p, err := Publish(child.Text(), "XW", "xw-child", 1)
		require.NoError(t, err)
		d := *parent
		d.Order = append([]Line{{Name: "open", Open: &o}}, d.Order...)
		found, warned := CheckOpen(&d, d.Order[0], p.Procedure)
		return Codes(found), Codes(warned)
	}
	converts := map[[2]string]bool{{"text", "long"}: true, {"choice", "text"}: true, {"choice", "long"}: true}
	for _, theirs := range fields {
		for _, ours := range fields {
			flaws, _ := check(theirs.Name, Open{Take: map[string]string{theirs.Name: ours.Name}})
			require.Equal(t, ours.Name == theirs.Name || converts[[2]string{ours.Name, theirs.Name}], flaws == nil,
				"%s from %s", theirs.Name, ours.Name)
		}
	}
	for ours, theirs := range map[string]string{"wider": "choice", "optional": "text", "later": "text"} {
		flaws, _ := check(theirs, Open{Take: map[string]string{theirs: ours}})
		require.Equal(t, []string{"order.open open"}, flaws, ours)
	}
	flaws, warnings := check("number", Open{Take: map[string]string{"number": "larger"}})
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
		flaws, _ := check(c.theirs, Open{Set: map[string]any{c.theirs: c.value}})
		require.Equal(t, c.fits, flaws == nil, "%v", c)
	}
}

func TestATitleBecomesItsCode(t *testing.T) {
	t.Parallel()
	p := procedure.Procedure{
		Schema: json.RawMessage(`{"properties":{"sort":{"type":"string","oneOf":[{"const":"LIFT","title":"电梯"}]},"name":{"type":"string"}}}`),
	}
	require.JSONEq(t, `"LIFT"`, string(ToChildValue(p, "sort", json.RawMessage(`"电梯"`))))
	require.JSONEq(t, `"LIFT"`, string(ToChildValue(p, "sort", json.RawMessage(`"LIFT"`))))
	require.JSONEq(t, `"电梯"`, string(ToChildValue(p, "name", json.RawMessage(`"电梯"`))))
}

func TestWarnings(t *testing.T) {
	t.Parallel()
	staff := func(s procedure.Seat) (all, vacant int) {
		return 3, map[procedure.Role]int{procedure.OwnersCommittee: 2, procedure.GridWorker: 1}[s.Role]
	}

	lapsing := func(d *Definition) {
		d.Clocks = []Clock{
			{Name: "valid", Title: "有效期", Within: []Period{{N: 3, Unit: calendar.Month}}, Basis: Own, Lapses: "逾期失效"},
		}
	}

	heldBy := func(r procedure.Role) func(*Definition) {
		return func(d *Definition) { d.Stage("review").Who = Who{Role: r, At: "communities"} }
	}
	for name, c := range map[string]struct {
		change func(*Definition)
		want   []string
	}{
		"nothing": {func(*Definition) {}, nil},
		"the filer approves": {
			func(d *Definition) { d.Starts = append(d.Starts, procedure.StreetOffice) },
			[]string{"seat.own review"},
		},
		"the filer reports": {
			func(d *Definition) {
				heldBy(procedure.CommunityDirector)(d)
				d.Stage("review").Answers = []Answer{{Label: "已办完"}}
			},
			nil,
		},
		"most lack the post": {heldBy(procedure.OwnersCommittee), []string{"seat.rare review"}},
		"most have the post": {heldBy(procedure.GridWorker), nil},
		"never started":      {lapsing, []string{"clock.unstarted "}},
		"started": {
			func(d *Definition) { lapsing(d); Insert(d, "review", Line{Clock: &Act{Do: Start, Clock: "valid"}}) },
			nil,
		},
		"a result is ignored": {
			func(d *Definition) { Insert(d, "done", Line{Name: "vote", Open: &Open{Kind: "consent"}}) },
			[]string{"open.ignored vote"},
		},
	} {
		d := Undeclared(Template("simple"))
		c.change(d)
		require.Equal(t, c.want, Codes(Warnings(d, staff)), name)
	}
}
