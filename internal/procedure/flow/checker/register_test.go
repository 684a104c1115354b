package checker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

func TestRegisterSettingsAreChecked(t *testing.T) {
	t.Parallel()
	const district, byName = procedure.ReadersDistrict, procedure.KeyName
	for name, c := range map[string]struct {
		entry flow.Entry
		want  string
	}{
		"private, restricted": {flow.Entry{Fields: []string{"who", "card", "sum"}}, ""},
		"private, open":       {flow.Entry{Fields: []string{"matter", "card"}, Readers: district}, "register.private"},
		"private name":        {flow.Entry{Fields: []string{"card"}}, "form.private"},
		"no posts": {
			flow.Entry{Fields: []string{"matter"}, Readers: procedure.ReadersPosts},
			"register.readers",
		},
		"no key field": {flow.Entry{Fields: []string{"matter"}, Key: procedure.KeyField}, "register.key"},
		"private key":  {flow.Entry{Fields: []string{"who"}, Key: procedure.KeyField, KeyField: "card"}, ""},
		"things, open": {flow.Entry{Fields: []string{"matter"}, Readers: district, Key: byName}, ""},
		"income, open": {
			flow.Entry{Fields: []string{"matter", "income"}, Readers: district},
			"register.personal",
		},
		"persons by name": {flow.Entry{Fields: []string{"who"}, Key: byName}, "register.namesakes"},
		"merged sums": {
			flow.Entry{Fields: []string{"who", "sum"}, Key: procedure.KeyField, KeyField: "card"},
			"register.amount",
		},
	} {
		d := library.Template("simple")
		d.Form = append(
			d.Form,
			flow.Field{Name: "who", Title: "申请人", Type: procedure.FieldText},
			flow.Field{Name: "sum", Title: "金额", Type: procedure.FieldMoney},
			flow.Field{Name: "card", Title: "身份证号码", Type: procedure.FieldText, Only: []string{"review"}},
			flow.Field{Name: "income", Title: "家庭月收入", Type: procedure.FieldNumber},
		)
		c.entry.Register = "登记"
		d.Order = append([]flow.Line{{Name: "row", Enter: &c.entry}}, d.Order...)
		found := Check(d).Flaws
		if len(found) == 0 {
			found = Warnings(d, func(procedure.Seat) (int, int) { return 1, 0 })
		}
		require.Equal(t, c.want, phrase.Join(found, func(f flow.Flaw) string { return f.Code }), name)
	}
}

func TestWhatResidentsFileStaysWithTheCase(t *testing.T) {
	t.Parallel()
	d := library.Template("report")
	d.Form = append(d.Form, flow.Field{Name: "thing", Title: "事项名称", Type: procedure.FieldText})
	e := flow.Entry{Register: "需求清单", Fields: []string{"thing"}}
	flowtest.Insert(d, "complaint", flow.Line{Name: "row", Enter: &e})
	require.Empty(t, Check(d).Flaws)
	require.Equal(t, procedure.ReadersCase, d.Row(e).WithDefaults().Readers)
	e.Readers = procedure.ReadersDistrict
	require.Equal(t, "register.readers", Check(d).Flaws[0].Code)
}

func TestTheRegistersOfTemplatesAreSharedAndMergedByName(t *testing.T) {
	t.Parallel()
	for _, name := range library.Templates() {
		d := library.Template(name)
		for _, e := range d.RegisterEntries() {
			row := d.Row(e).WithDefaults()
			c := &checker{d: d}
			c.warnAboutRegister(e)
			require.Empty(t, c.warnings, name)
			if e.Readers == procedure.ReadersCase { // it lists persons or payments
				continue
			}
			require.Equal(t, procedure.ReadersDistrict, row.Readers, name)
			require.Equal(t, procedure.KeyName, row.Key, name)
			row.Readers, row.Columns = "", append(row.Columns, procedure.Column{Title: "联系电话"})
			require.Equal(t, procedure.ReadersCase, row.WithDefaults().Readers, name)
		}
	}
}

func TestARowWithPeopleIsStillKnownByItsEntry(t *testing.T) {
	t.Parallel()
	d, e := library.Template(
		"simple",
	), flow.Entry{
		Register: "登记",
		Fields:   []string{"matter"},
		Filer:    true,
		Approver: true,
	}
	flowtest.Insert(d, "done", flow.Line{Name: "row", Enter: &e})
	row := d.RowAt(*d.Line("row"), flow.Values{{Name: "review", Is: "agree"}})
	require.Equal(t, []string{"matter", "case.filer", "review.approver"},
		slicex.Map(row.Columns, func(c procedure.Column) string { return c.Field }))
	require.Equal(t, []flow.Entry{e}, d.Entries([]procedure.Registered{row}))
}
