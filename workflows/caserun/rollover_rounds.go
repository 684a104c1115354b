package caserun

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file serialises open stages (rounds) with their tasks and deadlines, so that they survive continue-as-new.

// savedRound is the serialised form of a round, whose precondition cannot be saved. Histories and the store
// contain this format.
type savedRound struct {
	Unit      string                      `json:"unit,omitempty"` // the unit of a UnitLane
	UnitName  string                      `json:"unit_name,omitempty"`
	Stage     string                      `json:"stage"`
	N         int                         `json:"n,omitempty"`
	Subject   string                      `json:"subject,omitempty"`
	Ordinal   int                         `json:"ordinal,omitempty"`
	Opened    int64                       `json:"opened,omitempty"`
	Superior  *procedure.Holder           `json:"superior,omitempty"`
	Superiors map[string]procedure.Holder `json:"superiors,omitempty"`
	Clock     *savedClock                 `json:"clock,omitempty"`
	Tasks     []savedTask                 `json:"tasks,omitempty"`
	Waiting   []assignment                `json:"waiting,omitempty"`
	Failed    string                      `json:"failed,omitempty"`
	Set       procedure.Set               `json:"set,omitzero"`
	Facts     json.RawMessage             `json:"facts,omitempty"`
}

// savedTask is the serialised form of a task; the fields of task explain those of the same name.
type savedTask struct {
	ID       string               `json:"id"`
	Seat     procedure.Holder     `json:"seat"`
	Post     procedure.Holder     `json:"post"`
	Holder   procedure.Holder     `json:"holder"`
	Recused  *procedure.Recused   `json:"recused,omitempty"`
	Owner    *procedure.Holder    `json:"owner,omitempty"`
	Added    string               `json:"added,omitempty"`
	Parent   string               `json:"parent,omitempty"`
	State    taskState            `json:"state,omitempty"`
	Read     map[string]bool      `json:"read"`
	Urges    []time.Time          `json:"urges,omitempty"`
	Told     []time.Time          `json:"told,omitempty"`
	Unmanned bool                 `json:"unmanned,omitempty"`
	OwnDue   time.Time            `json:"own_due,omitzero"`
	OwnAlarm *procedure.Alarm     `json:"own_alarm,omitempty"`
	LastDay  bool                 `json:"last_day,omitempty"` // ownDeadline.cameOnLastDay
	Spared   bool                 `json:"spared,omitempty"`   // ownDeadline.wasSuspended
	Stints   []stint              `json:"stints,omitempty"`
	Answer   procedure.Answer     `json:"answer,omitempty"`
	Actor    procedure.Actor      `json:"actor,omitzero"`
	Shut     string               `json:"shut,omitempty"`
	Cause    procedure.DropCause  `json:"cause,omitempty"`
	ReturnTo string               `json:"return_to,omitempty"`
	Mode     procedure.ReturnMode `json:"mode,omitempty"`
	To       *procedure.Holder    `json:"to,omitempty"`
	Also     []procedure.Holder   `json:"also,omitempty"`
	Joins    string               `json:"joins,omitempty"`
}

// savedClock is the serialised form of a clock; the fields of clock explain those of the same name.
type savedClock struct {
	Name     string                      `json:"name"`
	Title    string                      `json:"title"`
	Basis    procedure.Basis             `json:"basis"`
	Deadline calendar.Deadline           `json:"deadline"`
	Alarms   []procedure.Alarm           `json:"alarms,omitempty"`
	Reminds  activities.PlanRequest      `json:"reminds"`
	MissedBy *procedure.Holder           `json:"missed_by,omitempty"`
	Missed   []missedDeadline            `json:"missed,omitempty"`
	MissedIn map[string]procedure.Holder `json:"missed_in,omitempty"`
	Started  time.Time                   `json:"started,omitzero"` // absent: the anchor of the deadline
	Pauses   []calendar.Pause            `json:"pauses,omitempty"`
	Movable  bool                        `json:"movable,omitempty"`
	Held     bool                        `json:"held,omitempty"`
	Ordered  bool                        `json:"ordered,omitempty"`
	Stopped  bool                        `json:"stopped,omitempty"`
	Watched  bool                        `json:"watched,omitempty"`
	Expired  bool                        `json:"expired,omitempty"`
	Extended bool                        `json:"extended,omitempty"`
}

type missedDeadline struct {
	Holder procedure.Holder `json:"holder"`
	Due    time.Time        `json:"due"`
}

// saveRounds encodes the rounds that are not done; nil if there is none.
func saveRounds(rounds []*UnitLane) (json.RawMessage, error) {
	var saved []savedRound
	for _, r := range rounds {
		if r.Done {
			continue
		}
		s := r.round.save()
		s.Unit = r.Unit
		s.UnitName = r.UnitName
		s.Clock = r.round.clock.save()
		saved = append(saved, s)
	}

	if len(saved) == 0 {
		return nil, nil
	}
	return json.Marshal(saved)
}

// save returns the round and its tasks in their serialisable form, without its clock.
func (r *Round) save() savedRound {
	s := savedRound{
		Stage:     r.stage.Name,
		N:         r.n,
		Subject:   r.subject,
		Ordinal:   r.ordinal,
		Opened:    r.opened,
		Superior:  r.superior,
		Superiors: r.superiors,
		Waiting:   r.waiting,
		Failed:    r.failed,
		Set:       r.set,
		Facts:     r.facts,
	}
	for _, t := range r.tasks {
		s.Tasks = append(s.Tasks, t.save())
	}
	return s
}

