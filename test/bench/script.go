package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
	"gongzhi/rules"
)

// invented says what kind of case is invented.
type invented struct {
	seed  uint64
	index int
	area  *area
	kind  procedure.Kind
	open  bool
	years int    // over which closed cases are spread; 0: one
	fate  fate   // the fate of a case behind the operators' pages; empty: drawn
	year  int    // in which the communities of an admission do its work; 0: it ends with its publication
	story *story // if set, it gives the form and the answers
}

// maker invents cases as the workflows would have recorded them, up to now.
type maker struct {
	now     time.Time
	cal     *calendar.Calendar
	figures map[string]int64
	pack    string
}

func newMaker(now time.Time, cal *calendar.Calendar) (*maker, error) {
	pack, err := rules.Load(admission.PackID)
	if err != nil {
		return nil, err
	}
	m := &maker{now: now, cal: cal, figures: map[string]int64{}, pack: pack.ID}
	for key, f := range pack.Figures {
		m.figures[key] = f.Value
	}
	return m, nil
}

// matters are what the invented cases are about.
var matters = []string{
	"小微服务网点摸底登记", "独居老人探访登记", "楼道堆物清理", "防汛物资清点", "疫苗接种通知", "垃圾分类入户宣传", "商户信息核对", "租住人口走访", "养老服务需求调查", "反诈宣传",
	"消防通道排查", "宠物登记通知",
}

// script is the record of one case while it is being written.
type script struct {
	*maker
	invented
	random *rand.Rand
	number string
	doers  []procedure.Holder // see planWork
	at     time.Time
	events []procedure.Event
	failed error
	// commands are those of the answers, from which the store copies opinions and forms into the events.
	commands []record.Command
}

func (m *maker) script(c invented) *script {
	s := &script{maker: m, invented: c, random: rand.New(rand.NewPCG(c.seed, uint64(c.index)))}
	back := 60 + s.random.IntN(340*max(c.years, 1)) // days ago: long over
	switch {
	case c.fate != "":
		back = c.fate.days(s.random)
	case c.open:
		back = 1 + s.random.IntN(12)
	}
	s.at = m.now.AddDate(0, 0, -back).Add(-time.Duration(s.random.IntN(3600)) * time.Second)
	return s
}

// filing is what was filed: the first thing that is written of a case.
func (s *script) filing() (record.StartCase, error) {
	if s.story != nil {
		return s.fileStory()
	}

	what := matters[s.random.IntN(len(matters))]
	by := s.area.actors[s.area.departments[s.random.IntN(len(s.area.departments))]]
	title := "协助" + what
	prefix := "ZR"
	sample := sampleform.Admission()
	sample.Version = admission.Procedure().Versions().Latest()
	sample.Title = title
	if s.year != 0 {
		s.planWork(&sample)
	}

	var form, facts any = sample, sample.Facts(by.Name)
	if s.kind == refusal.Kind {
		community := s.area.community(s.random)
		to := s.area.departments[s.random.IntN(len(s.area.departments))]
		by = s.area.actors[community]
		title = "拒绝：" + what
		prefix = "JJ"
		refused := sampleform.Refusal(to.Unit, calendar.DateOf(s.at))
		refused.Version = refusal.Procedure().Versions().Latest()
		refused.Matter = what
		form = refused
		facts = refusal.Facts{
			Version:    refused.Version,
			Title:      title,
			Community:  community.Unit,
			Department: to.Unit,
			Receipt:    community.UnitName + "拒绝" + what,
		}
	}

	pack := s.pack
	figures := s.figures
	if s.kind != admission.Kind && s.kind != refusal.Kind {
		community := s.area.community(s.random)
		by = s.area.actors[community]
		p, _ := catalog.Find(s.kind)
		own, err := rules.Load(p.Pack)
		if err != nil {
			return record.StartCase{}, err
		}
		pack = own.ID
		figures = own.Values()
		if form, facts, err = s.inventForm(by, community); err != nil {
			return record.StartCase{}, err
		}
	}

	rawForm, err := json.Marshal(form)
	if err != nil {
		return record.StartCase{}, err
	}
	rawFacts, err := json.Marshal(facts)
	id := fmt.Sprintf("bench-%d-%06d", s.seed, s.index)

	return record.StartCase{
		Prefix: prefix,
		Form:   rawForm,
		Title:  title,
		Command: record.Command{
			Command: procedure.Command{ID: id, Action: procedure.ActStart, Actor: by, At: s.at},
			Request: id,
			Filing: &procedure.Filing{
				Kind:      s.kind,
				Version:   1,
				District:  s.area.code,
				Initiator: by,
				Pack:      pack,
				Figures:   figures,
				Facts:     rawFacts,
				Clock:     procedure.RealClock(),
			},
		},
	}, err
}

