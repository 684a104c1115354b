package required

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

const offersSchema = `{"properties": {
	"title": {"type": "string", "title": "名称"},
	"note": {"type": "string", "title": "备注"},
	"agency": {"type": "object", "title": "代理", "properties": {
		"name": {"type": "string", "title": "机构"}, "scope": {"type": "string", "title": "范围"}, "phone": {"type": "string"}}},
	"offers": {"type": "array", "title": "报价", "items": {"required": ["price"], "properties": {
		"price": {"type": "integer", "title": "金额"}, "void": {"type": "boolean"}, "excuse": {"type": "string"}}}}
}}`

var offersFields = []string{"title", "note", "agency", "offers"}

// checkOffers names only whole fields, and stops at the first wrong row, as many checks do.
func checkOffers(values json.RawMessage) ([]procedure.Finding, error) {
	var form struct {
		Title, Note string
		Agency      *struct{ Name, Scope string }
		Offers      []struct {
			Price  int
			Void   bool
			Excuse string
		}
	}
	if err := json.Unmarshal(values, &form); err != nil {
		return nil, procedure.Invalidf("form.malformed", "表格格式不对。")
	}

	var found procedure.Findings
	found.RequireText("title", "名称", form.Title, 10)
	if form.Note == "" {
		found.Warn("note", "note", "没有备注")
	}
	if form.Agency != nil && (form.Agency.Name == "" || form.Agency.Scope == "") {
		found.Block("agency", "agency", "请写明机构和范围")
	}
	for i, offer := range form.Offers {
		if offer.Price == 0 && !offer.Void && offer.Excuse == "" {
			found.Block("price", "offers", "第 %d 项没有金额", i+1)
			break
		}
	}
	return found, nil
}

func TestMark(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ values, required, missing string }{
		"a warning requires nothing":    {values: `{}`, required: "title", missing: "title"},
		"a filled field keeps its mark": {values: `{"title": "甲", "note": "乙"}`, required: "title", missing: ""},
		"a wrong value is not missing":  {values: `{"title": "一二三四五六七八九十一"}`, required: "title", missing: ""},
		"one member requires the others": {
			values:   `{"title": "甲", "agency": {"phone": "1"}}`,
			required: "agency.name agency.scope title",
			missing:  "agency.name agency.scope",
		},
		"a void offer needs no price": {
			values:   `{"title": "甲", "offers": [{"price": 5}, {"price": 6, "void": true}]}`,
			required: "offers.0.price title",
			missing:  "",
		},
		"rows behind the first fault": {
			values:   `{"title": "甲", "offers": [{}, {"void": true}, {}]}`,
			required: "offers.0.price offers.2.price title",
			missing:  "offers.0.price offers.2.price",
		},
		"a filled row behind an empty one": {
			values:   `{"title": "甲", "offers": [{}, {"price": 5}]}`,
			required: "offers.0.price offers.1.price title",
			missing:  "offers.0.price",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			marks, err := Form{
				Schema: []byte(offersSchema),
				Values: []byte(c.values),
				Check:  checkOffers,
			}.Mark(offersFields)
			require.NoError(t, err)

			missing := slicex.Map(marks.Missing, func(f procedure.Finding) string { return f.Field })
			require.ElementsMatch(t, strings.Fields(c.required), marks.Required)
			require.ElementsMatch(t, strings.Fields(c.missing), missing)
		})
	}
}

func TestMark_ALongListTakesFewChecks(t *testing.T) {
	t.Parallel()
	checks := 0
	count := func(values json.RawMessage) ([]procedure.Finding, error) {
		checks++
		return checkOffers(values)
	}

	values := `{"offers": [` + strings.Repeat(`{"price": 5}, {}, `, 100) + `{"void": true}]}`
	marks, err := Form{Schema: []byte(offersSchema), Values: []byte(values), Check: count}.Mark([]string{"offers"})
	require.NoError(t, err)
	require.Len(t, marks.Required, 200)
	require.Len(t, marks.Missing, 100)
	require.Equal(t, "请填写「报价」第 2 项的「金额」", marks.Missing[0].Message)
	require.Less(t, checks, 15)
}

func TestMark_AColumnTakesOneCheckIfItIsOptionalOrItsCellsAreNamed(t *testing.T) {
	t.Parallel()
	checks := 0
	nameCells := func(values json.RawMessage) ([]procedure.Finding, error) {
		checks++
		var form struct{ Offers []struct{ Price int } }
		err := json.Unmarshal(values, &form)

		var found procedure.Findings
		for i, offer := range form.Offers {
			if offer.Price == 0 {
				found.Block("price", fmt.Sprintf("offers.%d.price", i), "没有金额")
			}
		}
		return found, err
	}

	const row = `{"price": 5, "excuse": "无"}`
	values := `{"offers": [` + row + `, ` + row + `, ` + row + `]}`
	marks, err := Form{Schema: []byte(offersSchema), Values: []byte(values), Check: nameCells}.Mark([]string{"offers"})
	require.NoError(t, err)
	require.Equal(t, []string{"offers.0.price", "offers.1.price", "offers.2.price"}, marks.Required)
	require.Equal(t, 4, checks, "the typed form, the list and its two columns")
}

func TestMark_ReturnsTheFailureOfACheck(t *testing.T) {
	t.Parallel()
	failure := errors.New("the database is down")
	fail := func(json.RawMessage) ([]procedure.Finding, error) { return nil, failure }

	_, err := Form{Schema: []byte(offersSchema), Values: []byte(`{"title": "甲"}`), Check: fail}.Mark(offersFields)
	require.ErrorIs(t, err, failure)
}

func TestTheCellsOfAnOverlongListAreNotTried(t *testing.T) {
	t.Parallel()
	marksOf := func(rows int) []string {
		values := `{"title": "助餐", "offers": [{}` + strings.Repeat(",{}", rows-1) + `]}`
		form := Form{Schema: []byte(offersSchema), Values: []byte(values), Check: checkOffers}
		marks, err := form.Mark(offersFields)
		require.NoError(t, err)
		return marks.Required
	}

	require.Contains(t, marksOf(maxRows), "offers.0.price")
	require.NotContains(t, marksOf(maxRows+1), "offers.0.price")
}
