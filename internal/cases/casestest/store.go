package casestest

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Store stands in for the store and the engine of a Workplace. It ignores scopes, and has only the methods that tests
// have needed.
type Store struct{ W *Workplace }

// CaseDesk stands in for the store's method.
func (s Store) CaseDesk(context.Context, record.Scope, string) (record.Desk, error) {
	return record.Desk{Case: s.W.Case, Tasks: slices.Clone(s.W.Tasks)}, nil
}

// CurrentDesk stands in for the store's method.
func (s Store) CurrentDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error) {
	return s.CaseDesk(ctx, scope, number)
}

// Task stands in for the store's method.
func (s Store) Task(_ context.Context, _ record.Scope, id string) (record.Task, error) {
	task, _ := slicex.Find(s.W.Tasks, func(t record.Task) bool { return t.ID == id })
	return task, nil
}

// DistrictRules stands in for the store's method.
func (Store) DistrictRules(context.Context, string) (rules.District, error) {
	return rules.District{}, nil
}

// CaseForm stands in for the store's method.
func (s Store) CaseForm(context.Context, string) (json.RawMessage, error) {
	return s.W.Form, nil
}

// CaseFiling stands in for the store's method.
func (s Store) CaseFiling(context.Context, string) (record.Filing, error) {
	return record.Filing{Form: s.W.Form}, nil
}

// CaseDeadlines stands in for the store's method.
func (s Store) CaseDeadlines(context.Context, string) ([]record.Deadline, error) {
	return s.W.Deadlines, nil
}

// CaseNotices stands in for the store's method.
func (s Store) CaseNotices(context.Context, string) ([]record.Notice, error) {
	return nil, nil
}

// Events stands in for the store's method.
func (s Store) Events(context.Context, string, int64, int) ([]procedure.Event, error) {
	return slices.Clone(s.W.Events), nil
}

// EventsOfTypes stands in for the store's method.
func (s Store) EventsOfTypes(context.Context, string, int64, []procedure.EventType,
) ([]procedure.Event, error) {
	return s.W.Events, nil
}

// EventsWithFiles stands in for the store's method.
func (s Store) EventsWithFiles(context.Context, string, []string) ([]procedure.Event, error) {
	return s.W.Events, nil
}

// Attachments stands in for the store's method.
func (s Store) Attachments(_ context.Context, ids []string) ([]record.Attachment, error) {
	return slicex.Filter(s.W.Files, func(a record.Attachment) bool { return slices.Contains(ids, a.ID) }), nil
}

// Preparations stands in for the store's method.
func (s Store) Preparations(context.Context, []string, time.Time) ([]record.Preparation, error) {
	return nil, nil
}

// CasesListingClerk stands in for the store's method.
func (Store) CasesListingClerk(context.Context, string) ([]string, error) { return nil, nil }

// Calendar stands in for the store's method.
func (s Store) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

// CaseSettlement stands in for the store's method.
func (s Store) CaseSettlement(context.Context, string) (*record.Settlement, error) {
	return s.W.Settlement, nil
}

// CommandWarnings stands in for the store's method.
func (s Store) CommandWarnings(_ context.Context, id string) (procedure.Findings, error) {
	return s.W.Stored[id].Warnings, nil
}

// Command stands in for the store's method.
func (s Store) Command(_ context.Context, id string) (record.Command, error) {
	command, isStored := s.W.Stored[id]
	if !isStored {
		return command, procedure.ErrNotFound
	}
	return command, nil
}

// UnsettledCases stands in for the store's method.
func (s Store) UnsettledCases(_ context.Context, kinds []procedure.Kind, _ []string) ([]record.Case, error) {
	if s.W.Settlement != nil || !slices.Contains(kinds, s.W.Case.Kind) || s.W.IsDebtless {
		return nil, nil
	}
	return []record.Case{s.W.Case}, nil
}

// PlanDuties stands in for the store's method.
func (s Store) PlanDuties(context.Context, []awaited.Duty, string) error { return nil }

// SubmitCommand stands in for the store's method.
func (s Store) SubmitCommand(_ context.Context, command record.Command) (record.Command, bool, error) {
	earlier, isStored := s.W.Stored[command.ID]
	switch {
	case !isStored:
		s.W.Stored[command.ID] = command
		return command, true, nil
	case earlier.Request != command.Request:
		return record.Command{}, false, procedure.Conflictf("idempotency.conflict", "the key has been used")
	}
	return earlier, false, nil
}

// SettleCommand stands in for the store's method.
func (s Store) SettleCommand(_ context.Context, id string, end record.CommandEnd) error {
	command := s.W.Stored[id]
	command.State, command.Refusal = end.State, end.Refusal
	command.Code = end.Code
	command.Reason = end.Reason
	command.Kept = end.Kept
	s.W.Stored[id] = command
	return nil
}

// MarkDebtless stands in for the store's method.
func (s Store) MarkDebtless(context.Context, []record.Case) error {
	s.W.IsDebtless = true
	return nil
}

