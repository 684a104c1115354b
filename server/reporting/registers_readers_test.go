package reporting_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/reporting"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

const (
	wangsNumber  = "110101195003070011"
	othersNumber = "110101196208150022"
)

// payments is a district with a procedure that writes payments to persons into a register.
type payments struct {
	*servertest.World
	row   procedure.Registered
	cases int
}

func newPayments(t *testing.T, e flow.Entry, private bool) *payments {
	w := servertest.New(t)
	d := library.Template("simple")
	d.Form = []flow.Field{
		{Name: "matter", Title: "申请人", Type: procedure.FieldText},
		{Name: "card", Title: "身份证号码", Type: procedure.FieldText},
		{Name: "sum", Title: "金额", Type: procedure.FieldMoney},
	}

	if private {
		d.Form[1].Only = []string{"review"}
	}
	e.Register, e.Fields = "临时救助", []string{"matter", "card", "sum"}
	d.Order = append([]flow.Line{{Name: "row", Enter: &e}}, d.Order...)
	require.Empty(t, checker.Check(d).Flaws)

	w.Defines("xw-relief", d, true)
	return &payments{World: w, row: d.Row(e)}
}

// pay records a case of the community 0101 that pays a sum to somebody called 王伟.
func (p *payments) pay(card string, yuan int) *storetest.Script {
	p.cases++
	form := fmt.Sprintf(`{"matter":"示例-王伟","card":%q,"sum":%d}`, card, yuan*100)
	s := storetest.File(p.T, p.Store, "xw-relief", "XW", "0101",
		storetest.Now.Add(time.Duration(p.cases)*time.Minute), form)
	p.AppendScript(s.Add(procedure.RegisterEntered, procedure.SystemEngine, "", p.row))
	return s
}

var ofRelief = "?register=" + url.QueryEscape("临时救助")

// column lists a column of the rows that somebody reads, the newest first.
func (p *payments) column(login, title, query string) (values []string) {
	var page record.Page[reporting.RegisterRowView]
	shows(p.World, login, "/registers/rows"+ofRelief+query, &page)
	for _, row := range page.Items {
		values = append(values, row.Values[title])
	}
	return values
}

// workbook is the exported register as one text; empty if it is not found.
func (p *payments) workbook(login string) string {
	got := p.As(login).Do(http.MethodGet, "/registers.xlsx"+ofRelief, nil)
	if got.Code == http.StatusNotFound {
		return ""
	}
	book := filetest.OpenWorkbook(p.T, got.Body.Bytes())
	return fmt.Sprint(filetest.Rows(p.T, book, "台账"))
}

func TestARegisterHasItsReadersOnEveryRoute(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		entry flow.Entry
		reads map[string]bool
	}{
		"case": {
			flow.Entry{Readers: procedure.ReadersCase},
			map[string]bool{"director": true, "street": true, "street2": false, "clerk": false},
		},
		"none": {flow.Entry{}, map[string]bool{"street": true, "street2": false, "clerk": false}},
		"posts": {
			flow.Entry{
				Readers: procedure.ReadersPosts,
				Posts:   []procedure.Role{procedure.DepartmentClerk, procedure.StreetOffice},
			},
			map[string]bool{"street": true, "clerk": true, "street2": false, "member": false},
		},
		"district": {
			flow.Entry{Readers: procedure.ReadersDistrict},
			map[string]bool{"street2": true, "member": true, "stranger": false},
		},
	} {
		c.entry.Key = procedure.KeyName
		p := newPayments(t, c.entry, false)
		p.pay(wangsNumber, 2000)

		for login, reads := range c.reads {
			var list reporting.RegisterList
			var names []string
			shows(p.World, login, "/registers", &list)
			shows(p.World, login, "/registers/names"+ofRelief, &names)
			require.Equal(t, []bool{reads, reads, reads, reads, reads}, []bool{
				len(list.Items) > 0,
				len(names) > 0,
				p.column(login, "金额", "") != nil,
				p.column(login, "金额", "&text="+wangsNumber) != nil,
				p.workbook(login) != "",
			}, "%s, %s", name, login)
		}

		for user, fills := range map[string]bool{"u-0101": true, "street2": name == "district"} {
			known, err := p.Registered(t.Context(), "XW", procedure.Actor{User: user}, "临时救助", "示例-王伟")
			require.NoError(t, err)
			require.Equal(t, fills, known != nil, "%s fills the form of %s", name, user)
		}
	}
}

func TestRowsOfPersonsAreNotMergedByName(t *testing.T) {
	t.Parallel()
	each := []string{"5.00 元", "4.00 元", "3.00 元", "2.00 元", "1.00 元"}
	for key, want := range map[procedure.RegisterKey][]string{
		"": each, procedure.KeyCase: each, procedure.KeyField: each[:4], procedure.KeyName: each[:1],
	} {
		e := flow.Entry{Key: key}
		if key == procedure.KeyField {
			e.KeyField = "card"
		}
		p := newPayments(t, e, false)
		for i, card := range []string{
			wangsNumber, "110101 19500307 ００１１", othersNumber, "110101********0011", "110101********0011",
		} {
			p.pay(card, i+1)
		}
		require.Equal(t, want, p.column("street", "金额", ""), key)
	}
}

