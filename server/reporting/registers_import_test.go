package reporting_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/reporting"
	"gongzhi/server/servertest"
)

func TestImportIntoARegister(t *testing.T) {
	t.Parallel()
	p := newPayments(t, flow.Entry{
		Readers:  procedure.ReadersCase,
		Key:      procedure.KeyField,
		KeyField: "card",
		State:    "已发放",
	}, true)
	p.Hires("filer", "示例-赵", "0101", library.Template("simple").Starts[0])
	filer, imports := p.As("filer"), "/registers/imports"+ofRelief
	const card = "11010519491231002X"
	file := "姓名,身份证号,金额（万元）\n王伟," + card + ",0.1\n王伟," + card + ",0.1\n李芳,,0.2\n张敏,,很多\n"
	check := func(file string) reporting.RegisterReport {
		return servertest.Read[reporting.RegisterReport](t, filer.Brings("/registers/check"+ofRelief, file))
	}
	report := check(file)
	require.Empty(t, report.Questions)
	require.Equal(t, []int{2, 1, 1}, []int{report.Added, report.LeftRows, report.BadRows})
	servertest.RefusedWith(t, p.As("auditor").Brings(imports, file, "accept", "true"), 403, "register.import")
	servertest.RefusedWith(t, filer.Brings(imports, file, "accept", "true"), 422, "register.bad_rows")
	done := servertest.Read[record.RegisterImport](t, filer.Brings(imports, file, "accept", "true", "skip_bad", "true"))

	_, err := p.Store.Rebuild(t.Context())
	require.NoError(t, err)
	require.ElementsMatch(t, []string{"1,000.00 元", "2,000.00 元"}, p.column("filer", "金额", ""))
	require.Empty(t, p.column("street2", "金额", ""))
	require.NotContains(t,
		servertest.Ask[string](p.World, "SELECT group_concat(row_key || search || body) FROM register_entries"), card)

	report = check(filer.Do(http.MethodGet, "/registers.xlsx"+ofRelief, nil).Body.String())
	require.Empty(t, report.Questions)
	require.Equal(t, []int{0, 2, 0}, []int{report.Added, report.LeftRows, report.BadRows})

	p.cases = int(p.Now.Sub(storetest.Now).Minutes()) // the next case is filed after the import
	p.pay(card, 500)
	require.ElementsMatch(t, []string{"500.00 元", "2,000.00 元"}, p.column("filer", "金额", ""),
		"a later case merges by the key")
	require.Less(t, filer.Do(http.MethodDelete, "/registers/imports/"+done.ID+ofRelief, nil).Code, 300)
	require.Equal(t, []string{"500.00 元"}, p.column("filer", "金额", ""))
	require.Equal(t, 2,
		servertest.Ask[int](p.World, "SELECT count(*) FROM deeds WHERE kind = 'register' AND by_user = 'filer'"))
}
