package demo

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// editor sends the requests of the page on which an administrator designs a procedure.
type editor struct {
	*player
	open struct {
		Kind       procedure.Kind
		Revision   int64
		Version    int
		Definition flow.Definition
		Versions   []struct {
			Running int
			Changes []flow.Difference
		}
	}
	proof struct {
		Flaws []flow.Flaw
		Ways  []string
		Diary []schedule.DiaryLine
	}
}

const designer = "admin.shui"

// requestStep returns a step that sends body, with the revision added, to path below the definition e.open, and updates
// e.open. If no definition is open yet, the step ignores path and creates one.
func (e *editor) requestStep(login, method, path string, body map[string]any) func() error {
	return func() error {
		if e.open.Kind == "" {
			return e.send(login, method, "/definitions", body, &e.open)
		}
		body["revision"] = e.open.Revision
		var next editor
		if err := e.send(login, method, "/definitions/"+string(e.open.Kind)+path, body, &next.open); err != nil {
			return err
		}
		e.open = next.open
		return nil
	}
}

// editStep returns a step that logs what, applies change to the draft, saves it, and stores the server's
// check in e.proof.
func (e *editor) editStep(what string, change func(d *flow.Definition)) func() error {
	return func() error {
		change(&e.open.Definition)
		e.logf("系统管理员%s", what)
		err := e.requestStep(designer, http.MethodPut, "", map[string]any{"definition": e.open.Definition})()
		if err != nil {
			return err
		}
		return e.post(designer, "/definitions/"+string(e.open.Kind)+"/proof",
			map[string]any{"definition": e.open.Definition}, &e.proof)
	}
}

// publish has the administrator submit the draft as a new version, and an operator approve it.
func (e *editor) publish() error {
	err := runSteps(e.requestStep(designer, http.MethodPost, "/versions", map[string]any{}),
		e.requestStep("ops.bai", http.MethodPost, "/review", map[string]any{"agree": true}))
	e.logf("运行监控复核以后，「%s」第 %d 版发布", e.open.Definition.Name, e.open.Version)
	return err
}

// playOwnProcedure designs a procedure for borrowing a venue (活动场地借用) from the simplest template, fixes a flaw,
// and shows that a case keeps its version.
func (p *player) playOwnProcedure() error {
	e := &editor{player: p}
	return runSteps(
		p.advanceStep("2026-11-24 09:00"),
		e.requestStep(designer, http.MethodPost, "", map[string]any{"template": "simple"}),
		e.editStep("把「一般申请」改成「活动场地借用」，加上街道负责人审批和公示", makeRoomLoan),
		func() error {
			p.expect("检查发现的问题", fmt.Sprint(e.proof.Flaws),
				"[{order.unreachable 「负责人审批」：没有哪条路会走到这一步 approval  }]")
			refused := e.requestStep(designer, http.MethodPost, "/versions", map[string]any{})()
			p.expect("有问题的不能发布", refused != nil && strings.Contains(refused.Error(), "definition.flawed"), true)
			return nil
		},
		e.editStep("让「同意」转到下一步", func(d *flow.Definition) { d.Order[0].Ask.Answers[0].Then = "" }),
		func() error {
			p.expect("剩下的问题", len(e.proof.Flaws), 0)
			for _, line := range e.proof.Diary {
				fmt.Fprintf(p.out, "                    预演 %s %s\n",
					line.At.In(calendar.Zone).Format("01-02 15:04"), line.Text)
			}
			return nil
		},
		e.publish,
		func() error {
			return p.fileStep("sq0101.tao", e.open.Kind, map[string]any{
				"matter": "借街道礼堂办冬至联欢",
				"reason": "社区活动室坐不下。",
				"day":    "2026-12-21",
			})()
		},
		p.expectDueDayStep("review", "街道审核的期限（5 个工作日）", "2026-12-01"),
		e.editStep("把负责人审批从 3 个工作日改成 1 个", func(d *flow.Definition) {
			d.Stage("approval").Within[0].N = 1
		}),
		e.publish,
		func() error {
			p.expect("第 2 版改了几处", len(e.open.Versions[0].Changes), 1)
			p.expect("仍按第 1 版办理的件数", e.open.Versions[1].Running, 1)
			return p.advanceTo("2026-11-25 10:00")
		},
		p.answerStep("review", procedure.Agree, "", "jd01.jin"),
		p.expectDueDayStep("approval", "负责人审批的期限（仍是 3 个工作日）", "2026-11-30"),
		p.answerStep("approval", procedure.Agree, "", "jd01.shao"),
		p.expectClockEndStep("display:hanging", "公示的最后一天（5 日）", "2026-11-30"),
		p.advanceStep("2026-12-01 00:01"),
		func() error { return p.expectResult("结果", "已同意") },
		p.expectEventLogIntact,
	)
}

// makeRoomLoan turns the template into 活动场地借用, with a deliberate flaw: the first answer skips the
// new approval stage.
func makeRoomLoan(d *flow.Definition) {
	own := procedure.Basis{Text: "本区设定", Tag: rules.Default}
	d.Name = "活动场地借用"
	d.Prefix = "CD"
	d.Summary = "社区借用街道的场地，审批以后公示。"

	d.Form = append(d.Form, flow.Field{
		Name:  "day",
		Title: "哪天用",
		Type:  procedure.FieldDate,
		Ahead: &flow.Period{N: 10, Unit: calendar.Workday},
	})

	d.Order[0].Ask.Answers[0].Then = "hanging"
	d.Order = slices.Insert(
		d.Order,
		1,
		flow.Line{
			Name: "approval",
			Ask: &flow.Stage{
				Title:   "负责人审批",
				Does:    "审批借用",
				Basis:   own,
				Back:    []string{"review"},
				Who:     flow.Who{Role: procedure.StreetHead, At: "streets"},
				Within:  []flow.Period{{N: 3, Unit: calendar.Workday}},
				Answers: []flow.Answer{{Answer: procedure.Agree, Label: "同意并公示", Means: flow.MeansConsent}},
			},
		},
		flow.Line{
			Name: "hanging",
			Show: &flow.Notice{
				Title: "场地借用公示",
				Text:  "{day}：{matter}。",
				For:   &flow.Period{N: 5, Unit: calendar.Day},
				Basis: own,
			},
		},
	)
}