// record writes the events of a filed case.
func (s *script) record(filed record.Command, title string) ([]procedure.Event, error) {
	s.number = filed.Filing.Case
	s.add(procedure.CaseStarted, filed.Actor, filed.ID, procedure.Started{Filing: *filed.Filing, Title: title})
	switch {
	case s.story != nil:
		s.tellStory()
	case s.year != 0:
		s.carryOut(filed.Actor)
	case s.fate != "" && s.kind == admission.Kind:
		s.meet(filed.Actor)
	case s.kind == refusal.Kind:
		s.refused(filed)
	case s.kind == admission.Kind:
		s.admitted()
	default:
		s.atCommunity()
	}
	return s.events, s.failed
}

// admitted is an application that goes through to publication, or stands at one of its steps.
func (s *script) admitted() {
	stand := 99 // the step at which an open case stands
	if s.open {
		stand = s.random.IntN(5)
	}
	s.clock(admission.AcceptanceClock, "受理期限", admission.FormalReview)
	if s.step(admission.FormalReview, stand == 0, s.area.office) {
		return
	}

	decision := s.clock(admission.DecisionClock, "审批时限", admission.Decision)
	heard := []procedure.Holder{
		s.area.streets[s.random.IntN(len(s.area.streets))],
		s.area.community(s.random),
		s.area.community(s.random),
	}
	if s.step(admission.StreetHearing, stand == 1, heard...) ||
		s.stepOn(decision, admission.JointReview, stand == 2, s.area.members...) {
		return
	}
	if s.stepOn(decision, admission.Decision, stand == 3, s.area.joint) {
		return
	}

	s.add(procedure.ClockStopped, procedure.SystemEngine, "", *decision)
	if s.step(admission.Publication, stand == 4, s.area.office) {
		return
	}
	for _, to := range heard {
		s.copyTo(to, "清单已公布")
	}

	s.add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{
		Notice: s.id("n"),
		Title:  "清单变更",
		Text:   "已准入",
		From:   s.at,
	})
	s.add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Completed, Result: "到期自动退出"},
	})
}

// refused is a refusal with its copies. One that is open waits for the department.
func (s *script) refused(filed record.Command) {
	s.add(procedure.ReceiptIssued, filed.Actor, "", procedure.Issued{Receipt: s.number, Text: "拒绝回执"})
	s.copyTo(s.area.streets[s.random.IntN(len(s.area.streets))], "社区拒绝未准入的工作")
	for _, told := range []procedure.Holder{s.area.office, s.area.supervision} {
		s.copyTo(told, "社区已拒绝该项工作")
	}

	if s.step(refusal.Response, s.open, s.area.departments[s.random.IntN(len(s.area.departments))]) {
		return
	}
	s.add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Completed, Result: "拒绝有效，布置单位已停止布置"},
	})
}

// step is a stage on a clock of its own, if it has a period.
func (s *script) step(stage procedure.Stage, stands bool, holders ...procedure.Holder) (stopped bool) {
	var k *procedure.Clocked
	if stage.Within != nil && stage.Clock == "" {
		k = s.clock(stage.Name+"#1", stage.Title, stage)
	}
	if s.stepOn(k, stage, stands, holders...) {
		return true
	}
	if k != nil {
		s.add(procedure.ClockStopped, procedure.SystemEngine, "", *k)
	}
	return false
}

