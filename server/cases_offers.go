package server

import (
	"slices"
	"strings"
	"time"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/polls"
	"gongzhi/server/rest"
)

// matter is what the offers of a case are computed from. It is pure data: no reader, no clock.
type matter struct {
	who       *Principal
	now       time.Time // case time
	kind      procedure.Procedure
	kase      record.Case
	tasks     []record.Task
	stages    []record.Stage
	deadlines []record.Deadline
	notices   []record.Notice
	missing   map[string]map[procedure.Answer]polls.Lack // of the tasks of a vote
	windows   windows
	parties   []procedure.Party // whom its form names
	// superiors hold the posts of the district to which open tasks are reported; nil: no unit has the post. Read for operators only.
	superiors map[procedure.Role]*procedure.Holder
	docket    *procedure.Docket // the same for the rules of who may do what; nil until somebody asks them
}

// judged is the matter with its docket made up. It is made once for all offers of a page.
func (m matter) judged() matter {
	if m.docket == nil {
		d := record.Desk{Case: m.kase, Tasks: m.tasks, Stages: m.stages, Waits: m.windows.waits}.Docket(m.kind, m.deadlines, m.now)
		d.Figures, d.Units = m.windows.figures, m.windows.units
		d.Displayed = slices.ContainsFunc(m.notices, displayed)
		m.docket = &d
	}
	return m
}

// offer is an ActionOffer with the refusal behind its why_not.
type offer struct {
	ActionOffer
	no *procedure.Error // nil when allowed
	// says is the opinion that is recorded where nobody writes another.
	says string
}

func (o offer) refuse(err *procedure.Error) offer {
	if o.no == nil && err != nil {
		o.no, o.WhyNot = err, err.Message
	}
	o.Allowed = o.no == nil
	return o
}

// ask puts an offer before the rules that the case asks too. Beyond them it says where there would be no use in it.
func (m matter) ask(o offer, by procedure.Actor) offer {
	c := procedure.Command{Action: o.Action, Task: o.Task, Answer: o.Answer, Actor: by}
	return o.refuse(m.docket.May(c)).refuse(m.barred(c)).refuse(m.docket.Idle(c))
}

func views(offers []offer) []ActionOffer {
	out := make([]ActionOffer, 0, len(offers))
	for _, o := range offers {
		out = append(out, o.ActionOffer)
	}
	return out
}

func conflict(code, format string, args ...any) *procedure.Error {
	return procedure.Errorf(procedure.Conflict, code, format, args...)
}

// all are the offers of the case's page: those of each open task, what one may still do about one's answers, then those of the case.
func (m matter) all() []offer {
	m = m.judged()
	var offers []offer
	for _, t := range m.tasks {
		if unfinished(t) {
			offers = append(offers, m.task(t)...)
			continue
		}
		for _, o := range []offer{m.takeBack(t), m.removeSigner(t)} { // what can still be done about an answer
			if t.State == record.TaskDone && o.Allowed {
				offers = append(offers, o)
			}
		}
	}
	return append(offers, m.onCase()...)
}

func unfinished(t record.Task) bool {
	return t.State == record.TaskOpen || t.State == record.TaskBlocked
}

// place is where a case stands: the tasks that are open.
func (m matter) place() string {
	var open []string
	for _, t := range m.tasks {
		if unfinished(t) {
			open = append(open, t.ID)
		}
	}
	return strings.Join(open, " ")
}

func (m matter) mine(t record.Task) bool {
	_, ok := m.who.actorFor(t.Holder, m.kase.Kind)
	return ok
}

// as is as whom the person acts on a task: in the holder's post where he can, otherwise in the active one.
func (m matter) as(t record.Task) procedure.Actor {
	if a, ok := m.who.actorFor(t.Holder, m.kase.Kind); ok {
		return a
	}
	return m.who.actor()
}

// task are the offers of one task: its answers first, then what else one can do.
func (m matter) task(t record.Task) []offer {
	m = m.judged()
	var offers []offer
	main := false
	for _, option := range t.Answers() {
		o := m.answer(t, option)
		if o.Allowed && !main && option.Effect == procedure.Forward && !option.Danger {
			o.Main, main = true, true
		}
		offers = append(offers, o)
	}
	return append(offers, m.hand(t, procedure.ActTransfer), m.hand(t, procedure.ActDelegate), m.hand(t, procedure.ActAddBefore),
		m.hand(t, procedure.ActAddAfter), m.removeSigner(t), m.takeBack(t), m.urge(t), m.read(t), m.escalate(t), m.extend(t), m.sendBack(t))
}

// shown drops what only an operator is offered from the page of everybody else.
func shown(offers []offer, who procedure.Role) []offer {
	if who == procedure.Operator {
		return offers
	}
	return slices.DeleteFunc(offers, func(o offer) bool {
		return slices.Contains([]procedure.Action{procedure.ActEscalate, procedure.ActExtend, procedure.ActSendBack,
			procedure.ActSuspend, procedure.ActContinue, procedure.ActRepublish}, o.Action)
	})
}

