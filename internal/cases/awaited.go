package cases

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file says by name who has an open task. Every page that shows a wait takes it from here.

// Awaited is who has an open task, how they were reminded, and whether the reader may urge them.
type Awaited struct {
	Task      string          `json:"task" doc:"the id of the task"`
	Who       string          `json:"who" doc:"the names of the people who have the task, or why nobody has: 邵文杰, or 岗位空缺"`
	Post      string          `json:"post" doc:"the unit and the post that have the task: 梧桐里街道 · 街道负责人"`
	People    []AwaitedPerson `json:"people" doc:"the holders of the task, and then their deputies"`
	Nobody    string          `json:"nobody,omitempty" enum:"vacant,disabled,recused" doc:"the reason why nobody can do the task: its post is vacant, or all holders are disabled or recused"`
	Read      bool            `json:"read" doc:"whether a holder has opened the task"`
	Urged     int             `json:"urged" doc:"the number of times that somebody has urged the holder (催办)"`
	UrgedAt   *time.Time      `json:"urged_at,omitempty" doc:"the time at which the holder was last urged"`
	Reminders Reminders       `json:"reminders" doc:"the reminders that these people have got and will get"`
	MayUrge   bool            `json:"may_urge" doc:"whether the session may urge the holder now"`
	WhyNot    string          `json:"why_not,omitempty" doc:"the reason why the session may not urge the holder now; absent if it has no cause or right to"`
}

// AwaitedPerson is somebody who can do a task.
type AwaitedPerson struct {
	User string `json:"user" doc:"the login of the person"`
	Name string `json:"name" doc:"the name of the person"`
	For  string `json:"for,omitempty" doc:"the name of the holder whom the person represents (代理)"`
}

