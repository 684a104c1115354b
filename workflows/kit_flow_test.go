package workflows

import (
	"encoding/json"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/temporal"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/interpreter"
)

// Procedures that are written as data: 我要报事 as the library has it, and one that uses every verb.

func everyVerb() *flow.Definition { return testDefinition("verbs") }

func testDefinition(name string) *flow.Definition {
	file, err := os.ReadFile("testdata/definitions/" + name + ".yaml")
	if err != nil {
		panic(err)
	}
	d, err := flow.Read(file)
	if err != nil {
		panic(err)
	}
	return d
}

func flowFacts(d *flow.Definition, unit string, form flow.Values) json.RawMessage {
	raw, err := json.Marshal(d.Facts(form, procedure.Holder{Unit: unit, UnitName: unitNames[unit]}))
	if err != nil {
		panic(err)
	}
	return raw
}

func flowFiling(d *flow.Definition, by procedure.Actor, form flow.Values) procedure.Filing {
	return procedure.Filing{Case: e6().Case, Kind: procedure.Interpreter, Version: 1, District: "XW", Initiator: by, Command: "start",
		Definition: flow.Digest(d.Text()), Text: d.Text(), Facts: flowFacts(d, by.Unit, form)}
}

func unitsValue(name string, codes ...string) flow.Value {
	v := flow.Value{Name: name, Is: "units"}
	for _, code := range codes {
		v.Holders = append(v.Holders, procedure.Holder{Unit: code, UnitName: unitNames[code]})
	}
	return v
}

func reportFiling(topic, class string) procedure.Filing {
	return flowFiling(flow.Template("report"), procedure.ResidentOf("0101"),
		flow.Values{{Name: "topic", Is: topic, Group: class}, {Name: "place", Is: "3-1 楼"}, unitsValue("community", "0101"), {Name: "phone", Is: "13900000731"}})
}

var hotline, gridWorker = person("叶运", "XW-CY", procedure.Hotline), person("顾网", "0101", procedure.GridWorker)

// earlyDeathScript ends an application by a change before the execution, while its first stage is open.
func earlyDeathScript() script {
	form := flow.Values{{Name: "applicant", Is: "丁一"}, unitsValue("community", "0101")}
	filing := flowFiling(flow.Template("relief"), director("0101"), form)
	return script{name: "flow-early-death", start: monday, filing: filing, state: procedure.Withdrawn, street: "XW-01", scenes: []scene{
		does("2026-09-07 10:00", "", procedure.Command{Action: procedure.ActAmend, Stage: "died", Actor: street("XW-01")}),
		says("2026-09-07 10:05", "died", "lapsed", street("XW-01")),
	}}
}

func flowScripts() []script {
	assigns := func(moment, stage string, a procedure.Answer, role procedure.Role, unit string) scene {
		return does(moment, stage, procedure.Command{Action: procedure.ActAnswer, Actor: hotline, Answer: a, Target: new(holder(role, unit)), Level: role.Level()})
	}
	himself := func(moment string, a procedure.Answer) scene {
		return does(moment, "callback", procedure.Command{Action: procedure.ActAnswer, Actor: procedure.ResidentOf("0101"), Answer: a})
	}
	refused := func(s scene, code string) scene { s.refused = code; return s }
	office1, verbs := street("XW-01"), everyVerb()
	form := flow.Values{{Name: "matter", Is: "楼道堆物"}, unitsValue("places", "0101", "0102"), {Name: "begins", Is: "2026-10-09", Text: "10月9日"}}
	approved := []scene{
		says("2026-09-07 10:00", "accept", procedure.Agree, office),
		says("2026-09-08 10:00", "view", procedure.Agree, office1),
		undoes("2026-09-08 11:00", "view", office1),
		says("2026-09-08 12:00", "view", procedure.Agree, office1),
		does("2026-09-09 10:00", "decide", returning(meeting, "accept", procedure.Straight)),
		says("2026-09-11 10:00", "accept", procedure.Agree, office), // a day late, and straight back
		says("2026-09-14 10:00", "decide", procedure.Agree, meeting),
	}
	settled := flowFacts(verbs, "XW-01", form.With(flow.Value{Name: "cost", Is: "20000000", Text: "200,000.00 元"}))
	return []script{
		// The worked example: 24 hours for the grid, two working days for the community, five for all of it.
		{name: "flow-report", start: "2026-11-20 19:40", filing: reportFiling("路灯不亮", "日常"), state: procedure.Completed, street: "XW-01", scenes: []scene{
			refused(does("2026-11-21 09:00", "grid", procedure.Command{Action: procedure.ActAnswer, Actor: procedure.ResidentOf("0101"), Answer: "solved"}), "task.not_holder"),
			says("2026-11-21 09:30", "grid", "up", gridWorker),
			says("2026-11-23 15:00", "local", "solved", director("0101")),
			refused(himself("2026-11-23 18:00", "explained"), "task.not_holder"),
			himself("2026-11-23 19:00", procedure.Satisfied),
		}},
		{name: "flow-report-long", start: monday, filing: reportFiling("违法建设", "复杂"), state: procedure.Completed, street: "XW-01", scenes: []scene{
			passes("2026-09-08 09:30"), // the grid has said nothing
			says("2026-09-09 10:00", "local", "up", director("0101")),
			says("2026-09-10 10:00", "street", "up", office1),
			assigns("2026-09-10 11:00", "dispatch", "assign_street", procedure.StreetOffice, "XW-02"),
			says("2026-09-10 15:00", "sign", "decline", street("XW-02")),
			assigns("2026-09-11 10:00", "ruling", "assign", procedure.DepartmentClerk, "XW-TJJ"),
			says("2026-09-11 15:00", "handle", "longer", clerk),
			says("2026-09-14 10:00", "extension", procedure.Agree, hotline),
			refused(says("2026-09-15 10:00", "handle", "longer", clerk), "answer.unknown"),
			says("2026-09-22 10:00", "handle", "lasting", clerk), // the resident's five days and five more are over: 督办
			says("2026-09-22 15:00", "holding", procedure.Agree, hotline),
			says("2026-10-20 10:00", "review", "open", clerk),
			says("2026-10-30 10:00", "review", "solved", clerk),
			himself("2026-10-31 10:00", "unsolved"),
			assigns("2026-10-31 11:00", "dispatch", "assign", procedure.DepartmentClerk, "XW-TJJ"),
			says("2026-11-02 10:00", "sign", "sign", clerk),
			says("2026-11-03 10:00", "handle", "solved", clerk),
			says("2026-11-04 10:00", "callback", procedure.Satisfied, hotline),
		}},
		{name: "flow-verbs", start: monday, filing: flowFiling(verbs, office1, form), state: procedure.Completed, street: "XW-01", scenes: append(slices.Clone(approved),
			passes("2026-09-22 08:00"),
			passes("2026-10-09 08:00"),
			says("2026-10-20 03:30", "progress", procedure.Report, director("0101"), director("0102")),
			says("2026-10-30 03:30", "progress", procedure.Report, director("0101"), director("0102")),
			passes("2026-11-04 08:00"),
			does("2026-11-04 10:00", "settle", procedure.Command{Action: procedure.ActAnswer, Actor: office1, Answer: procedure.Submit,
				Amended: &procedure.Amended{Title: "楼道堆物", Facts: settled}}),
			scene{at: "2026-11-10 10:00", signal: procedure.FamilySignal, acts: passes("").acts,
				news: procedure.FamilyNews{Case: "XW-audit-1", Outcome: procedure.Outcome{State: procedure.Completed, Result: "已审计"}}},
		)},
		{name: "flow-verbs-objection", start: monday, filing: flowFiling(verbs, office1, form), state: procedure.Rejected, street: "XW-01",
			scenes: append(slices.Clone(approved), says("2026-09-16 10:00", "objections", "raised", office1))},
		{name: "flow-verbs-lapsed", start: monday, filing: flowFiling(verbs, office1, form.With(flow.Value{Name: "begins", Is: "2027-03-01"})),
			state: procedure.Lapsed, street: "XW-01", until: "2026-12-15 08:00", scenes: append(slices.Clone(approved), passes("2026-09-22 08:00"))},
		callScript(),
		voidedGrantScript(),
		jointUnitsScript(),
		earlyDeathScript(),
	}
}

