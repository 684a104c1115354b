package flow

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

// approval is a stage that can agree, or turn the case down.
func approval(name string) Line {
	l := ask(name)
	l.Ask.Answers = append(l.Ask.Answers, Answer{Answer: procedure.Object, Label: "不同意", Then: "rejected"})
	return l
}

func TestSilenceIsFollowedToItsOutcome(t *testing.T) {
	t.Parallel()
	copied := Line{Name: "copied", Copy: &Copy{Who: Who{Role: procedure.StreetHead, At: "streets"}, Why: "请知悉"}}
	filed := ask("filed")
	filed.Ask.Answers[0].Label = "已登记"
	// 报领导 is the first answer, and 同意 passes the head by.
	referring := func(d *Definition) {
		s := d.Stage("review")
		s.Answers[0].Then, s.Answers = "done", slices.Insert(s.Answers, 0, Answer{Answer: "up", Label: "报领导"})
		s.Answers[1].Then = "done"
		d.insert("done", approval("head"))
	}
	then := func(lines ...Line) func(*Definition) { return func(d *Definition) { d.insert("done", lines...) } }
	for name, c := range map[string]struct {
		change  func(*Definition)
		silence string
		consent bool
	}{
		"the next line":          {then(), Onward, true},
		"past a copy":            {then(copied), "done", true},
		"through a copy":         {func(d *Definition) { then(copied)(d); d.Stage("review").Answers[0].Then = "done" }, "copied", true},
		"through a mere entry":   {func(d *Definition) { then(filed)(d); d.Stage("review").Answers[0].Then = "done" }, "filed", true},
		"the next approval":      {then(copied, approval("second")), "second", true},
		"past the next approval": {then(approval("second"), approval("third")), "third", true},
		"lanes":                  {then(Line{Name: "both", Side: []Lane{{[]Line{approval("a")}}, {[]Line{approval("b")}}}}), Onward, true},
		"not the first answer":   {referring, "done", true},
		"an end of its own": {func(d *Definition) {
			d.Order = append(d.Order, Line{Name: "tacit", End: &End{State: procedure.Completed, Text: "视为同意"}})
		}, "tacit", true},
		"consent is the only word": {func(d *Definition) { d.Stage("review").Answers, d.Order = d.Stage("review").Answers[:1], d.Order[:2] }, Onward, true},
		"a head for large sums only": {func(d *Definition) {
			referring(d)
			d.Form = append(d.Form, Field{Name: "sum", Title: "金额", Type: procedure.FieldMoney})
			d.Line("head").When = []Test{{Of: "sum", AtLeast: new(int64(100))}}
		}, "head", true},

		"a refusal":        {then(), "rejected", false},
		"the stage again":  {then(), "review", false},
		"somebody instead": {referring, "head", false},
		"a consultation": {func(d *Definition) {
			d.Stage("review").Sign, d.Stage("review").Answers[1].Then, d.Order = procedure.Collect, "", d.Order[:2]
		}, Onward, false},
		"nothing to decide": {func(d *Definition) {
			d.Stage("review").Answers, d.Order = []Answer{{Answer: procedure.Agree, Label: "已阅"}}, d.Order[:2]
		}, Onward, false},
		"a condition on the silence": {func(d *Definition) {
			head := approval("head")
			head.When = []Test{{Of: "review", Is: []string{string(procedure.Silent)}}}
			d.insert("done", head)
		}, Onward, false},
	} {
		d := undeclared(Template("simple"))
		c.change(d)
		d.Stage("review").Silence = c.silence
		var want []string
		if c.consent {
			want = []string{"silence review"}
		}
		require.Equal(t, want, codes(Check(d).Flaws), name)
	}
}