func (t *task) save() savedTask {
	s := savedTask{
		ID:       t.id,
		Seat:     t.seat,
		Post:     t.post,
		Holder:   t.holder,
		Recused:  t.recused,
		Owner:    t.owner,
		Added:    t.added,
		State:    t.state,
		Read:     t.read,
		Urges:    t.urges,
		Told:     t.told,
		Unmanned: t.unmanned,
		Stints:   t.stints,
		Answer:   t.answer,
		Actor:    t.actor,
		Shut:     t.shut,
		Cause:    t.cause,
		ReturnTo: t.returnTo,
		Mode:     t.mode,
		To:       t.to,
		Also:     t.also,
		Joins:    t.joins,
	}

	if t.parent != nil {
		s.Parent = t.parent.id
	}
	if t.own != nil {
		s.OwnDue, s.OwnAlarm = t.own.due, t.own.alarm
		s.LastDay = t.own.cameOnLastDay
		s.Spared = t.own.wasSuspended
	}

	return s
}

func (clock *Clock) save() *savedClock {
	if clock == nil {
		return nil
	}

	s := &savedClock{
		Name:     clock.name,
		Title:    clock.title,
		Basis:    clock.basis,
		Deadline: clock.deadline,
		Alarms:   clock.alarms,
		Reminds:  clock.reminds,
		MissedBy: clock.missedBy,
		MissedIn: clock.missedIn,
		Started:  clock.started,
		Pauses:   clock.pauses,
		Movable:  !clock.fixed,
		Held:     clock.held,
		Ordered:  clock.ordered,
		Stopped:  clock.stopped,
		Watched:  clock.watched,
		Expired:  clock.expired,
		Extended: clock.extended,
	}

	holders := workflow.DeterministicKeysFunc(clock.missed, func(a, b procedure.Holder) int {
		return slices.Compare([]string{a.Unit, string(a.Role), a.User}, []string{b.Unit, string(b.Role), b.User})
	})
	for _, h := range holders {
		s.Missed = append(s.Missed, missedDeadline{h, clock.missed[h]})
	}

	return s
}

// Restore rebuilds the lanes that had an open round when the case continued as new. It emits no event. The caller
// starts each with Units.Start, and waits for its answer with ResumeOn.
func (c Units) Restore() []*UnitLane {
	encoded := c.filing.Resume.Open
	if len(encoded) == 0 {
		return nil
	}
	var saved []savedRound
	c.Fail(json.Unmarshal(encoded, &saved))
	rounds := make([]*UnitLane, len(saved))
	for i, s := range saved {
		rounds[i] = &UnitLane{Unit: s.Unit, UnitName: s.UnitName, round: c.restoreRound(s)}
	}
	return rounds
}

// restoreRound rebuilds a saved round, and registers its tasks and clock with the case. It emits no event.
func (c Case) restoreRound(s savedRound) *Round {
	stage, _ := c.def.Stage(s.Stage)
	r := &Round{
		stage:     stage,
		n:         s.N,
		label:     fmt.Sprintf("%s#%d", stage.Title, s.N),
		subject:   s.Subject,
		ordinal:   s.Ordinal,
		opened:    s.Opened,
		superior:  s.Superior,
		superiors: s.Superiors,
		lane:      c.lane,
		waiting:   s.Waiting,
		failed:    s.Failed,
		set:       s.Set,
		facts:     s.Facts,
	}

	if s.Clock != nil {
		r.clock = s.Clock.restore()
		c.clocks = append(c.clocks, r.clock)
	}

	for _, saved := range s.Tasks {
		t := saved.restore()
		t.round, t.parent = r, c.tasks[saved.Parent]
		r.tasks = append(r.tasks, t)
		c.addTask(t)
	}

	return r
}

func (s savedTask) restore() *task {
	t := &task{
		id:       s.ID,
		seat:     s.Seat,
		post:     s.Post,
		holder:   s.Holder,
		recused:  s.Recused,
		owner:    s.Owner,
		added:    s.Added,
		state:    s.State,
		read:     s.Read,
		urges:    s.Urges,
		told:     s.Told,
		unmanned: s.Unmanned,
		stints:   s.Stints,
		answer:   s.Answer,
		actor:    s.Actor,
		shut:     s.Shut,
		cause:    procedure.Dropped{Why: s.Shut, Cause: s.Cause}.Reason(),
		returnTo: s.ReturnTo,
		mode:     s.Mode,
		to:       s.To,
		also:     s.Also,
		joins:    s.Joins,
	}
	if !s.OwnDue.IsZero() {
		t.own = &ownDeadline{due: s.OwnDue, alarm: s.OwnAlarm, cameOnLastDay: s.LastDay, wasSuspended: s.Spared}
	}
	return t
}

func (s savedClock) restore() *Clock {
	clock := &Clock{
		name:     s.Name,
		title:    s.Title,
		basis:    s.Basis,
		deadline: s.Deadline,
		started:  s.Started,
		alarms:   s.Alarms,
		fixed:    !s.Movable,
		reminds:  s.Reminds,
		missedBy: s.MissedBy,
		missed:   map[procedure.Holder]time.Time{},
		missedIn: s.MissedIn,
		pauses:   s.Pauses,
		held:     s.Held,
		ordered:  s.Ordered,
		stopped:  s.Stopped,
		watched:  s.Watched,
		expired:  s.Expired,
		extended: s.Extended,
	}
	if clock.started.IsZero() {
		clock.started = s.Deadline.Anchor
	}

	for _, m := range s.Missed {
		clock.missed[m.Holder] = m.Due
	}
	return clock
}
