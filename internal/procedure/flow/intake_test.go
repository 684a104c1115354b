package flow_test

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/hook"
)

func lending(t *testing.T) hook.Intake {
	d := flowtest.Meeting()
	d.Title, d.Concerned = "{matter}：{places}", "places"
	d.Form = append(
		d.Form,
		flow.Field{Name: "phone", Title: "电话", Type: procedure.FieldPhone, Optional: true},
		flow.Field{Name: "cost", Title: "预算", Type: procedure.FieldMoney, Most: 100_000},
		flow.Field{
			Name:  "from",
			Title: "开始",
			Type:  procedure.FieldDate,
			Ahead: &flow.Period{N: 3, Unit: calendar.Workday},
		},
		flow.Field{Name: "to", Title: "结束", Type: procedure.FieldDate, Within: "from"},
		flow.Field{
			Name:    "kind",
			Title:   "种类",
			Type:    procedure.FieldChoice,
			Choices: []flow.Choice{{"会议", "室内"}, {"演出", "室外"}},
		},
		flow.Field{
			Name:  "rain",
			Title: "雨天安排",
			Type:  procedure.FieldText,
			When:  []flow.Test{{Of: "kind", Is: []string{"室外"}}},
		},
		flow.Field{Name: "places", Title: "社区", Type: procedure.FieldUnits, Level: procedure.Community},
	)

	flowtest.Insert(d, "done", flow.Line{
		Name:  "row",
		Enter: &flow.Entry{Register: "场地", Fields: []string{"matter", "phone", "cost"}, Key: procedure.KeyName},
	})
	require.Empty(t, checker.Check(d).Flaws)

	p, err := flow.Publish(d.Text(), "XW", "xw-own", 3)
	require.NoError(t, err)
	return p.Intake(flowtest.SampleDistrict{})
}

func filled(changes map[string]any) []byte {
	form := map[string]any{
		"matter": "借场地",
		"reason": "开会\n排练",
		"cost":   100_000,
		"from":   "2026-11-25",
		"to":     "2026-11-25",
		"kind":   "会议",
		"places": []string{"0102"},
	}
	maps.Copy(form, changes)
	raw, _ := json.Marshal(form)
	return raw
}

func TestFormsAreJudged(t *testing.T) {
	t.Parallel()
	intake := lending(t)
	type with = map[string]any

	for _, c := range []struct {
		stage, found string
		form         with
	}{
		{"", "", nil},
		{"", "form.required matter", with{"matter": "　 "}},
		{"", "form.long matter", with{"matter": strings.Repeat("字", 81)}},
		{"", "form.one_line matter", with{"matter": "一\n二"}},
		{"", "", with{"phone": "１３９　００００－０７３１"}},
		{"", "", with{"phone": "（021）6234 5678 转 12"}},
		{"", "", with{"phone": "+86 139 0000 0731"}},
		{"", "form.phone phone", with{"phone": "1390000073"}},
		{"", "form.phone phone", with{"phone": "问门卫"}},
		{"", "", with{"phone": "+86\u00a0138\u20110000\u20111111"}},
		{"", "form.range cost", with{"cost": 100_001}},
		{"", "form.range cost", with{"cost": -1}},
		{"", "form.ahead from", with{"from": "2026-11-24"}},
		{"", "form.date to", with{"to": "2026-11-31"}},
		{"", "form.within to", with{"to": "2026-11-24"}},
		{"", "form.choice kind", with{"kind": "室内"}},
		{"", "form.required rain", with{"kind": "演出"}},
		{"", "form.unasked rain", with{"rain": "顺延"}},
		{"", "form.unit places", with{"places": []string{"0102", "0102"}}},
		{"", "form.unit places", with{"places": []string{"0909"}}},
		{"", "form.required places", with{"places": []string{}}},
		{"", "form.unasked all", with{"all": 60}},
		{"review", "", with{"all": 60, "came": 0, "from": "2026-11-01"}}, // what was filed is not judged again
		{"review", "form.required came", with{"all": 60}},
		{"review", "form.within came", with{"all": 60, "came": 61}},
	} {
		check, err := intake.Check(t.Context(), filled(c.form), procedure.Filer{Stage: c.stage}, flowtest.Friday)
		require.NoError(t, err)
		var found []string
		for _, f := range check.Findings {
			found = append(found, f.Code+" "+f.Field)
		}
		require.Equal(t, c.found, strings.Join(found, ", "), "%v", c.form)
	}

	for _, form := range []with{
		{"other": 1},
		{"Matter": "x"},
		{"cost": 1.5},
		{"cost": "1"},
		{"matter": 1},
		{"places": "0101"},
	} {
		_, err := intake.Check(t.Context(), filled(form), procedure.Filer{}, flowtest.Friday)
		require.Equal(t, flow.ErrMalformed.Code, procedure.AsError(err).Code, "%v", form)
		for name := range form {
			require.ErrorContains(t, err, name)
		}
	}
}

func TestARegisterFillsTheForm(t *testing.T) {
	t.Parallel()
	check, err := lending(
		t,
	).Check(t.Context(), filled(map[string]any{"matter": "礼堂"}), procedure.Filer{}, flowtest.Friday)
	require.NoError(t, err)
	require.Equal(t, map[string]any{"phone": json.RawMessage(`"62345678"`)}, check.Proposed,
		"a column of another type is left out")
	require.Contains(t, check.Findings[0].Message, "XW-CD-2026-001")
}

func TestTheEngineGetsWhatTheOrderNames(t *testing.T) {
	t.Parallel()
	who := procedure.Filer{Actor: procedure.Actor{Unit: "0101"}, District: "XW", Stage: "review"}
	f, title, err := lending(t).File(t.Context(), filled(map[string]any{
		"matter": "{cost}",
		"all":    60,
		"came":   31,
	}), who, flowtest.Friday)
	require.NoError(t, err)
	require.Equal(t, "{cost}：社区0102", title, "what people type stays text")
	require.Equal(t, 3, f.Version)
	require.JSONEq(
		t,
		`{"title":"","communities":["0102"],"host":"社区0101","values":[{"name":"matter","is":"{cost}"},{"name":"all","is":"60"},{"name":"came","is":"31"}]}`,
		string(f.Facts),
	)
}

func TestAStreetFilesForItsOwnCommunities(t *testing.T) {
	t.Parallel()
	findings := func(street, number string) []procedure.Finding {
		who := procedure.Filer{Actor: procedure.Actor{Unit: street, Role: procedure.StreetOffice}, Case: number}
		check, err := lending(t).Check(t.Context(), filled(map[string]any{"places": []string{"0101", "0102"}}),
			who, flowtest.Friday)
		require.NoError(t, err)
		return check.Findings
	}
	require.Empty(t, findings("XW-01", ""))
	require.Empty(t, findings("XW-02", "XW-CD-2026-001"), "a running case keeps communities that have been moved")
	require.Len(t, findings("XW-02", ""), 1)
	require.Contains(t, findings("XW-02", "")[0].Message, "仅可选择本街道的社区")
}
