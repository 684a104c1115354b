package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWrite(t *testing.T) {
	t.Parallel()
	const filed = `"text":"甲","day":"2026-11-22"`
	for name, test := range map[string]struct {
		stage, old, sent, want, refusal string
		same                            bool
	}{
		"the whole form": {
			stage: "list",
			old:   filed,
			sent:  filed + `,"who":["乙"]`,
			want:  filed + `,"who":["乙"]`,
		},
		"only what it writes": {stage: "list", old: filed, sent: `"who":["乙"]`, want: filed + `,"who":["乙"]`},
		"empty and zero": {
			stage: "list",
			old:   filed,
			sent:  filed + `,"urgent":false,"held":"","ground":{"a":0,"b":[]}`,
			want:  filed,
			same:  true,
		},
		"rows with zero cells": {
			stage: "assembly",
			old:   `"who":[{"name":"乙"}]`,
			sent:  `"who":[{"name":"乙","woman":false}]`,
			want:  `"who":[{"name":"乙"}]`,
			same:  true,
		},
		"its own field left out": {stage: "correction", old: filed, sent: `"text":"乙"`, want: `"text":"乙"`},
		"a repeated stage": {
			stage: "correction",
			old:   filed + `,"who":["乙"],"held":"2026-10-01"`,
			sent:  filed,
			want:  filed + `,"who":["乙"]`,
		},
		"a repeated stage, whole": {
			stage: "correction",
			old:   `"held":"2026-10-01"`,
			sent:  `"held":"2026-10-01"`,
			want:  `"held":"2026-10-01"`,
			same:  true,
		},
		"an amendment clears none": {
			stage: "move",
			old:   filed + `,"held":"2026-10-01"`,
			sent:  `"day":"2026-12-06"`,
			want:  `"text":"甲","day":"2026-12-06","held":"2026-10-01"`,
		},

		"a settled field": {
			stage:   "list",
			old:     filed,
			sent:    `"text":"乙"`,
			want:    filed,
			same:    true,
			refusal: "「全文」已在前序环节确定，此处不得更改。",
		},
		"a settled one emptied": {
			stage:   "list",
			old:     filed,
			sent:    `"text":""`,
			want:    filed,
			same:    true,
			refusal: "「全文」已在前序环节确定，此处不得更改。",
		},
		"an amendable field": {
			stage:   "list",
			old:     filed,
			sent:    `"day":"2026-11-15"`,
			want:    filed,
			same:    true,
			refusal: "「日期」已确定，此处不得更改。如需更改，请办理「改期」。",
		},
		"a later field": {
			stage:   "list",
			old:     filed,
			sent:    `"held":"2026-10-01"`,
			want:    filed,
			same:    true,
			refusal: "「会议日期」在「会议」环节填写，此处请留空。",
		},
		"a fixed field": {
			stage:   "correction",
			old:     filed,
			sent:    filed + `,"urgent":true`,
			want:    filed,
			same:    true,
			refusal: "「紧急」自申请时起已生效，补正时不得更改。如填写有误，请在办件页点击「更正」。",
		},
	} {
		w, err := meetingProcedure().Write(test.stage, []byte("{"+test.old+"}"), []byte("{"+test.sent+"}"))
		require.NoError(t, err, name)
		require.JSONEq(t, "{"+test.want+"}", string(w.Form), name)
		require.Equal(t, !test.same, w.Changed, name)
		refusal := ""
		for _, f := range w.Refused {
			refusal += f.Message
		}
		require.Equal(t, test.refusal, refusal, name)
	}

	for _, sent := range []string{`[]`, `null`, `"a"`, `{"unknown":1}`} {
		_, err := meetingProcedure().Write("list", []byte(`{}`), []byte(sent))
		require.Equal(t, "form.malformed", AsError(err).Code)
	}
}

func TestWrite_AFirstFillingIsNoCorrection(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		stage, old, sent string
		filled           bool
	}{
		"the first time":        {"list", `{"text":"甲"}`, `{"who":["乙"]}`, true},
		"other names":           {"list", `{"who":["乙"]}`, `{"who":["丙"]}`, false},
		"another meeting":       {"assembly", `{"held":"2026-10-01"}`, `{"held":"2026-10-08"}`, true},
		"a supplement (补正)":     {"correction", `{}`, `{"text":"乙"}`, false},
		"an amendment's ground": {"move", `{}`, `{"ground":"台风"}`, false},
	} {
		w, err := meetingProcedure().Write(c.stage, []byte(c.old), []byte(c.sent))
		require.NoError(t, err, name)
		require.Equal(t, c.filled, w.Filled, name)
	}
}

func TestScreen(t *testing.T) {
	t.Parallel()
	p, form := meetingProcedure(), []byte(`{"text":"甲","who":["乙"],"held":""}`)
	require.Equal(t, []Finding{
		{Level: Block, Code: "form.later", Field: "who", Message: "「名单」在「提名」环节填写，此处请留空。"},
	}, p.CheckFiledForm(form))
	p.Early = []string{"who"}
	require.Empty(t, p.CheckFiledForm(form))
}

func TestBounds(t *testing.T) {
	t.Parallel()
	p := Procedure{
		UI: []byte(`{"widgets":{"parts.price":"money"}}`),
		Stages: []Stage{{
			Name:    "correction",
			Editing: Editing{EditsForm: true, Writes: []string{Application}},
		}},
		Schema: []byte(
			`{"properties":{"text":{},"last":{"title":"截止日期","format":"date"},
			"parts":{"items":{"properties":{"day":{"format":"date"},"price":{},"count":{},"duty":{"oneOf":[{"const":"caller","title":"唱票人"}]}}}}}}`,
		),
	}
	for form, want := range map[string]string{
		`{"text":"9999-12-31","last":"2099-12-31","parts":[{"day":"1900-01-01","price":100000000000,"count":-1},{"price":0}]}`: "",
		`{"parts":[{"duty":"caller"},{"duty":""},{"duty":"唱票人"}]}`:                                                             "parts.2.duty",
		`{"last":"9999-12-31"}`:               "last",
		`{"parts":[{},{"day":"0001-01-01"}]}`: "parts.1.day",
		`{"parts":[{"price":100000000001}]}`:  "parts.0.price",
		`{"text":"甲","parts":[{"price":-1}]}`: "parts.0.price",
	} {
		answered, err := p.Write("correction", []byte(`{}`), []byte(form))
		require.NoError(t, err)
		for _, found := range [][]Finding{p.CheckFiledForm([]byte(form)), answered.Refused} {
			got := ""
			for _, f := range found {
				got += f.Field
			}
			require.Equal(t, want, got, form)
		}
		stored, err := p.Write("correction", []byte(form), []byte(form))
		require.NoError(t, err)
		require.Empty(t, stored.Refused, "a case that was filed with the value goes on")
	}
}

func TestAStoredTextIsUnchangedWithoutItsMarks(t *testing.T) {
	t.Parallel()
	require.True(t, formField{}.isSameValue([]byte(`["1\u200b2"]`), []byte(`["12"]`)))
	require.False(t, formField{}.isSameValue([]byte(`["1 2"]`), []byte(`["12"]`)))
}
