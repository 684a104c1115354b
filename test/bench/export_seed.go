package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/small"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// This file invents the closed cases of the figure export, whose stages fill in and correct their forms.

// values are the fields of a form.
type values = map[string]any

// answerOf is one answered task of such a case.
type answerOf struct {
	stage   string
	answer  procedure.Answer
	by      procedure.Holder
	changes values // of the form
}

// story is a case from its filing to its end.
type story struct {
	kind    procedure.Procedure
	title   string
	filer   procedure.Holder
	form    values
	answers []answerOf
}

// isCorrected reports whether the case's form is corrected, as that of every fourth is.
func (s *script) isCorrected() bool { return s.index%4 == 0 }

// inventSmallPurchase returns a purchase with two other quotes, which is approved, accepted and paid.
func (s *script) inventSmallPurchase(street procedure.Holder) story {
	day, amount := calendar.DateOf(s.at).String(), 5000_00+s.random.IntN(20_000_00)
	title := fmt.Sprintf("%s所需物资（第 %d 批）", matters[s.random.IntN(len(matters))], s.index)
	supplier := fmt.Sprintf("示例-第 %d 商贸有限公司", s.random.IntN(300))
	form := values{
		"version":     small.Procedure().Versions().Latest(),
		"title":       title,
		"item":        "办公用品",
		"supplier":    supplier,
		"amount":      amount,
		"budget_line": "社区工作经费",
		"from":        day,
		"need":        strings.Repeat("按清单送达各社区，规格和数量以报价单为准。", 3),
		"quotes": []values{
			{"name": "示例-东风商行", "price": amount + 100_00},
			{"name": "示例-南山文具", "price": amount * 2},
		},
		"assessment": "金额 " + rules.Yuan(int64(amount)) + " 元，属于第二档：须有 3 家报价，街道负责人审批。",
	}

	approval := answerOf{stage: "approval", answer: procedure.Agree, by: street}
	if s.isCorrected() {
		approval.changes = values{"budget_line": "为民服务经费"}
	}
	accepted := values{"accepted_on": day, "final": amount - 10_00, "variance": "实际金额比批准金额少 10.00 元。"}
	paid := values{
		"paid_on": day,
		"voucher": fmt.Sprintf("%06d", s.index),
		"invoice": fmt.Sprintf("%020d", s.random.Int64()),
		"payee":   supplier,
		"account": "0731",
	}

	return story{
		title: title,
		filer: street,
		form:  form,
		answers: []answerOf{
			approval,
			{stage: "acceptance", answer: procedure.Submit, by: street, changes: accepted},
			{stage: "payment", answer: procedure.Paid, by: street, changes: paid},
		},
	}
}

// inventReport returns a report with a private telephone number, which the community solves and the hotline follows up.
func (s *script) inventReport(community procedure.Holder) story {
	place := fmt.Sprintf("%d 号楼 %d 单元门口", s.index, 1+s.random.IntN(6))
	form := values{
		"topic":     "垃圾、卫生",
		"what":      place + strings.Repeat("堆放的杂物已有多日，影响通行，请尽快清理。", 3),
		"community": community.Unit,
		"place":     place,
		"phone":     fmt.Sprintf("139%08d", s.index),
	}

	answers := []answerOf{
		{stage: "grid", answer: "up", by: community},
		{stage: "local", answer: "solved", by: community},
		{stage: "callback", answer: "satisfied", by: s.area.postOf(procedure.Hotline)},
	}
	if s.isCorrected() {
		revision := answerOf{stage: "grid", answer: "revise", by: community, changes: values{"topic": "其他"}}
		answers = slices.Insert(answers, 0, revision)
	}
	return story{title: "垃圾、卫生：" + place, filer: community, form: form, answers: answers}
}

// postOf returns the post of a role that the district has once.
func (a *area) postOf(role procedure.Role) procedure.Holder {
	for h := range a.actors {
		if h.Role == role {
			return h
		}
	}
	return procedure.Holder{}
}

// fileStory is filing for a case with a story.
func (s *script) fileStory() (record.StartCase, error) {
	kind, by := s.story.kind, s.area.actors[s.story.filer]
	facts, err := json.Marshal(values{procedure.VersionField: s.story.form[procedure.VersionField]})
	if err != nil {
		return record.StartCase{}, err
	}

	filing := &procedure.Filing{
		Kind:      kind.Kind,
		Version:   kind.Version,
		District:  s.area.code,
		Initiator: by,
		Pack:      kind.Pack,
		Facts:     facts,
		Clock:     procedure.RealClock(),
	}
	if kind.Pack != "" {
		pack, err := rules.Load(kind.Pack)
		if err != nil {
			return record.StartCase{}, err
		}
		filing.Figures = pack.Values()
	}

	id := fmt.Sprintf("bench-%d-%06d", s.seed, s.index)
	form, err := json.Marshal(s.story.form)
	return record.StartCase{
		Prefix: kind.Prefix,
		Form:   form,
		Title:  s.story.title,
		Command: record.Command{
			Command: procedure.Command{ID: id, Action: procedure.ActStart, Actor: by, At: s.at},
			Request: id,
			Filing:  filing,
		},
	}, err
}

// tellStory records the answers of the story, and ends the case.
func (s *script) tellStory() {
	form, version := maps.Clone(s.story.form), 1
	rounds := map[string]int{}
	for _, a := range s.story.answers {
		stage, _ := s.story.kind.Stage(a.stage)
		option, _ := stage.Option(a.answer)
		rounds[a.stage]++
		s.enter(stage, rounds[a.stage])
		task := s.task(nil, stage, rounds[a.stage], a.by)
		s.pass(1 + s.random.IntN(20))

		answered := procedure.Answered{
			Task:   task.Task,
			Stage:  stage.Name,
			Title:  stage.Title,
			Round:  task.Round,
			Holder: a.by,
			Answer: a.answer,
			Label:  option.Label,
		}
		command := record.Command{Request: s.id("a"), Opinion: "已核实，按规定办理完毕。"}
		command.Command = procedure.Command{
			ID:     s.id("a"),
			Case:   s.number,
			Action: procedure.ActAnswer,
			Actor:  s.area.actors[a.by],
			At:     s.at,
		}
		if a.changes != nil {
			version++
			maps.Copy(form, a.changes)
			answered.Amends = &procedure.Amends{Version: version, Title: s.story.title}
			command.Fields, _ = json.Marshal(form) // it has only texts and numbers
		}
		s.commands = append(s.commands, command)
		s.add(procedure.TaskAnswered, command.Actor, command.ID, answered)

		s.add(procedure.StageLeft, procedure.SystemEngine, "",
			procedure.Left{Stage: stage.Name, Title: stage.Title, Round: task.Round, Answer: a.answer})
	}

	s.add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Completed, Result: "已办结"},
	})
}
