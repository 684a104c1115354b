package flow

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// approval is a stage that can agree, or turn the case down.
func approval(name string) Line {
	l := Ask(name)
	l.Ask.Answers = append(l.Ask.Answers, Answer{Answer: procedure.Object, Label: "不同意", Then: "rejected"})
	return l
}

func TestSilenceIsFollowedToItsOutcome(t *testing.T) {
	t.Parallel()
	copied := Line{Name: "copied", Copy: &Copy{Who: Who{Role: procedure.StreetHead, At: "streets"}, Why: "请知悉"}}
	filed := Ask("filed")
	filed.Ask.Answers[0].Label = "已登记"

	// 报领导 is the first answer, and 同意 passes the head by.
	referring := func(d *Definition) {
		s := d.Stage("review")
		s.Answers[0].Then, s.Answers = "done", slices.Insert(s.Answers, 0, Answer{Answer: "up", Label: "报领导"})
		s.Answers[1].Then = "done"
		Insert(d, "done", approval("head"))
	}

	then := func(lines ...Line) func(*Definition) { return func(d *Definition) { Insert(d, "done", lines...) } }
	for name, test := range map[string]struct {
		change  func(*Definition)
		silence string
		consent bool
	}{
		"the next line": {change: then(), silence: Onward, consent: true},
		"past a copy":   {change: then(copied), silence: "done", consent: true},
		"through a copy": {
			change:  func(d *Definition) { then(copied)(d); d.Stage("review").Answers[0].Then = "done" },
			silence: "copied",
			consent: true,
		},
		"through a mere entry": {
			change:  func(d *Definition) { then(filed)(d); d.Stage("review").Answers[0].Then = "done" },
			silence: "filed",
			consent: true,
		},
		"the next approval": {change: then(copied, approval("second")), silence: "second", consent: true},
		"past the next approval": {
			change:  then(approval("second"), approval("third")),
			silence: "third",
			consent: true,
		},
		"lanes": {
			change:  then(Line{Name: "both", Side: []Lane{{[]Line{approval("a")}}, {[]Line{approval("b")}}}}),
			silence: Onward,
			consent: true,
		},
		"not the first answer": {change: referring, silence: "done", consent: true},
		"an end of its own": {
			change: func(d *Definition) {
				d.Order = append(d.Order, Line{Name: "tacit", End: &End{State: procedure.Completed, Text: "视为同意"}})
			},
			silence: "tacit",
			consent: true,
		},
		"consent is the only word": {
			change: func(d *Definition) {
				d.Stage("review").Answers, d.Order = d.Stage("review").Answers[:1], d.Order[:2]
			},
			silence: Onward,
			consent: true,
		},
		"a head for large sums only": {
			change: func(d *Definition) {
				referring(d)
				d.Form = append(d.Form, Field{Name: "sum", Title: "金额", Type: procedure.FieldMoney})
				d.Line("head").When = []Test{{Of: "sum", AtLeast: new(int64(100))}}
			},
			silence: "head",
			consent: true,
		},

		"a refusal":        {change: then(), silence: "rejected", consent: false},
		"the stage again":  {change: then(), silence: "review", consent: false},
		"somebody instead": {change: referring, silence: "head", consent: false},
		"a consultation": {
			change: func(d *Definition) {
				d.Stage("review").Sign = procedure.Collect
				d.Stage("review").Answers[1].Then = ""
				d.Order = d.Order[:2]
			},
			silence: Onward,
			consent: false,
		},
		"nothing to decide": {
			change: func(d *Definition) {
				d.Stage("review").Answers, d.Order = []Answer{{Answer: procedure.Agree, Label: "已阅"}}, d.Order[:2]
			},
			silence: Onward,
			consent: false,
		},
		"a condition on the silence": {
			change: func(d *Definition) {
				head := approval("head")
				head.When = []Test{{Of: "review", Is: []string{string(procedure.Silent)}}}
				Insert(d, "done", head)
			},
			silence: Onward,
			consent: false,
		},
	} {
		d := Undeclared(Template("simple"))
		test.change(d)
		d.Stage("review").Silence = test.silence
		var want []string
		if test.consent {
			want = []string{"silence review"}
		}
		require.Equal(t, want, Codes(Check(d).Flaws), name)
	}
}
