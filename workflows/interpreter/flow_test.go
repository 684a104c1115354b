package interpreter_test

import (
	"encoding/json"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/temporal"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/interpreter"
	wt "gongzhi/workflows/workflowtest"
)

// Procedures that are written as data: 我要报事 as the library has it, and one that uses every verb.

func everyVerb() *flow.Definition { return testDefinition("verbs") }

func testDefinition(name string) *flow.Definition {
	file, err := os.ReadFile("testdata/definitions/" + name + ".yaml")
	if err != nil {
		panic(err)
	}
	d, err := yamlfile.Read(file)
	if err != nil {
		panic(err)
	}
	return d
}

func flowFacts(d *flow.Definition, unit string, form flow.Values) json.RawMessage {
	raw, err := json.Marshal(d.Facts(form, procedure.Holder{Unit: unit, UnitName: wt.UnitNames[unit]}))
	if err != nil {
		panic(err)
	}
	return raw
}

func flowFiling(d *flow.Definition, by procedure.Actor, form flow.Values) procedure.Filing {
	return procedure.Filing{
		Case:       wt.SampleFiling().Case,
		Kind:       procedure.Interpreter,
		Version:    1,
		District:   "XW",
		Initiator:  by,
		Command:    "start",
		Definition: flow.Digest(d.Text()),
		Text:       d.Text(),
		Facts:      flowFacts(d, by.Unit, form),
	}
}

func unitsValue(name string, codes ...string) flow.Value {
	v := flow.Value{Name: name, Is: "units"}
	for _, code := range codes {
		v.Holders = append(v.Holders, procedure.Holder{Unit: code, UnitName: wt.UnitNames[code]})
	}
	return v
}

func reportFiling(topic, class string) procedure.Filing {
	return reportFilingOf(library.Template("report"), topic, class)
}

func reportFilingOf(d *flow.Definition, topic, class string) procedure.Filing {
	return flowFiling(
		d,
		procedure.ResidentOf("0101"),
		flow.Values{
			{Name: "topic", Is: topic, Group: class},
			{Name: "place", Is: "3-1 楼"},
			unitsValue("community", "0101"),
			{Name: "phone", Is: "13900000731"},
		},
	)
}

var hotline, gridWorker = wt.Person("叶运", "XW-CY", procedure.Hotline), wt.Person("顾网", "0101", procedure.GridWorker)

// earlyDeathScript ends an application by a change before the execution, while its first stage is open.
func earlyDeathScript() wt.Script {
	form := flow.Values{{Name: "applicant", Is: "丁一"}, unitsValue("community", "0101")}
	filing := flowFiling(library.Template("relief"), wt.Director("0101"), form)
	return wt.Script{
		Name:   "flow-early-death",
		Start:  wt.Monday,
		Filing: filing,
		State:  procedure.Withdrawn,
		Street: "XW-01",
		Scenes: []wt.Scene{
			wt.Does("2026-09-07 10:00", "", procedure.Command{
				Action: procedure.ActAmend,
				Stage:  "died",
				Actor:  wt.Street("XW-01"),
			}),
			wt.Says("2026-09-07 10:05", "died", "lapsed", wt.Street("XW-01")),
		},
	}
}

