package procedure

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func readSampleMatter(t *testing.T, form string) MatterSource {
	p := Procedure{
		Schema: []byte(
			`{"properties": {"need": {}, "budget": {}, "from": {"format": "date"}, "until": {"format": "date"}, "units": {},
			"way": {"oneOf": [{"const": "talks", "title": "竞争性磋商"}]}, "people": {"items": {"properties": {"name": {}, "no": {}}}}}}`,
		),
		UI: []byte(`{"widgets": {"budget": "money", "units": "units:community"}}`),
	}
	source, err := p.ReadMatterSource([]byte(form), func(code string) string { return code + "社区" })
	require.NoError(t, err)
	return source
}

func TestAMatterHasTheFirstFiveFactsThatAreFilledIn(t *testing.T) {
	t.Parallel()
	in := readSampleMatter(t,
		`{"need": "供应午餐", "budget": 96000000, "way": "talks", "from": "2027-01-01", "until": "2027-12-31",
		"units": ["甲", "乙", "丙", "丁"], "people": [{"name": "王芳", "no": "17"}]}`)

	m := NewMatter(
		in.Field("", "need"),
		in.Field("空的", "missing"),
		in.Field("预算", "budget"),
		in.Field("方式", "way"),
		in.Period("期限", "from", "until"),
		in.Field("社区", "units"),
		in.Field("成员", "people"),
		in.Count("第六个", "units", "个"),
	)
	require.Equal(t, Matter{
		Line:      "供应午餐",
		LineField: "need",
		Facts: []MatterFact{
			{"预算", "96 万元", []string{"budget"}},
			{"方式", "竞争性磋商", []string{"way"}},
			{"期限", "2027年1月1日至12月31日", []string{"from", "until"}},
			{"社区", "甲社区等 4 个", nil},
			{"成员", "王芳", nil},
		},
	}, m)
}

func TestALineThatIsCutShortLeavesItsFieldToTheDetails(t *testing.T) {
	t.Parallel()
	m := NewMatter(readSampleMatter(t, `{"need": "`+strings.Repeat("长", 200)+`"}`).Field("", "need"))
	require.Equal(t, strings.Repeat("长", 110)+"…", m.Line)
	require.Empty(t, m.LineField)
}

func TestBriefAmountsAreExact(t *testing.T) {
	t.Parallel()
	for fen, want := range map[int64]string{
		280000: "2,800 元", 1000000: "1 万元", 10000000: "10 万元", 12500000: "12.5 万元", 12340000: "12.34 万元",
		12345000: "123,450 元", 1000050: "10,000.50 元",
	} {
		require.Equal(t, want, ShortYuan(fen))
	}
}
