package yamlfile_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/yamlfile"
)

const handWritten = `format: 1
name: 一般申请
summary: 社区提出申请
prefix: SQ
starts: [community.director, party.secretary]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 申请事项, type: text}
  - {name: cost, title: 金额, type: money, most: 500000}
order:
  - name: review
    when:
      - of: cost
        at_least: 200000
    ask:
      title: 街道审核
      does: 审核申请
      who: {role: street.office, at: streets}
      within: [{n: 10, unit: workday}]
      basis: {text: "2026-01-01", tag: D}
      answers:
        - {answer: agree, label: 同意}
        - {answer: object, label: 不同意, opinion: true, then: rejected}
  - end: {state: completed, text: "12"}
  - {name: rejected, end: {state: rejected, text: 没有同意}}
`

// edit replaces the first occurrence of old. If the result is refused, the message has the line and says.
type edit struct {
	old, new string
	line     int
	says     string
}

func (e edit) file() []byte { return []byte(strings.Replace(handWritten, e.old, e.new, 1)) }

var readEdits = []edit{
	{old: "workday", new: "工作日"},
	{old: "workday", new: "Workday"},
	{old: "type: money", new: "type: 金额"},
	{old: "completed", new: "已办结"},
	{old: "street.office, at: streets", new: "街道社区办, at: 所在街道"},
	{old: "n: 10", new: "n: 010"},
	{old: "n: 10", new: "n: １０"},
	{old: "n: 10", new: `n: "10"`},
	{old: "n: 10", new: "n: 10.0"},
	{old: "200000", new: "200,000"},
	{old: "200000", new: "200_000"},
	{old: "200000", new: "2e5"},
	{old: "true", new: "yes"},
	{old: "true", new: "是"},
	{old: "label: 同意", new: "label: 同意, danger: no"},
	{old: `"2026-01-01"`, new: "2026-01-01"},
	{old: `"12"`, new: "12"},
	{old: `"{matter}"`, new: "｛matter｝"},
	{old: "{matter}", new: "{matter｝"},
	{old: "{matter}", new: "｛申请事项｝"},
	{old: "summary: ", new: "summary: >\n  "},
	{old: "prefix", new: "Prefix"},
	{old: "SQ", new: "SQ # 前缀：两个字母"},
	{old: "没有同意}}\n", new: "没有同意}}\n---\n"},
	{old: "format", new: "```yaml\nformat"},
}

var refusedEdits = []edit{
	{"workday", "周", 20, "workday（工作日）"},
	{", unit: workday", "", 20, "缺少 unit"},
	{"n: 10", "n: 十", 20, "整数"},
	{"n: 10", "n: 1.5", 20, "整数"},
	{"200000", "2000.01", 15, "200001"},
	{"200000", "2000.00", 15, "200000"},
	{"200000", "2万元", 15, "2000000"},
	{"500000", "5000.5", 10, "500050"},
	{"500000", "500,000", 10, "逗号"},
	{"200000", "99999999999999999", 15, "过大"},
	{"format: 1", "format：1", 1, "全角冒号"},
	{"prefix: ", "prefix：", 4, "全角冒号"},
	{"title: 街道审核", "title：街道审核", 17, "全角冒号"},
	{"does: ", "does：", 18, "全角冒号"},
	{"unit: ", "unit：", 20, "全角冒号"},
	{"agree, ", "agree，", 23, "半角逗号"},
	{"director, ", "director，", 5, "半角逗号"},
	{"不同意, opinion: true", "不同意，opinion：true", 24, "opinion 被识别为 label"},
	{"does: ", "does:", 18, "缺少空格"},
	{"n: 10", "n:10", 20, "缺少空格"},
	{"- {answer: object", "-{answer: object", 24, "其后加空格"},
	{"      does", "\tdoes", 18, "制表符"},
	{"      does", "　　　does", 18, "全角空格"},
	{"      does", "     does", 18, "缩进"},
	{"{role: street.office, at: streets}", "｛role: street.office, at: streets｝", 19, "全角括号"},
	{"label: 同意}", "label: 同意｝", 23, "全角括号"},
	{"[community.director, party.secretary]", "【community.director】", 5, "方括号"},
	{"street.office, at: streets}", "street.office, at: streets", 19, "括号不成对"},
	{`"{matter}"`, `"{matter}”`, 6, "引号不成对"},
	{"{matter}", "{matter的申请", 6, "括号不成对"},
	{`"{matter}"`, "{matter}", 6, "引号"},
	{`"{matter}"`, "{matter}的申请", 6, "引号"},
	{"审核申请", "审核: 申请", 18, "半角冒号"},
	{"审核申请", "审核 #2 楼的申请", 18, "注释"},
	{"审核申请", `"审核\n申请"`, 18, "一行"},
	{"审核申请", "审核\x07申请", 18, "第 15 个字"},
	{"审核申请", "!important 审核", 18, "引号"},
	{"label: 同意", "label: 同意, 转下一步", 23, "逗号"},
	{"opinion: true", "opinion", 24, "缺少内容"},
	{"opinion: true", "opinion: 要", 24, "true（是）"},
	{"SQ", "SQ\nretained: no", 5, "不得为表示是或否的值"},
	{"SQ", "SQ\nretained: false", 5, "不得为表示是或否的值"},
	{"SQ", "SQ\nName: 另一个", 5, "第 2 行重复"},
	{"does", "dose", 18, "does"},
	{"[{n: 10, unit: workday}]", "{n: 10, unit: workday}", 20, "列表"},
	{"order:", "order: &all\n  - side: [{do: *all}]", 12, "层数"},
	{"order:", "order:\n  - open: {kind: consent, set: {code: 010}}", 12, "引号"},
}

func TestAHandEditedFileIsReadAsItWasMeant(t *testing.T) {
	t.Parallel()
	want, err := yamlfile.Read([]byte(handWritten))
	require.NoError(t, err)
	require.Empty(t, checker.Check(want).Flaws)
	for _, e := range readEdits {
		require.Contains(t, handWritten, e.old)
		d, err := yamlfile.Read(e.file())
		require.NoError(t, err, e.new)
		require.Equal(t, want, d, e.new)
	}
}

func TestAHandEditedFileIsRefusedWithLineAndCause(t *testing.T) {
	t.Parallel()
	for _, e := range refusedEdits {
		t.Run(e.new, func(t *testing.T) {
			t.Parallel()
			_, err := yamlfile.Read(e.file())
			require.Error(t, err)
			require.Regexp(t, fmt.Sprintf("^第 %d 行：.*%s", e.line, e.says), procedure.AsError(err).Message)
		})
	}
}
