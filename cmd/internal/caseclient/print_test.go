package caseclient

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

func TestWritableFieldsNameTheUnitThatTheAPITakes(t *testing.T) {
	t.Parallel()
	var form caseForm
	require.NoError(t, json.Unmarshal([]byte(`{
		"procedure": {"stages": [{"name": "correction", "writes": ["fen", "area", "parts", "days"]}]},
		"filing": {
			"ui": {"widgets": {"fen": "money", "parts.price": "money"}},
			"schema": {"properties": {
				"fen": {"type": "integer", "title": "经费（元）"},
				"area": {"type": "integer", "title": "面积（平方米）", "places": 2, "unit": "平方米"},
				"parts": {"title": "分期", "items": {"properties": {"price": {"type": "integer"}}}},
				"days": {"type": "integer", "title": "工期（天）", "unit": "天"}
			}}
		}
	}`), &form))

	var out strings.Builder
	printWritableFields(&out, form, "correction")

	require.Regexp(t, `fen +经费 +integer \(单位：分 / in fen\)`, out.String())
	require.Regexp(t, `area +面积 +integer \(单位：0.01平方米 `, out.String())
	require.Contains(t, out.String(), "[{price: integer (单位：分 / in fen)}]")
	require.Regexp(t, `days +工期（天） +integer\n`, out.String())
}

func TestACaseIsPrintedWithTheNoteOnItsResult(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	printCase(&out, caseDetail{Case: record.Case{Result: "当选 5 人", ResultNote: "已认定无效。"}})
	require.Regexp(t, "结果 +当选 5 人。已认定无效。", out.String())
}

func TestARefusalNamesTheCodeOfEachFinding(t *testing.T) {
	t.Parallel()
	refused := refusal{rest.Problem{
		Code:   "case.blocked",
		Detail: "未通过校核",
		Errors: []rest.ProblemError{{Path: "form.fen", Code: "form.money", Message: "经费过高"}},
	}}
	require.EqualError(t, refused, "未通过校核（case.blocked）\n  form.fen：经费过高（form.money）")
}