// Awaited returns, by task id, who has the open ones of some tasks, whose cases the session must be able to see. Only
// staff learn names, so it is empty for anybody else.
func (s *Service) Awaited(ctx context.Context, tasks []record.Task) (map[string]*Awaited, error) {
	who := access.From(ctx)
	tasks = slicex.Filter(tasks, func(t record.Task) bool { return t.Unfinished() && !t.Unreadable })
	if len(tasks) == 0 || !isStaff(who) {
		return nil, nil
	}

	reminded, err := s.loadRemindedTasks(ctx, tasks)
	if len(reminded) == 0 {
		return nil, err
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	now := s.Clock.Now()
	allNews, err := s.loadTaskNews(ctx, reminded, now)
	if err != nil {
		return nil, err
	}

	all := map[string]*Awaited{}
	absent := map[procedure.Holder][]record.User{}
	for _, t := range reminded {
		news := allNews[t.ID]
		if t.AllRecused {
			news = notify.TaskNews{}
		}

		a := newAwaited(t.Task, news.People)
		a.Reminders = s.describeReminders(news, news.NextReminder(t, cal, now))
		if a.Who == "" {
			if err := s.explainNobody(ctx, a, t.Task, absent); err != nil {
				return nil, err
			}
		}
		s.offerUrging(a, who, t)
		all[t.ID] = a
	}
	return all, nil
}

// loadTaskNews returns, by task id, the people of some tasks without the recused ones, and what they were sent. A task
// whose only holder is recused gets reassigned, so only the cases of tasks with several people are loaded. That happens
// once a day and after each event, which spares a list a query for each row.
func (s *Service) loadTaskNews(
	ctx context.Context, tasks []notify.RemindedTask, now time.Time,
) (map[string]notify.TaskNews, error) {
	recused := map[string][]string{}
	for _, t := range tasks {
		if t.IsLeftToColleagues(t.Case, s.ProcedureOfTask(t.Task)) {
			recused[t.ID] = []string{t.Case.Initiator}
		}
	}
	plain := slicex.Map(tasks, func(t notify.RemindedTask) record.Task { return t.Task })
	all, err := s.Inbox.TaskNews(ctx, plain, recused, now)
	if err != nil {
		return nil, err
	}

	staffing := casecache.Staffing(s.People)
	var withRecused []record.Task
	for _, t := range tasks {
		if len(all[t.ID].People) < 2 {
			continue
		}

		version := [2]any{casecache.VersionOf(t.Case), s.Clock.Today()}
		recusals, err := s.recusals.Load(ctx, now, t.Case.Number, version, func() ([]taskRecusal, error) {
			return s.loadRecusals(ctx, t.Case.Number)
		})
		if err != nil {
			return nil, err
		}
		own := slicex.Filter(recusals, func(r taskRecusal) bool { return r.task == t.ID })
		if err := s.addRecusedUsers(ctx, recused, own, staffing); err != nil {
			return nil, err
		}

		isRecused := func(p notify.Person) bool { return slices.Contains(recused[t.ID], p.User) }
		if slices.ContainsFunc(all[t.ID].People, isRecused) {
			withRecused = append(withRecused, t.Task)
		}
	}

	narrowed, err := s.Inbox.TaskNews(ctx, withRecused, recused, now)
	maps.Copy(all, narrowed)
	return all, err
}

// isStaff reports whether a principal is an official, and not a resident, a supplier or another system.
func isStaff(who *access.Principal) bool {
	return who != nil && who.Service == nil && len(who.Posts)+len(who.Represents) > 0
}

// loadRemindedTasks returns tasks with their cases, stages and deadlines. It leaves out those of damaged cases.
func (s *Service) loadRemindedTasks(ctx context.Context, tasks []record.Task) ([]notify.RemindedTask, error) {
	cases, err := s.Lists.CasesNumbered(ctx, slicex.Map(tasks, func(t record.Task) string { return t.Case }))
	if err != nil {
		return nil, err
	}
	deadlines, err := s.Lists.TaskDeadlines(ctx, tasks)
	if err != nil {
		return nil, err
	}

	var list []notify.RemindedTask
	for _, t := range tasks {
		kase, isRead := cases[t.Case]
		if !isRead {
			continue
		}

		stage, _ := s.ProcedureOfTask(t).Stage(t.Stage)
		clock := slicex.First(deadlines, func(d record.Deadline) bool { return d.Case == t.Case && d.Clock == t.Clock })
		list = append(list, notify.RemindedTask{Task: t, Case: kase, Stage: stage, Deadline: clock.Deadline})
	}
	return list, nil
}

func newAwaited(t record.Task, people []notify.Person) *Awaited {
	a := &Awaited{
		Task:    t.ID,
		Post:    describePost(t.Holder),
		People:  []AwaitedPerson{},
		Read:    t.ReadAt != nil,
		Urged:   t.Urged,
		UrgedAt: t.UrgedAt,
	}

	var names []string
	for _, p := range people {
		a.People = append(a.People, AwaitedPerson(p))
		if p.For != "" {
			p.Name += "（代理）"
		}
		names = append(names, p.Name)
	}

	a.Who = joinAwaitedNames(names)
	if t.Holder.Role == procedure.Service {
		a.Who = t.Holder.UserName
	}
	return a
}

// joinAwaitedNames lists one or two names, and counts more.
func joinAwaitedNames(names []string) string {
	if len(names) > 2 {
		return fmt.Sprintf("%s等 %d 人", names[0], len(names))
	}
	return strings.Join(names, "、")
}

// describePost returns the unit and the post of a holder, or one of them if it includes the other.
func describePost(h procedure.Holder) string {
	post := h.PostTitle()
	switch {
	case h.Role == "" || strings.Contains(h.UnitName, post):
		return h.UnitName
	case strings.Contains(post, h.UnitName):
		return post
	}
	return h.UnitName + " · " + post
}

// explainNobody says in a why nobody has the task t. absent keeps the accounts that were read for each unmanned post.
func (s *Service) explainNobody(
	ctx context.Context, a *Awaited, t record.Task, absent map[procedure.Holder][]record.User,
) (err error) {
	users, isRead := absent[t.Holder]
	if !isRead {
		if users, err = s.holdersOn(ctx, t.Holder, s.Clock.Today()); err != nil {
			return err
		}
		absent[t.Holder] = users
	}

	names := joinAwaitedNames(slicex.Map(users, func(u record.User) string { return u.Name }))
	switch {
	case allDisabled(users):
		a.Nobody, a.Who = "disabled", names+"（账号已停用）"
	case len(users) > 0 || t.AllRecused:
		a.Nobody, a.Who = "recused", "应当回避"
	case t.Holder.User != "":
		a.Nobody, a.Who = "vacant", t.Holder.UserName+"（已离岗）"
	default:
		a.Nobody, a.Who = "vacant", "岗位空缺"
	}
	return nil
}

// offerUrging says in a whether who may urge the holder of t.
func (s *Service) offerUrging(a *Awaited, who *access.Principal, t notify.RemindedTask) {
	loaded := s.loadedFromTask(who, t.Task)
	loaded.Case = t.Case
	if t.Optional || a.Nobody != "" || t.Holder.Role == procedure.Service || loaded.HoldsTask(t.Task) {
		return
	}

	if o := loaded.WithSnapshot().urgeAction(t.Task); !o.Irrelevant {
		a.MayUrge, a.WhyNot = o.Allowed, o.WhyNot
	}
}
