package definitions_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/server/definitions"
	"gongzhi/server/servertest"
)

func TestAnEditedFileIsImportedAndCanBeSaved(t *testing.T) {
	t.Parallel()
	admin, want := servertest.New(t).As("admin"), library.Template("simple")
	exported, err := yamlfile.Write(want)
	require.NoError(t, err)
	file := strings.NewReplacer("\n", "\r\n", "workday", "工作日").Replace(string(exported))
	imports := func(body servertest.Object) *flow.Definition {
		t.Helper()
		r := admin.Do(http.MethodPost, "/definitions", body)
		require.Less(t, r.Code, 300, r.Body.String())
		v := servertest.Read[definitions.DefinitionView](t, r)
		r = admin.Do(http.MethodPut, "/definitions/"+string(v.Kind), servertest.Object{
			"revision":   v.Revision,
			"definition": v.Definition,
		})
		require.Equal(t, http.StatusOK, r.Code, r.Body.String())
		return &v.Definition
	}
	require.Empty(t, flow.Differences(want, imports(servertest.Object{"file": "\ufeff" + file})))
	for _, e := range []encoding.Encoding{
		unicode.UTF8BOM,
		simplifiedchinese.GBK,
		unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
		unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
	} {
		saved, err := e.NewEncoder().Bytes([]byte(file))
		require.NoError(t, err)
		require.Empty(t, flow.Differences(want, imports(servertest.Object{"bytes": saved})))
	}
	imports(servertest.Object{
		"file": "format: 1\norder: [{ask: {}}, {each: {}}, {side: [{}]}, {show: {}}, {enter: {}}, {open: {}}, {wait: {}}]",
	})

	for says, body := range map[string]servertest.Object{
		"第 2 行：第 7 个字": {"file": "format: 1\nname: \u202e甲"},
		"第 1 行：存在乱码":   {"bytes": []byte("# \xe4\xb8" + strings.Repeat("注释", 30) + "\n" + file)},
		"Word":         {"bytes": []byte("PK\x03\x04")},
	} {
		require.Contains(t,
			servertest.RefusedWith(t, admin.Do(http.MethodPost, "/definitions", body), 422,
				"definition.unreadable").Detail,
			says,
		)
	}
}

func TestADraftThatIsTooLargeIsSavedAndToldSo(t *testing.T) {
	t.Parallel()
	admin := servertest.New(t).As("admin")
	v := servertest.Read[definitions.DefinitionView](t,
		admin.Do(http.MethodPost, "/definitions", servertest.Object{"template": "simple"}))
	require.Empty(t, v.Oversize)
	v.Definition.Order = make([]flow.Line, 1200)
	saved := admin.Do(http.MethodPut, "/definitions/"+string(v.Kind), servertest.Object{
		"revision":   v.Revision,
		"definition": v.Definition,
	})
	require.Contains(t, servertest.Read[definitions.DefinitionView](t, saved).Oversize, "最多 120 步，当前有 1200 步")
}