func TestFlow_EveryVerbIsProven(t *testing.T) {
	t.Parallel()
	require.Empty(t, flow.Check(everyVerb()).Flaws)
}

// Neither the definition nor what the order does not name comes into the record.
func TestFlow_TheRecordKeepsTheDigestAlone(t *testing.T) {
	t.Parallel()
	s := flowScripts()[0]
	started := payload[procedure.Started](flowFamily.perform(t, s).events[0]).Filing
	require.Equal(t, flow.Digest(s.filing.Text), started.Definition)
	require.Empty(t, started.Text)
	require.Contains(t, string(started.Facts), "日常")
	require.NotContains(t, string(started.Facts), "13900000731")
}

// An error would end the case for good. A panic leaves it to a worker that can read it.
func TestFlow_ALaterFormatWaits(t *testing.T) {
	t.Parallel()
	d := everyVerb()
	d.Format = flow.Format + 1
	c := newHarness(t, monday)
	c.ExecuteWorkflow(caserun.Journalled(interpreter.Flow), flowFiling(d, clerk, nil))
	require.ErrorAs(t, c.GetWorkflowError(), new(*temporal.PanicError))
}

// A row says 实施中 no longer than its case lives, however that ends.
func TestFlow_ARowIsSettledWhenItsCaseEnds(t *testing.T) {
	t.Parallel()
	d := flow.Template("simple")
	row := func(name, state, otherwise string) flow.Line {
		return flow.Line{Name: name, Enter: &flow.Entry{Register: "项目清单", Fields: []string{d.Form[0].Name}, State: state, Otherwise: otherwise}}
	}
	d.Order = slices.Insert(d.Order, 1, row("struck", "已销号", ""))
	d.Order = slices.Insert(d.Order, 0, row("listed", "实施中", "已中止"))
	other := row("other", "另一行", "") // of the same register: it settles nothing
	d.Form, other.Enter.Fields = append(d.Form, flow.Field{Name: "second", Title: "另一个项目", Type: procedure.FieldText}), []string{"second"}
	d.Order = slices.Insert(d.Order, 1, other)
	require.Empty(t, flow.Check(d).Flaws)
	const moment = "2026-09-08 10:00"
	for state, end := range map[procedure.CaseState]struct {
		scene scene
		row   string
	}{
		procedure.Completed: {says(moment, "review", procedure.Agree, street("XW-01")), "已销号"},
		procedure.Rejected:  {says(moment, "review", procedure.Object, street("XW-01")), "已中止"},
		procedure.Withdrawn: {does(moment, "", withdrawing(director("0101"))), "已中止"},
	} {
		filing := flowFiling(d, director("0101"), flow.Values{{Name: d.Form[0].Name, Is: "扶手"}})
		var rows []string
		for _, e := range flowFamily.perform(t, script{start: monday, filing: filing, state: state, street: "XW-01", scenes: []scene{end.scene}}).events {
			if e.Type == procedure.RegisterEntered {
				rows = append(rows, payload[procedure.Registered](e).State)
			}
		}
		require.Equal(t, []string{"实施中", "另一行", end.row}, rows, state)
	}
}
