// Package flowtest has the definitions, lines and district that the tests of package flow and of the packages below it
// share. Begin with [NewApplication] and [Insert].
package flowtest

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/rules"
)

// Codes returns the code of each flaw, with its line or field.
func Codes(flaws []flow.Flaw) (all []string) {
	for _, f := range flaws {
		all = append(all, f.Code+" "+f.Line+f.Field)
	}
	return all
}

// Insert adds lines to d, before the named one.
func Insert(d *flow.Definition, before string, lines ...flow.Line) {
	d.Order = slices.Insert(d.Order, flow.LineIndex(d.Order, before), lines...)
}

// Ask returns a stage of the hotline with the single answer to agree.
func Ask(name string) flow.Line {
	return flow.Line{
		Name: name,
		Ask: &flow.Stage{
			Title:   name,
			Does:    "办",
			Who:     flow.Who{Role: procedure.Hotline, At: "district"},
			Undated: "不设期限",
			Basis:   Own,
			Answers: []flow.Answer{{Answer: procedure.Agree, Label: "同意"}},
		},
	}
}

// Own is the basis of what a district has set for itself.
var Own = procedure.Basis{Text: "本区设定", Tag: rules.Default}

// Meeting is a template in which the law has fixed a display and a quorum.
func Meeting() *flow.Definition {
	d := library.Template("simple")
	d.Form = append(d.Form, flow.Field{Name: "all", Title: "应到", Type: procedure.FieldNumber, At: "review"},
		flow.Field{Name: "came", Title: "到会", Type: procedure.FieldNumber, At: "review", Within: "all"})

	Insert(d,
		"done",
		flow.Line{
			Name: "quorum",
			When: []flow.Test{
				{Of: "came", Share: &flow.Share{Ratio: rules.MoreThanHalf, Of: "all"}, Not: true, Fixed: true},
			},
			Go: "review",
		},
		flow.Line{
			Name: "hangs",
			Show: &flow.Notice{
				Title: "公开",
				Text:  "{came}人到会",
				For:   &flow.Period{N: 15, Unit: calendar.Day, Fixed: true},
				Basis: Own,
			},
		},
	)

	return d
}

// Accepted returns the numbers of a form as the intake stores them, or false if it refuses them.
func Accepted(t *testing.T, d *flow.Definition, form flow.Values, stage string) (flow.Values, bool) {
	numbers := *d
	numbers.Form = slices.DeleteFunc(slices.Clone(d.Form), func(f flow.Field) bool {
		return f.Type != procedure.FieldNumber
	})

	sent := map[string]int64{}
	for _, v := range form {
		if numbers.Field(v.Name) != nil {
			sent[v.Name] = v.Number()
		}
	}

	raw, _ := json.Marshal(sent)
	r, err := flow.FormIntake{
		Reads:     SampleDistrict{},
		Published: &flow.Published{Definition: &numbers},
	}.ReadForm(
		t.Context(),
		raw,
		procedure.Filer{Stage: stage},
		Friday,
	)
	require.NoError(t, err)
	return r.Values[1:], !slices.ContainsFunc(r.Findings, func(f procedure.Finding) bool {
		return f.Level == procedure.Block
	})
}

// HeldBy returns the stage l with another post of the street.
func HeldBy(role procedure.Role, l flow.Line) flow.Line {
	l.Ask.Who.Role = role
	return l
}

// Reaches returns the test that a field is at least n.
func Reaches(of string, n int64) flow.Test { return flow.Test{Of: of, AtLeast: &n} }

// ShareOf returns the test that a field reaches, or if strict exceeds, a share of the field base.
func ShareOf(of string, num, den int64, strict bool, base string) flow.Test {
	return flow.Test{Of: of, Share: &flow.Share{Ratio: rules.Ratio{Num: num, Den: den, Strict: strict}, Of: base}}
}

// Not returns the opposite test.
func Not(t flow.Test) flow.Test {
	t.Not = !t.Not
	return t
}

// WithFields is 一般申请 with more fields, each titled by its name.
func WithFields(fields ...flow.Field) *flow.Definition {
	d := library.Template("simple")
	for _, f := range fields {
		f.Title = f.Name
		d.Form = append(d.Form, f)
	}
	return d
}

// AskIf adds a last stage with conditions.
func AskIf(d *flow.Definition, name string, tests ...flow.Test) *flow.Definition {
	l := Ask(name)
	l.When = tests
	Insert(d, "done", l)
	return d
}

// Remove deletes the named lines from d.
func Remove(d *flow.Definition, names ...string) {
	d.Order = slices.DeleteFunc(d.Order, func(l flow.Line) bool { return slices.Contains(names, l.Name) })
}

// SystemOrder reads a definition from lines in which $ASK and $SYSTEM stand for the usual parts of a stage.
func SystemOrder(t *testing.T, lines ...string) *flow.Definition {
	t.Helper()
	const ask = "does: 办理, who: {role: street.office, at: streets}, within: [{n: 3, unit: workday}], basis: {text: 本区设定, tag: D}"
	text := `format: 3
name: 派单
summary: 派单
prefix: PD
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: photo, title: 照片, type: file}
  - {name: phone, title: 电话, type: phone, only: [result]}
order:
  - ` + strings.Join(lines, "\n  - ")

	d, err := yamlfile.Read(
		[]byte(strings.NewReplacer("$ASK", ask, "$SYSTEM", "title: 结果, system: 平台, "+ask).Replace(text)),
	)
	require.NoError(t, err)
	return d
}
