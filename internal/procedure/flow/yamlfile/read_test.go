package yamlfile_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
)

func TestAFileSaysTheSameWhenItComesBack(t *testing.T) {
	t.Parallel()
	odd := library.Template("simple")
	odd.Prepare = []string{
		"123", "2026-01-01", "yes", "null", "a: b", "# c", " d ", "<<", "1e3", "~", "*x", "true", "010", "甲 #1",
	}
	all := []*flow.Definition{odd}
	for _, name := range library.Templates() {
		all = append(all, library.Template(name))
	}

	for _, d := range all {
		file, err := yamlfile.Write(d)
		require.NoError(t, err)
		for _, saved := range []string{
			string(file),
			"\ufeff" + strings.ReplaceAll(string(file), "\n", "\r\n"),
			string(d.Text()),
		} {
			back, err := yamlfile.Read([]byte(saved))
			require.NoError(t, err, d.Name)
			require.JSONEq(t, string(d.Text()), string(back.Text()))
			require.Empty(t, flow.Differences(d, back))
		}
	}
}

func TestWhatIsNoDefinitionIsNamed(t *testing.T) {
	t.Parallel()
	for file, says := range map[string]string{
		"":                                 "文件为空",
		"姓名,电话\n张三,1":                      "不是事项定义",
		"format: 1\nname: \xd6\xd0":        "UTF-8",
		"format: 1\nname: [\n":             "第 2 行",
		"format: 1\nname: a\nname: b":      "第 3 行",
		"format: 1\nnmae: 事项":              "nmae",
		"format: 99\nsomething: new":       "先升级",
		"name: 事项":                         "format: 1",
		"format: 1\n---\nformat: 1":        "仅可包含一个",
		"#" + strings.Repeat("x", 100<<10): "96 KB",
	} {
		_, err := yamlfile.Read([]byte(file))
		require.Contains(t, procedure.AsError(err).Message, says, "%.40s", file)
	}
}

func TestDifferencesInWords(t *testing.T) {
	t.Parallel()
	old, d := library.Template("simple"), library.Template("simple")
	d.Stage("review").Within[0].N = 3
	d.Stage("review").Answers = d.Stage("review").Answers[:1]
	d.Field("reason").Only = []string{"review"}
	flowtest.Insert(d, "done", flowtest.Ask("more"))
	require.Equal(t, []flow.Difference{
		{What: "字段「理由」", Before: "理由，多行文字，选填", After: "理由，多行文字，选填，仅「街道审核」可查看"},
		{What: "「街道审核」", Before: "街道审核（所在街道的街道社区办，5 个工作日内）", After: "街道审核（所在街道的街道社区办，3 个工作日内）"},
		{What: "「more」", After: "more（全区的区城运中心，不设期限）"},
		{What: "「more」的答复", After: "同意 → 下一步"},
		{What: "「街道审核」的答复", Before: "不同意 → 〈未通过：申请未获同意〉，含义为不同意，须填写意见，红色按钮"},
	}, flow.Differences(old, d))

	d = library.Template("simple")
	d.Order[1], d.Order[2] = d.Order[2], d.Order[1]
	require.Equal(t, "排列顺序", flow.Differences(old, d)[0].What)

	d = library.Template("simple")
	d.Form = append(d.Form, flow.Field{Name: "cost", Title: "预算", Type: procedure.FieldMoney, Most: 50_000})
	require.Equal(t, []flow.Difference{{What: "字段「预算」", After: "预算，金额，上限 500.00 元"}}, flow.Differences(old, d))
}

// Whatever a file holds, it is refused or can be checked, read in words and compared; what is proven can be published.
func FuzzRead(f *testing.F) {
	for _, name := range library.Templates() {
		file, err := os.ReadFile("../library/" + name + ".yaml")
		require.NoError(f, err)
		f.Add(file)
	}

	for _, edit := range slices.Concat(readEdits, refusedEdits) {
		f.Add(edit.file())
	}
	simple := library.Template("simple")

	f.Fuzz(func(t *testing.T, file []byte) {
		d, err := yamlfile.Read(file)
		if err != nil {
			require.NotNil(t, procedure.AsError(err))
			return
		}

		again, err := yamlfile.Read(d.Text())
		require.NoError(t, err, "what was read can be stored and read again")
		require.JSONEq(t, string(d.Text()), string(again.Text()))
		d.Words()
		d.Picture()
		flow.Differences(simple, d)
		proof := checker.Check(d)
		for _, way := range proof.Ways {
			d.Summarize(way)
		}

		if len(proof.Flaws) == 0 {
			_, err := flow.Publish(d.Text(), "XW", "xw-own", 1)
			require.NoError(t, err)
		}
	})
}