func (m matter) answer(t record.Task, option procedure.Option) offer {
	m = m.judged()
	o := offer{ActionOffer: ActionOffer{
		Action: procedure.ActAnswer, Task: t.ID, Answer: option.Answer, Label: option.Label, Danger: option.Danger,
		Needs: Needs{Opinion: option.Opinion, Told: option.Told && m.kase.InitiatorRole == procedure.Resident, Attachment: option.Attachment, Target: option.To != nil, To: option.To, Disputed: m.disputes(t, option),
			Form: m.corrects(t) && option.Effect == procedure.Forward}, Next: m.next(option, t),
	}}
	o = m.ask(o, m.as(t))
	stage, _ := m.kind.Stage(t.Stage)
	o.Many = stage.Many && option.Leads() && t.Added == "" && t.Owner == nil
	if lacks, ok := m.missing[t.ID][option.Answer]; ok && o.no == nil {
		o.First, o.says = lacks.First, lacks.Says
		if o = o.refuse(lacks.Why); o.says != "" {
			o.Next += "记入经过：" + o.says
		}
	}
	if option.Effect == procedure.Back {
		o.Needs.ReturnTo = m.earlier(t)
	}
	return o
}

// next says what follows from an answer: who comes next, and within what time.
func (m matter) next(option procedure.Option, t record.Task) string {
	switch {
	case option.Effect == procedure.Back:
		return "下一步：回到所选环节。「重走」则其后各环节重新办理，「直达」则办完直接回到您这里；其间改了申请表的，中间的环节可能要重新办理。"
	case t.Added != "" || t.Owner != nil:
		return "下一步：交回原办理人决定。"
	case option.After != "":
		return "下一步：" + option.After + "。"
	case option.Effect == procedure.Stop:
		return "下一步：本环节到此为止，不再转入后续环节。"
	}
	when := ""
	switch {
	case t.Sign == procedure.All && option.Answer != procedure.Object:
		when = "各家都同意后，"
	case t.Sign == procedure.Collect:
		when = "各家意见收齐或到期后，"
	}
	var who []string
	within := ""
	for _, name := range option.Then {
		stage, ok := m.kind.Stage(name)
		if !ok {
			continue
		}
		if stage.Seat.Where == procedure.AtTarget && m.kind.Definition != "" { // its post may be one that an answer names
			who = append(who, stage.Title)
		} else {
			who = append(who, stage.Title+"（"+m.post(stage.Seat).Title()+"）")
		}
		if within == "" && stage.Within != nil {
			within = m.within(*stage.Within)
		}
	}
	again := ""
	if stage, _ := m.kind.Stage(t.Stage); m.kind.Definition != "" && slices.Contains(stage.Writes, procedure.Application) {
		again = "改了金额或者前面的环节用到的栏目，则从用到它的环节起重新办理。"
	}
	if option.Last {
		return "下一步：办件办结。" + again
	}
	if len(who) == 0 {
		return "下一步：" + when + "转入后续环节。" + again
	}
	return "下一步：" + when + strings.Join(who, "、") + within + "。" + again
}

// post is who sits on a seat of this case. Where several posts may start a procedure, whoever has started it goes on with it.
func (m matter) post(seat procedure.Seat) procedure.Role {
	if by := m.kase.InitiatorRole; seat.Where == procedure.AtInitiator && seat.Role == m.kind.Initiator && slices.Contains(m.kind.Also, by) {
		return by
	}
	return seat.Role
}

// within is a period in words.
func (m matter) within(span procedure.Span) string {
	period, known := m.kind.Period(span)
	if !known {
		return ""
	}
	return "，" + period.String() + "内"
}

// earlier are the stages to which the matter can be sent back from a task.
func (m matter) earlier(t record.Task) []StageRef {
	var refs []StageRef
	i := slices.IndexFunc(m.docket.Turns, func(o procedure.Turn) bool { return o.Task == t.ID })
	for _, name := range m.docket.Turns[i].Back {
		title := name
		if n := slices.IndexFunc(m.stages, func(s record.Stage) bool { return s.Stage == name }); n >= 0 {
			title = m.stages[n].Title
		}
		refs = append(refs, StageRef{Stage: name, Title: title})
	}
	return refs
}

// find picks the offer that an action asks for.
func find(offers []offer, action procedure.Action, answer procedure.Answer) (offer, error) {
	i := slices.IndexFunc(offers, func(o offer) bool {
		return o.Action == action && (action != procedure.ActAnswer || o.Answer == answer)
	})
	if i < 0 {
		return offer{}, rest.Invalid("answer.unknown", "这件待办没有这个选项。")
	}
	return offers[i], nil
}