func flowScripts() []wt.Script {
	assigns := func(moment, stage string, a procedure.Answer, role procedure.Role, unit string) wt.Scene {
		return wt.Does(moment, stage, procedure.Command{
			Action: procedure.ActAnswer,
			Actor:  hotline,
			Answer: a,
			Target: new(wt.Holder(role, unit)),
			Level:  role.Level(),
		})
	}

	himself := func(moment string, a procedure.Answer) wt.Scene {
		return wt.Does(moment, "callback", procedure.Command{
			Action: procedure.ActAnswer,
			Actor:  procedure.ResidentOf("0101"),
			Answer: a,
		})
	}

	refused := func(s wt.Scene, code string) wt.Scene { s.Refused = code; return s }
	office1, verbs := wt.Street("XW-01"), everyVerb()
	form := flow.Values{
		{Name: "matter", Is: "楼道堆物"},
		unitsValue("places", "0101", "0102"),
		{Name: "begins", Is: "2026-10-09", Text: "10月9日"},
	}

	approved := []wt.Scene{
		wt.Says("2026-09-07 10:00", "accept", procedure.Agree, wt.Office),
		wt.Says("2026-09-08 10:00", "view", procedure.Agree, office1),
		wt.Undoes("2026-09-08 11:00", "view", office1),
		wt.Says("2026-09-08 12:00", "view", procedure.Agree, office1),
		wt.Does("2026-09-09 10:00", "decide", wt.Returning(wt.Meeting, "accept", procedure.Straight)),
		wt.Says("2026-09-11 10:00", "accept", procedure.Agree, wt.Office), // a day late, and straight back
		wt.Says("2026-09-14 10:00", "decide", procedure.Agree, wt.Meeting),
	}

	settled := flowFacts(verbs, "XW-01", form.With(flow.Value{Name: "cost", Is: "20000000", Text: "200,000.00 元"}))
	return []wt.Script{
		// The worked example: two working days for the grid, two for the community, five for all of it.
		{
			Name:   "flow-report",
			Start:  "2026-11-20 19:40",
			Filing: reportFiling("路灯不亮", "日常"),
			State:  procedure.Completed,
			Street: "XW-01",
			Scenes: []wt.Scene{
				refused(wt.Does("2026-11-21 09:00", "grid", procedure.Command{
					Action: procedure.ActAnswer,
					Actor:  procedure.ResidentOf("0101"),
					Answer: "solved",
				}), "task.not_holder"),
				wt.Says("2026-11-21 09:30", "grid", "up", gridWorker),
				wt.Says("2026-11-23 15:00", "local", "solved", wt.Director("0101")),
				refused(himself("2026-11-23 18:00", "explained"), "task.not_holder"),
				himself("2026-11-23 19:00", procedure.Satisfied),
			},
		},
		{
			Name:   "flow-report-long",
			Start:  wt.Monday,
			Filing: reportFiling("违法建设", "复杂"),
			State:  procedure.Completed,
			Street: "XW-01",
			Scenes: []wt.Scene{
				wt.Passes("2026-09-10 08:30"), // the grid has said nothing
				wt.Says("2026-09-10 09:00", "local", "up", wt.Director("0101")),
				wt.Says("2026-09-10 10:00", "street", "up", office1),
				assigns("2026-09-10 11:00", "dispatch", "assign_street", procedure.StreetOffice, "XW-02"),
				wt.Says("2026-09-10 15:00", "sign", "decline", wt.Street("XW-02")),
				assigns("2026-09-11 10:00", "ruling", "assign", procedure.DepartmentClerk, "XW-TJJ"),
				wt.Says("2026-09-11 15:00", "handle", "longer", wt.Clerk),
				wt.Says("2026-09-14 10:00", "extension", procedure.Agree, hotline),
				refused(wt.Says("2026-09-15 10:00", "handle", "longer", wt.Clerk), "answer.unknown"),
				// the resident's five days and five more are over: 督办
				wt.Says("2026-09-22 10:00", "handle", "lasting", wt.Clerk),
				wt.Says("2026-09-22 15:00", "holding", procedure.Agree, hotline),
				wt.Says("2026-10-20 10:00", "review", "open", wt.Clerk),
				wt.Says("2026-10-30 10:00", "review", "solved", wt.Clerk),
				himself("2026-10-31 10:00", "unsolved"),
				assigns("2026-10-31 11:00", "dispatch", "assign", procedure.DepartmentClerk, "XW-TJJ"),
				wt.Says("2026-11-02 10:00", "sign", "sign", wt.Clerk),
				wt.Says("2026-11-03 10:00", "handle", "solved", wt.Clerk),
				wt.Says("2026-11-04 10:00", "callback", procedure.Satisfied, hotline),
			},
		},
		{
			Name:   "flow-verbs",
			Start:  wt.Monday,
			Filing: flowFiling(verbs, office1, form),
			State:  procedure.Completed,
			Street: "XW-01",
			Scenes: append(slices.Clone(approved),
				wt.Passes("2026-09-22 08:00"),
				wt.Passes("2026-10-09 08:00"),
				wt.Says("2026-10-20 03:30", "progress", procedure.Report, wt.Director("0101"), wt.Director("0102")),
				wt.Says("2026-10-30 03:30", "progress", procedure.Report, wt.Director("0101"), wt.Director("0102")),
				wt.Passes("2026-11-04 08:00"),
				wt.Does("2026-11-04 10:00", "settle", procedure.Command{
					Action:  procedure.ActAnswer,
					Actor:   office1,
					Answer:  procedure.Submit,
					Amended: &procedure.Amended{Title: "楼道堆物", Facts: settled},
				}),
				wt.Scene{
					At:     "2026-11-10 10:00",
					Signal: procedure.FamilySignal,
					Acts:   wt.Passes("").Acts,
					News: procedure.FamilyNews{
						Case:    "XW-audit-1",
						Outcome: procedure.Outcome{State: procedure.Completed, Result: "已审计"},
					},
				},
			),
		},
		{
			Name:   "flow-verbs-objection",
			Start:  wt.Monday,
			Filing: flowFiling(verbs, office1, form),
			State:  procedure.Rejected,
			Street: "XW-01",
			Scenes: append(slices.Clone(approved), wt.Says("2026-09-16 10:00", "objections", "raised", office1)),
		},
		{
			Name:   "flow-verbs-lapsed",
			Start:  wt.Monday,
			Filing: flowFiling(verbs, office1, form.With(flow.Value{Name: "begins", Is: "2027-03-01"})),
			State:  procedure.Lapsed,
			Street: "XW-01",
			Until:  "2026-12-15 08:00",
			Scenes: append(slices.Clone(approved), wt.Passes("2026-09-22 08:00")),
		},
		callScript(),
		voidedGrantScript(),
		jointUnitsScript(),
		earlyDeathScript(),
		officeScript(),
		signedScript(),
	}
}

