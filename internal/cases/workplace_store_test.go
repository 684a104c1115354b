package cases

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// These types stand in for the store and the engine of a workplace. They ignore scopes. Each embeds its interface as
// nil, so a method that no test has needed yet panics.

type workplaceReader struct {
	Reader
	w *workplace
}

func (r workplaceReader) CaseDesk(context.Context, record.Scope, string) (record.Desk, error) {
	return record.Desk{Case: r.w.kase, Tasks: slices.Clone(r.w.tasks)}, nil
}

func (r workplaceReader) CurrentDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error) {
	return r.CaseDesk(ctx, scope, number)
}

func (r workplaceReader) Task(_ context.Context, _ record.Scope, id string) (record.Task, error) {
	task, _ := slicex.Find(r.w.tasks, func(t record.Task) bool { return t.ID == id })
	return task, nil
}

func (workplaceReader) DistrictRules(context.Context, string) (rules.District, error) {
	return rules.District{}, nil
}

func (r workplaceReader) CaseForm(context.Context, string) (json.RawMessage, error) {
	return r.w.form, nil
}

func (r workplaceReader) CaseFiling(context.Context, string) (record.Filing, error) {
	return record.Filing{Form: r.w.form}, nil
}

func (r workplaceReader) CaseDeadlines(context.Context, string) ([]record.Deadline, error) {
	return r.w.deadlines, nil
}

func (r workplaceReader) CaseNotices(context.Context, string) ([]record.Notice, error) {
	return nil, nil
}

func (r workplaceReader) Events(context.Context, string, int64, int) ([]procedure.Event, error) {
	return slices.Clone(r.w.events), nil
}

func (r workplaceReader) EventsOfTypes(context.Context, string, int64, []procedure.EventType,
) ([]procedure.Event, error) {
	return r.w.events, nil
}

func (r workplaceReader) EventsWithFiles(context.Context, string, []string) ([]procedure.Event, error) {
	return r.w.events, nil
}

func (r workplaceReader) Attachments(_ context.Context, ids []string) ([]record.Attachment, error) {
	return slicex.Filter(r.w.files, func(a record.Attachment) bool { return slices.Contains(ids, a.ID) }), nil
}

func (r workplaceReader) Preparations(context.Context, []string, time.Time) ([]record.Preparation, error) {
	return nil, nil
}

func (workplaceReader) CasesListingClerk(context.Context, string) ([]string, error) { return nil, nil }

func (r workplaceReader) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (r workplaceReader) CaseSettlement(context.Context, string) (*record.Settlement, error) {
	return r.w.settlement, nil
}

func (r workplaceReader) CommandWarnings(_ context.Context, id string) (procedure.Findings, error) {
	return r.w.stored[id].Warnings, nil
}

func (r workplaceReader) Command(_ context.Context, id string) (record.Command, error) {
	command, isStored := r.w.stored[id]
	if !isStored {
		return command, procedure.ErrNotFound
	}
	return command, nil
}

type workplaceLists struct {
	Lists
	w *workplace
}

func (l workplaceLists) UnsettledCases(_ context.Context, kinds []procedure.Kind, _ []string) ([]record.Case, error) {
	if l.w.settlement != nil || !slices.Contains(kinds, l.w.kase.Kind) || l.w.isDebtless {
		return nil, nil
	}
	return []record.Case{l.w.kase}, nil
}

func (l workplaceLists) PlanDuties(context.Context, []awaited.Duty, string) error { return nil }

type workplaceCommands struct {
	Commands
	w *workplace
}

func (c workplaceCommands) SubmitCommand(_ context.Context, command record.Command) (record.Command, bool, error) {
	earlier, isStored := c.w.stored[command.ID]
	switch {
	case !isStored:
		c.w.stored[command.ID] = command
		return command, true, nil
	case earlier.Request != command.Request:
		return record.Command{}, false, ErrKeyReused
	}
	return earlier, false, nil
}

func (c workplaceCommands) SettleCommand(_ context.Context, id string, end record.CommandEnd) error {
	command := c.w.stored[id]
	command.State, command.Refusal = end.State, end.Refusal
	command.Code = end.Code
	command.Reason = end.Reason
	command.Kept = end.Kept
	c.w.stored[id] = command
	return nil
}

func (c workplaceCommands) MarkDebtless(context.Context, []record.Case) error {
	c.w.isDebtless = true
	return nil
}

func (c workplaceCommands) AddSettlement(
	_ context.Context, _ record.Case, settled record.Settlement, _ []procedure.Holder,
) error {
	c.w.settlement = &settled
	return nil
}

type workplaceDrafts struct {
	Drafts
	w *workplace
}

func (d workplaceDrafts) KeepOpinion(_ context.Context, command record.Command) error {
	d.w.drafts = append(d.w.drafts, command)
	return nil
}

type workplaceEngine struct {
	Engine
	w *workplace
}

// Send marks a command as done, and leaves the case as it is.
func (e workplaceEngine) Send(_ context.Context, command record.Command) (procedure.Receipt, error) {
	e.w.sent = append(e.w.sent, command)
	if e.w.engineError != nil {
		return procedure.Receipt{}, e.w.engineError
	}
	command.State, command.Seq = record.CommandDone, e.w.kase.Seq+1
	e.w.stored[command.ID] = command
	return procedure.Receipt{Command: command.ID, Case: command.Case, Seq: command.Seq}, nil
}