func TestRowsOfAnEarlierReleaseAreClosedAndSplit(t *testing.T) {
	t.Parallel()
	p := newPayments(t, flow.Entry{}, false)
	p.pay(wangsNumber, 2000)
	p.pay(othersNumber, 1500)
	p.Pairs(9, "结对中", `{"name":"示例医院"}`)
	p.Pairs(10, "", `{"name":"示例医院"}`)
	p.Exec("UPDATE register_entries SET readers = '', row_key = '', row_id = name_id")
	require.Len(t, p.column("street", "金额", ""), 1)
	require.Empty(t, p.column("street2", "金额", ""))

	require.NoError(t, p.UpgradeRegisters(t.Context()))
	require.Equal(t, []string{"1,500.00 元", "2,000.00 元"}, p.column("street", "金额", ""))
	var list reporting.RegisterList
	shows(p.World, "street2", "/registers", &list)
	require.Len(t, list.Items, 1)
	require.Equal(t, storetest.Partners, list.Items[0].Title)
	require.Equal(t, 1, list.Items[0].Rows)
}

func TestPrivateColumnsAreReadFromTheCase(t *testing.T) {
	t.Parallel()
	p := newPayments(t, flow.Entry{
		Readers:  procedure.ReadersPosts,
		Posts:    []procedure.Role{procedure.DepartmentClerk},
		Key:      procedure.KeyField,
		KeyField: "card",
	}, true)

	p.pay(wangsNumber, 2000)
	p.pay(wangsNumber, 1500)
	for _, login := range []string{"director", "inspector"} {
		require.Equal(t, []string{wangsNumber}, p.column(login, "身份证号码", ""), login)
		require.Contains(t, p.workbook(login), wangsNumber)
	}

	// one sees the case and has had no task, the other reads the register only
	for _, login := range []string{"street", "clerk"} {
		require.Equal(t, []string{"（保密）"}, p.column(login, "身份证号码", ""), login)
		require.Contains(t, p.workbook(login), "示例-王伟 （保密） 1500")
		require.Empty(t, p.column(login, "金额", "&text="+wangsNumber))
	}

	require.NotContains(t,
		servertest.Ask[string](p.World, "SELECT group_concat(row_key || search || body) FROM register_entries"),
		wangsNumber,
	)
	events, err := p.Store.Events(t.Context(),
		servertest.Ask[string](p.World, "SELECT min(case_number) FROM register_entries"), 0, 0)
	require.NoError(t, err)
	recorded, err := json.Marshal(events[1])
	require.NoError(t, err)
	require.Contains(t, string(recorded), "示例-王伟")
	require.NotContains(t, string(recorded), wangsNumber)
}

func TestChangesOfPrivateColumnsAreShownToTheirReaders(t *testing.T) {
	t.Parallel()
	p := newPayments(t, flow.Entry{
		Readers: procedure.ReadersPosts,
		Posts:   []procedure.Role{procedure.DepartmentClerk},
		Key:     procedure.KeyName,
	}, true)

	for _, card := range []string{wangsNumber, "", othersNumber, othersNumber} {
		p.pay(card, 2000)
	}

	changed := []record.AuditChange{{Name: "身份证号码", Before: wangsNumber, After: othersNumber}}
	for login, want := range map[string][]record.AuditChange{"inspector": changed, "street": nil, "clerk": nil} {
		var page record.Page[reporting.RegisterRowView]
		shows(p.World, login, "/registers/rows"+ofRelief, &page)
		shows(p.World, login, "/registers/rows"+ofRelief+"&row="+page.Items[0].ID, &page)
		entries := page.Items[0].Entries // the newest first
		require.ElementsMatch(t, want, entries[1].Changes, login)
		for _, i := range []int{0, 2, 3} {
			require.Empty(t, entries[i].Changes, login)
		}
	}
}

func TestARegisterKeepsItsRowsAfterErasure(t *testing.T) {
	t.Parallel()
	p := newPayments(t, flow.Entry{Readers: procedure.ReadersCase, Key: procedure.KeyField, KeyField: "card"}, true)
	closed := p.pay(wangsNumber, 2000).Ends(procedure.Completed)
	_, err := p.Store.Append(t.Context(), closed.Number, closed.Events)
	require.NoError(t, err)
	p.pay(othersNumber, 1500) // still open, so not erased
	require.Equal(t, []string{othersNumber, wangsNumber}, p.column("inspector", "身份证号码", ""))

	for _, days := range []int{200, 300} { // announced, then erased
		require.NoError(t,
			p.Store.EraseExpired(t.Context(), personal.Periods{Private: 100}, storetest.Now.AddDate(0, 0, days)))
	}
	for range 2 {
		require.Equal(t, []string{othersNumber, ""}, p.column("inspector", "身份证号码", ""))
		require.Equal(t, []string{"1,500.00 元", "2,000.00 元"}, p.column("inspector", "金额", ""))
		require.Contains(t, p.workbook("inspector"), othersNumber)
		require.NotContains(t, p.workbook("inspector"), wangsNumber)
		_, err = p.Store.Rebuild(t.Context())
		require.NoError(t, err)
	}
	p.pay(wangsNumber, 500)
	require.Equal(t, []string{"500.00 元", "1,500.00 元"}, p.column("inspector", "金额", ""), "a later case joins its row")
}

func TestPrivateColumnsAndExportsOfARegisterAreRecorded(t *testing.T) {
	t.Parallel()
	p := newPayments(t, flow.Entry{}, true)
	p.pay(wangsNumber, 100)
	p.pay(othersNumber, 200)

	require.Contains(t, p.column("auditor", "身份证号码", ""), wangsNumber)
	require.Equal(t, 2, p.Number("SELECT count(*) FROM deeds WHERE kind = 'reading' AND by_user = 'auditor'"))

	servertest.Expect(t, http.StatusOK, p.As("auditor").Do(http.MethodGet, "/registers.xlsx"+ofRelief, nil))
	exports, err := p.Store.AuditEntries(t.Context(), record.AuditFilter{Kind: record.AuditExport})
	require.NoError(t, err)
	require.Len(t, exports.Items, 1)
	require.Len(t, exports.Items[0].ExportedCases(), 2)
}