func TestFlow_EveryVerbIsProven(t *testing.T) {
	t.Parallel()
	require.Empty(t, checker.Check(everyVerb()).Flaws)
}

// Neither the definition nor what the order does not name comes into the record.
func TestFlow_TheRecordKeepsTheDigestAlone(t *testing.T) {
	t.Parallel()
	s := flowScripts()[0]
	started := wt.Payload[procedure.Started](family.Perform(t, s).Events[0]).Filing
	require.Equal(t, flow.Digest(s.Filing.Text), started.Definition)
	require.Empty(t, started.Text)
	require.Contains(t, string(started.Facts), "日常")
	require.NotContains(t, string(started.Facts), "13900000731")
}

// An error would end the case for good. A panic leaves it to a worker that can read it.
func TestFlow_ALaterFormatWaits(t *testing.T) {
	t.Parallel()
	d := everyVerb()
	d.Format = flow.Format + 1
	c := wt.New(t, wt.Monday)
	c.ExecuteWorkflow(caserun.Journalled(interpreter.Flow), flowFiling(d, wt.Clerk, nil))
	require.ErrorAs(t, c.GetWorkflowError(), new(*temporal.PanicError))
}

// A row says 实施中 no longer than its case lives, however that ends.
func TestFlow_ARowIsSettledWhenItsCaseEnds(t *testing.T) {
	t.Parallel()
	d := library.Template("simple")
	row := func(name, state, otherwise string) flow.Line {
		return flow.Line{
			Name:  name,
			Enter: &flow.Entry{Register: "项目清单", Fields: []string{d.Form[0].Name}, State: state, Otherwise: otherwise},
		}
	}

	d.Order = slices.Insert(d.Order, 1, row("struck", "已销号", ""))
	d.Order = slices.Insert(d.Order, 0, row("listed", "实施中", "已中止"))
	other := row("other", "另一行", "") // of the same register: it settles nothing
	d.Form = append(d.Form, flow.Field{Name: "second", Title: "另一个项目", Type: procedure.FieldText})
	other.Enter.Fields = []string{"second"}
	d.Order = slices.Insert(d.Order, 1, other)
	require.Empty(t, checker.Check(d).Flaws)

	const moment = "2026-09-08 10:00"
	for state, end := range map[procedure.CaseState]struct {
		scene wt.Scene
		row   string
	}{
		procedure.Completed: {wt.Says(moment, "review", procedure.Agree, wt.Street("XW-01")), "已销号"},
		procedure.Rejected:  {wt.Says(moment, "review", procedure.Object, wt.Street("XW-01")), "已中止"},
		procedure.Withdrawn: {wt.Does(moment, "", wt.Withdrawing(wt.Director("0101"))), "已中止"},
	} {
		filing := flowFiling(d, wt.Director("0101"), flow.Values{{Name: d.Form[0].Name, Is: "扶手"}})
		var rows []string
		for _, e := range family.Perform(t, wt.Script{
			Start:  wt.Monday,
			Filing: filing,
			State:  state,
			Street: "XW-01",
			Scenes: []wt.Scene{end.scene},
		}).Events {
			if e.Type == procedure.RegisterEntered {
				rows = append(rows, wt.Payload[procedure.Registered](e).State)
			}
		}
		require.Equal(t, []string{"实施中", "另一行", end.row}, rows, state)
	}
}
