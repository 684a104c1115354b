package casetests

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/cases/formtable"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

// releasedColumns is how many columns the export of cases has without fields.
const releasedColumns = 18

// exportFields returns the headings and the first case's stored cells that an export has after its released columns.
func exportFields(t *testing.T, w *servertest.World, by, query string) (heads, cells []string) {
	r := servertest.Expect(t, http.StatusOK, w.As(by).Do(http.MethodGet, "/cases.xlsx?"+query, nil))
	rows, err := filetest.OpenWorkbook(t, r.Body.Bytes()).GetRows("办件", excelize.Options{RawCellValue: true})
	require.NoError(t, err)
	return rows[0][releasedColumns:], rows[1][min(releasedColumns, len(rows[1])):]
}

func TestTheExportOfOneProcedureHasTodaysReadableFields(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.WithForm(`{"id":"110101199001010000","sum":100,"title":"旧"}`))
	w.Kind.Schema = []byte(`{"properties":{"title":{"title":"标题"},"id":{"title":"身份证号"},
		"sum":{"title":"金额"},"day":{"title":"日期","format":"date"}}}`)
	w.Kind.UI = []byte(`{"only":{"id":["file"]},"widgets":{"sum":"money"}}`)
	for version, form := range []string{
		`{"id":"110101199001010001","sum":200,"title":"旧"}`,
		`{"id":"110101199001010015","sum":123456,"title":"=1+1","day":"2027-01-05"}`,
	} {
		change := servertest.NewCommand("clerk", servertest.SampleNumber)
		change.Fields = json.RawMessage(form)
		w.RecordCommand(change, procedure.TaskAnswered, procedure.Answered{
			Task:   w.OpenTask(servertest.SampleNumber, servertest.SupplementTask()),
			Amends: &procedure.Amends{Version: version + 2, Title: "路灯不亮"},
		})
	}
	countAudited := func() int {
		return servertest.Ask[int](w, "SELECT count(*) FROM deeds WHERE what = '导出办件及表单字段'")
	}

	for _, query := range []string{"kind=admission", "fields=true"} {
		heads, _ := exportFields(t, w, "clerk", query)
		require.Empty(t, heads, query)
	}
	require.Zero(t, countAudited())

	for _, by := range []string{"clerk", "auditor"} {
		heads, cells := exportFields(t, w, by, "kind=admission&fields=true")
		require.Equal(t, []string{"日期", "身份证号", "金额（元）", "标题（2）"}, heads, by)
		require.Equal(t, []string{"46392", "110101199001010015", "1234.56", "=1+1"}, cells, by)
	}
	for _, by := range []string{"member", "office", "operator"} {
		_, cells := exportFields(t, w, by, "kind=admission&fields=true")
		require.Equal(t, []string{"46392", formtable.HiddenCell, "1234.56", "=1+1"}, cells, by)
	}
	require.Equal(t, 5, countAudited())
}

func TestTheExportGivesAPrivateFieldToThePostOfItsStage(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.WithForm(`{"phone":"13800138000"}`))
	w.Kind.Schema = []byte(`{"properties":{"phone":{"title":"联系电话"}}}`)
	w.Kind.UI = []byte(`{"only":{"phone":["review"]}}`)

	for by, want := range map[string]string{"member": "13800138000", "operator": formtable.HiddenCell} {
		_, cells := exportFields(t, w, by, "kind=admission&fields=true")
		require.Equal(t, []string{want}, cells, by)
	}
}

func TestTheExportHidesAPrivateFieldFromAParty(t *testing.T) {
	t.Parallel()
	for party, want := range map[string]string{"witness": "13800138000", "clerk": formtable.HiddenCell} {
		w := withParty(
			t,
			procedure.Party{User: party},
			servertest.WithForm(`{"phone":"13800138000"}`),
			filedByUser("predecessor"),
		)
		w.Kind.Schema = []byte(`{"properties":{"phone":{"title":"联系电话"}}}`)
		w.Kind.UI = []byte(`{"only":{"phone":["review"]}}`)

		_, cells := exportFields(t, w, "clerk", "kind=admission&fields=true")
		require.Equal(t, []string{want}, cells, party)
	}
}