// stepOn opens a stage's tasks and answers them, but for the last when the case stands there. Several may
// have answered then.
func (s *script) stepOn(
	k *procedure.Clocked, stage procedure.Stage, stands bool, holders ...procedure.Holder,
) (stopped bool) {
	s.enter(stage, 1)
	open := make([]procedure.Opened, len(holders))
	for i, h := range holders {
		open[i] = s.task(k, stage, 1, h)
	}

	s.pass(1 + s.random.IntN(20))
	for i, p := range open {
		by := s.area.actors[p.Holder]
		if stands && i == len(open)-1 {
			s.remind(p)
			return true
		}
		s.add(procedure.TaskAnswered, by, "", procedure.Answered{
			Task:   p.Task,
			Stage:  stage.Name,
			Title:  stage.Title,
			Round:  1,
			Holder: p.Holder,
			Answer: stage.Options[0].Answer,
			Label:  stage.Options[0].Label,
		})
	}

	s.add(procedure.StageLeft, procedure.SystemEngine, "", procedure.Left{
		Stage:  stage.Name,
		Title:  stage.Title,
		Round:  1,
		Answer: stage.Options[0].Answer,
		Text:   stage.Options[0].Label,
	})
	return false
}

func (s *script) enter(stage procedure.Stage, round int) {
	s.add(procedure.StageEntered, procedure.SystemEngine, "",
		procedure.Entered{Stage: stage.Name, Title: stage.Title, Segment: stage.Segment, Round: round})
}

// task opens a task of a stage; without a clock it has no deadline.
func (s *script) task(k *procedure.Clocked, stage procedure.Stage, round int, h procedure.Holder) procedure.Opened {
	p := procedure.Opened{
		Task:    s.id(""),
		Stage:   stage.Name,
		Title:   stage.Title,
		Does:    stage.Does,
		Round:   round,
		Holder:  h,
		Sign:    stage.Sign,
		Options: stage.Options,
	}

	if k != nil {
		due := k.Deadline.Due
		p.Clock = k.Clock
		p.Due = &due
		p.Day = k.Deadline.Day.String()
		p.Provisional = k.Deadline.Provisional
	}

	s.add(procedure.TaskOpened, procedure.SystemEngine, "", p)
	return p
}

// pass lets hours go by, but not beyond now.
func (s *script) pass(hours int) {
	if s.at = s.at.Add(time.Duration(hours) * time.Hour); s.at.After(s.now) {
		s.at = s.now
	}
}

// remind records the rungs that an open task has climbed by now.
func (s *script) remind(p procedure.Opened) {
	s.add(procedure.TaskRead, s.area.actors[p.Holder], "", procedure.Tasked{Task: p.Task})
	if p.Due == nil {
		return
	}
	for _, rung := range []struct {
		at   time.Time
		name procedure.Rung
	}{{p.Due.AddDate(0, 0, -2), procedure.RungYellow}, {*p.Due, procedure.RungRed}} {
		if rung.at.Before(s.now) {
			s.at = rung.at
			s.add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{Task: p.Task, Rung: rung.name})
		}
	}
}

// clock starts a clock over the period of a stage.
func (s *script) clock(name, title string, stage procedure.Stage) *procedure.Clocked {
	period, err := stage.Within.Period(s.figures)
	if err != nil {
		s.failed = err
		return &procedure.Clocked{}
	}
	d, err := s.cal.Deadline(s.at, calendar.Within(period), nil)
	if err != nil {
		s.failed = err
		return &procedure.Clocked{}
	}
	d.Ledger = nil // reckoned again by whoever reads it
	k := &procedure.Clocked{Clock: name, Title: title, Basis: stage.Basis, Deadline: d}
	s.add(procedure.ClockStarted, procedure.SystemEngine, "", *k)
	return k
}

func (s *script) copyTo(h procedure.Holder, why string) {
	s.add(procedure.CaseCopied, procedure.SystemEngine, "", procedure.Copied{Copy: s.id("c"), To: h, Why: why})
}

// id names a thing after the event that makes it.
func (s *script) id(letter string) string {
	return fmt.Sprintf("%s.%s%d", s.number, letter, len(s.events)+1)
}

func (s *script) add(kind procedure.EventType, by procedure.Actor, command string, payload any) {
	e := procedure.NewEvent(kind, s.at, by, command, payload)
	e.Case, e.Seq = s.number, int64(len(s.events)+1)
	s.events = append(s.events, e)
}
