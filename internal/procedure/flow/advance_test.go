package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestACorrectionOpensAgainTheLinkedCaseThatTookTheField(t *testing.T) {
	t.Parallel()
	done := []Answer{{Answer: "done", Label: "提交"}}
	d := Definition{
		Form: []Field{{Name: "sum", Type: procedure.FieldMoney}, {Name: "note", Type: procedure.FieldText}},
		Order: []Line{
			{Name: "child", Open: &Open{Kind: "xw-approval", Take: map[string]string{"amount": "sum"}}},
			{Name: "fix", Ask: &Stage{Corrects: true, Answers: done}},
			{Name: "pay", Ask: &Stage{Answers: done}},
		},
	}

	form := Values{{Name: "sum", Is: "100"}, {Name: "note", Is: "甲"}}
	known := func(v Values) Values { return d.Facts(v, procedure.Holder{}).Values }
	for field, next := range map[string]string{"sum": "child", "note": "pay"} {
		w, _ := d.Advance(Walk{}, d.Order, Result{Answer: procedure.Answer(procedure.Completed)}, known(form),
			Change{Form: known(form)})
		corrected := known(form.With(Value{Name: field, Is: "9000000"}))
		w, _ = d.Advance(w, d.Order, Result{Answer: "done"}, known(form), Change{Form: corrected, Filled: true})
		require.Equal(t, next, d.Order[w.At].Name, field)
	}
}

func TestACorrectedSumIsApprovedAgain(t *testing.T) {
	t.Parallel()
	done := []Answer{{Answer: "done", Label: "提交"}}
	d := Definition{
		Form: []Field{{Name: "sum", Type: procedure.FieldMoney}, {Name: "note", Type: procedure.FieldText}},
		Order: []Line{
			{Name: "head", Ask: &Stage{Answers: []Answer{{Answer: "a1", Label: "批准"}}}},
			{Name: "fix", Ask: &Stage{Corrects: true, Answers: done}},
			{Name: "pay", Ask: &Stage{Answers: done}},
		},
	}

	form := Values{{Name: "sum", Is: "100"}, {Name: "note", Is: "甲"}}
	known := func(v Values) Values { return d.Facts(v, procedure.Holder{}).Values }
	for field, next := range map[string]string{"sum": "head", "note": "pay"} {
		w, _ := d.Advance(Walk{}, d.Order, Result{Answer: "a1"}, known(form), Change{Form: known(form)})
		corrected := known(form.With(Value{Name: field, Is: "9000000"}))
		w, _ = d.Advance(w, d.Order, Result{Answer: "done"}, known(form), Change{Form: corrected, Filled: true})
		require.Equal(t, next, d.Order[w.At].Name, field)
	}
}