// Effects implements Simulator.
func (e workplaceEngine) Effects(context.Context, procedure.Filing, json.RawMessage, []procedure.Command,
) (procedure.Effects, error) {
	return e.w.effects, e.w.simulationError
}

func (w *workplace) postsOn(day string, match func(record.Post) bool) []record.Post {
	return slicex.Filter(w.posts, func(p record.Post) bool { return match(p) && (day == "" || !p.Ended(day)) })
}

func (w *workplace) user(login string) record.User {
	posts := w.postsOn("", func(p record.Post) bool { return p.User == login })
	return record.User{ID: login, Name: login, Posts: posts, Disabled: slices.Contains(w.disabled, login)}
}

type workplacePeople struct {
	People
	w *workplace
}

func (p workplacePeople) UserByLogin(_ context.Context, login string) (record.User, string, error) {
	return p.w.user(login), "", nil
}

func (p workplacePeople) PostsOf(_ context.Context, user, day string) ([]record.Post, error) {
	return p.w.postsOn(day, func(post record.Post) bool { return post.User == user }), nil
}

func (p workplacePeople) Holders(_ context.Context, q procedure.HolderQuery) (holders []procedure.Holder, _ error) {
	for _, post := range p.w.postsOn(q.Day, access.InRole(q.Seat.Role)) {
		holders = record.AppendOnce(holders, procedure.Holder{Unit: post.Unit, Role: post.Role})
	}
	return holders, nil
}

func (p workplacePeople) IsInTerm(_ context.Context, h procedure.Holder, day string) (bool, error) {
	holds := func(post record.Post) bool { return access.ConfersRights(post, h, p.w.units) }
	return len(p.w.postsOn(day, holds)) > 0, nil
}

func (p workplacePeople) Incumbents(ctx context.Context, h procedure.Holder, day string) ([]procedure.Person, error) {
	holds := func(post record.Post) bool {
		isAsked := h.User == "" || h.User == post.User
		return isAsked && access.ConfersRights(post, h, p.w.units) && !slices.Contains(p.w.disabled, post.User)
	}
	var people []procedure.Person
	for _, post := range p.w.postsOn(day, holds) {
		all, _ := p.PostsOf(ctx, post.User, day)
		person := newPerson(post.User, post.User, all)
		person.Since = post.From
		people = append(people, person)
	}
	return people, nil
}

func (p workplacePeople) StaffSinceFiling(_ context.Context, _, unit, _ string) ([]record.User, error) {
	posts := p.w.postsOn("", func(post record.Post) bool { return post.Unit == unit })
	return slicex.Map(posts, func(post record.Post) record.User { return p.w.user(post.User) }), nil
}

func (p workplacePeople) Users(ctx context.Context, f record.UserFilter) ([]record.User, error) {
	return p.StaffSinceFiling(ctx, "", f.Unit, "")
}

type workplaceAccounts struct {
	access.Reader
	w *workplace
}

func (a workplaceAccounts) UserByLogin(_ context.Context, login string) (record.User, string, error) {
	return a.w.user(login), "", nil
}

func (a workplaceAccounts) PostsOf(ctx context.Context, user, day string) ([]record.Post, error) {
	return workplacePeople{w: a.w}.PostsOf(ctx, user, day)
}

func (a workplaceAccounts) Officers(_ context.Context, day string, roles ...procedure.Role) ([]record.Post, error) {
	return a.w.postsOn(day, access.InRole(roles...)), nil
}

func (workplaceAccounts) MergedPostIDs(context.Context, string) (map[string][]string, error) {
	return nil, nil
}

func (a workplaceAccounts) DelegationsOf(context.Context, string) ([]record.Delegation, error) {
	return nil, nil
}

func (a workplaceAccounts) Units(context.Context) (units []record.Unit, _ error) {
	for _, unit := range a.w.units {
		units = append(units, unit)
	}
	return units, nil
}

func (a workplaceAccounts) Audience(context.Context, []string) (*record.Audience, error) {
	return nil, nil
}

func (a workplaceAccounts) Case(context.Context, record.Scope, string) (record.Case, error) {
	return a.w.kase, nil
}

func (a workplaceAccounts) Controls(context.Context, ...string) ([]record.Control, error) {
	return a.w.controls, nil
}

func (a workplaceAccounts) ControlMarks(context.Context, string) ([]record.ControlMark, error) {
	return nil, nil
}

func (a workplaceAccounts) AskToVerify(context.Context, []record.Post, string, string, string, time.Time) error {
	return nil
}

func (a workplaceAccounts) MarkControls(context.Context, string, []record.ControlMark) error {
	return nil
}

func (a workplaceAccounts) NoteTokenUse(context.Context, string, string, time.Time) error { return nil }
func (a workplaceAccounts) WriteDailyAudit(context.Context, record.AuditEntry) error      { return nil }

// oneDefinition publishes the same definition as every version of every procedure.
type oneDefinition struct {
	Definitions
	definition *flow.Definition
}

func (d oneDefinition) Published(context.Context, procedure.Kind, int) (*flow.Published, error) {
	return &flow.Published{Definition: d.definition}, nil
}