// AddSettlement stands in for the store's method.
func (s Store) AddSettlement(
	_ context.Context, _ record.Case, settled record.Settlement, _ []procedure.Holder,
) error {
	s.W.Settlement = &settled
	return nil
}

// KeepOpinion stands in for the store's method.
func (s Store) KeepOpinion(_ context.Context, command record.Command) error {
	s.W.Drafts = append(s.W.Drafts, command)
	return nil
}

// Send marks a command as done, and leaves the case as it is.
func (s Store) Send(_ context.Context, command record.Command) (procedure.Receipt, error) {
	s.W.Sent = append(s.W.Sent, command)
	if s.W.EngineError != nil {
		return procedure.Receipt{}, s.W.EngineError
	}
	command.State, command.Seq = record.CommandDone, s.W.Case.Seq+1
	s.W.Stored[command.ID] = command
	return procedure.Receipt{Command: command.ID, Case: command.Case, Seq: command.Seq}, nil
}

// Effects returns Workplace.Effects.
func (s Store) Effects(context.Context, procedure.Filing, json.RawMessage, []procedure.Command,
) (schedule.Effects, error) {
	return s.W.Effects, s.W.SimulationError
}

func (w *Workplace) postsOn(day string, match func(record.Post) bool) []record.Post {
	return slicex.Filter(w.Posts, func(p record.Post) bool { return match(p) && (day == "" || !p.Ended(day)) })
}

func (w *Workplace) user(login string) record.User {
	posts := w.postsOn("", func(p record.Post) bool { return p.User == login })
	return record.User{ID: login, Name: login, Posts: posts, Disabled: slices.Contains(w.Disabled, login)}
}

// UserByLogin stands in for the store's method.
func (s Store) UserByLogin(_ context.Context, login string) (record.User, string, error) {
	return s.W.user(login), "", nil
}

// PostsOf stands in for the store's method.
func (s Store) PostsOf(_ context.Context, user, day string) ([]record.Post, error) {
	return s.W.postsOn(day, func(post record.Post) bool { return post.User == user }), nil
}

// Holders stands in for the store's method.
func (s Store) Holders(_ context.Context, q procedure.HolderQuery) (holders []procedure.Holder, _ error) {
	for _, post := range s.W.postsOn(q.Day, access.InRole(q.Seat.Role)) {
		holders = record.AppendOnce(holders, procedure.Holder{Unit: post.Unit, Role: post.Role})
	}
	return holders, nil
}

// IsInTerm stands in for the store's method.
func (s Store) IsInTerm(_ context.Context, h procedure.Holder, day string) (bool, error) {
	holds := func(post record.Post) bool { return access.ConfersRights(post, h, s.W.Units) }
	return len(s.W.postsOn(day, holds)) > 0, nil
}

// Incumbents stands in for the store's method.
func (s Store) Incumbents(ctx context.Context, h procedure.Holder, day string) ([]procedure.Person, error) {
	holds := func(post record.Post) bool {
		isAsked := h.User == "" || h.User == post.User
		return isAsked && access.ConfersRights(post, h, s.W.Units) && !slices.Contains(s.W.Disabled, post.User)
	}
	var people []procedure.Person
	for _, post := range s.W.postsOn(day, holds) {
		all, _ := s.PostsOf(ctx, post.User, day)
		units := slicex.Map(all, func(held record.Post) string { return held.Unit })
		people = append(people, procedure.Person{User: post.User, Name: post.User, Units: units, Since: post.From})
	}
	return people, nil
}

// StaffSinceFiling stands in for the store's method.
func (s Store) StaffSinceFiling(_ context.Context, _, unit, _ string) ([]record.User, error) {
	posts := s.W.postsOn("", func(post record.Post) bool { return post.Unit == unit })
	return slicex.Map(posts, func(post record.Post) record.User { return s.W.user(post.User) }), nil
}

// Users stands in for the store's method.
func (s Store) Users(ctx context.Context, f record.UserFilter) ([]record.User, error) {
	return s.StaffSinceFiling(ctx, "", f.Unit, "")
}

type workplaceAccounts struct {
	access.Reader
	w *Workplace
}

func (a workplaceAccounts) UserByLogin(_ context.Context, login string) (record.User, string, error) {
	return a.w.user(login), "", nil
}

func (a workplaceAccounts) PostsOf(ctx context.Context, user, day string) ([]record.Post, error) {
	return Store{W: a.w}.PostsOf(ctx, user, day)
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
	for _, unit := range a.w.Units {
		units = append(units, unit)
	}
	return units, nil
}

func (a workplaceAccounts) Audience(context.Context, []string) (*record.Audience, error) {
	return nil, nil
}

func (a workplaceAccounts) Case(context.Context, record.Scope, string) (record.Case, error) {
	return a.w.Case, nil
}

func (a workplaceAccounts) Controls(context.Context, ...string) ([]record.Control, error) {
	return a.w.Controls, nil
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
