package meetings

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// AgendaCase is a case as the agenda of its meeting shows it to the user.
type AgendaCase struct {
	Detail *cases.CaseDetail
	// Brief is that of the meeting's task with its warnings, even if the task is not open yet. Only a case that is
	// ready for the meeting has one.
	Brief hook.Brief
	// IsReady is set while the case is being reviewed or decided. EarliestDay is then the first day of its meeting.
	IsReady     bool
	EarliestDay calendar.Date
	// Task is the open task of the meeting, if there is one.
	Task *cases.TaskView
	// IsSecretary is set if the user works in the secretariat. WhyNotEnter then says what keeps him from entering.
	IsSecretary bool
	WhyNotEnter string
	Entry       *SheetEntry
	// Changes are the values that the meeting's last answer has replaced.
	Changes []procedure.ChangedValue
	// LapsesOn is the last day of an emergency's period while that runs.
	LapsesOn calendar.Date
}

// SheetEntry is a result that is entered and not yet confirmed.
type SheetEntry struct {
	ID          string                   `json:"id" doc:"the id of the preparation, by which it is returned or withdrawn"`
	State       string                   `json:"state" enum:"waiting,returned,void" doc:"the state of the entry: waiting for the convenor, returned to the office, or void because its task has ended or moved"`
	Fingerprint string                   `json:"fingerprint" doc:"the value that confirms exactly this entry on the application as it now stands"`
	Day         string                   `json:"day" doc:"the civil day of the meeting"`
	Answer      procedure.Answer         `json:"answer" doc:"the code of the result"`
	Opinion     string                   `json:"opinion,omitempty" doc:"the conditions, or the reason for a rejection"`
	Form        json.RawMessage          `json:"form,omitempty" doc:"the fields of the application that the meeting has set"`
	Changes     []procedure.ChangedValue `json:"changes,omitempty" doc:"the values in which the result differs from the application"`
	Minutes     []record.Attachment      `json:"minutes" doc:"the case's copies of the minutes"`
	ByName      string                   `json:"by_name" doc:"the name of whoever has entered the result"`
	Signer      string                   `json:"signer,omitempty" doc:"the name of whoever has returned the entry"`
	Reason      string                   `json:"reason,omitempty" doc:"the reason why the entry was returned"`
	Warnings    procedure.Findings       `json:"warnings,omitempty" doc:"the warnings about the result"`
	Problem     string                   `json:"problem,omitempty" doc:"the reason why the result could not be confirmed now"`
}

// entryVoid is the state of an entry whose task has ended or moved.
const entryVoid = "void"

// CasesWithEntries returns the numbers of the cases with an unconfirmed result that the user may read.
func (s Service) CasesWithEntries(ctx context.Context) ([]string, error) {
	readable, err := s.Preparations.Readable(ctx)
	return slicex.FilterMap(readable, func(p record.Preparation) (string, bool) {
		return p.Case, p.Sheet != nil && p.State != record.PreparationSubmitted
	}), err
}

// ReadForAgenda returns a case for the agenda of its meeting, or nil unless the user enters or gives its decision, or
// has
// the post that does.
func (s Service) ReadForAgenda(ctx context.Context, number string) (*AgendaCase, error) {
	loaded, err := s.Cases.Load(ctx, number)
	if err != nil || !usesAgenda(loaded) {
		return nil, err
	}

	d, err := s.Cases.Detail(ctx, number, false)
	if err != nil {
		return nil, err
	}
	c := &AgendaCase{Detail: d, Changes: loaded.ListDecidedChanges(d.Filing)}
	if task, found := loaded.FindMeetingTask(); found {
		c.Task = &cases.TaskView{Task: task, My: loaded.HoldsTask(task)}
	}

	if period, found := loaded.EmergencyPeriod(); found && period.State == "running" {
		c.LapsesOn = period.Deadline.Day
	}

	if by, isSecretary := loaded.SecretaryActor(); isSecretary {
		c.IsSecretary = true
		if no := loaded.CheckEntering(by); no != nil {
			c.WhyNotEnter = no.Message
		}
	}

	review, _ := loaded.Proc.ClosableReview()
	c.IsReady = c.Task != nil || slices.Contains(loaded.WithSnapshot().Snapshot.Open, review.Name)
	if c.IsReady {
		c.EarliestDay = loaded.EarliestMeetingDay()
		if c.Brief, err = s.Cases.LoadMeetingBrief(ctx, loaded, d); err != nil {
			return nil, err
		}
	}

	c.Entry, err = s.loadEntry(ctx, loaded, d.Filing)
	return c, err
}

// usesAgenda reports whether the user works in the case's secretariat, holds the meeting's task, or has its post.
func usesAgenda(loaded cases.Loaded) bool {
	if loaded.Secretariat == nil {
		return false
	}

	_, isSecretary := loaded.SecretaryActor()
	task, isAtMeeting := loaded.FindMeetingTask()
	stage, _ := loaded.Proc.Stage(loaded.Secretariat.Stage)
	convenes := slices.ContainsFunc(loaded.Who.AllPosts(), func(post record.Post) bool {
		_, holds := loaded.Who.ActorFor(procedure.Holder{Unit: post.Unit, Role: stage.Seat.Role}, loaded.Case.Kind)
		return holds
	})
	return isSecretary || convenes || (isAtMeeting && loaded.HoldsTask(task))
}

// loadEntry returns the case's latest unconfirmed result, or nil.
func (s Service) loadEntry(ctx context.Context, loaded cases.Loaded, filing cases.FilingView) (*SheetEntry, error) {
	all, err := s.Preparations.OfUnits(ctx)
	if err != nil {
		return nil, err
	}
	p, found := slicex.Find(all, func(p record.Preparation) bool {
		isUnconfirmed := p.Sheet != nil && p.State != record.PreparationSubmitted
		isReadable := preparations.IsOfSecretariat(loaded.Who, p) || preparations.CanSubmit(loaded.Who, p)
		return p.Case == loaded.Case.Number && isUnconfirmed && isReadable
	})
	if !found {
		return nil, nil
	}

	entry := &SheetEntry{
		ID:      p.ID,
		State:   string(p.State),
		Day:     p.Content.HappenedOn,
		Answer:  p.Content.Answer,
		Opinion: p.Content.Opinion,
		Form:    p.Content.Form,
		ByName:  p.ByName,
		Signer:  p.Signer,
		Reason:  p.Reason,
	}
	if entry.Minutes, err = s.Cases.LoadAttachments(ctx, p.Content.Files); err != nil {
		return nil, err
	}
	if entry.Fingerprint, err = s.fingerprintOfEntry(ctx, p); err != nil {
		return nil, err
	}
	decided, err := cases.OverlayForm(filing.Form, p.Content.Form)
	if err != nil {
		return nil, err
	}
	entry.Changes = loaded.DescribeDecidedChanges(filing, filing.Form, decided)

	task := loaded.FindTask(p.Task)
	if !preparations.IsStillFor(p, task) {
		entry.State = entryVoid
		return entry, nil
	}

	p.Content.Files = nil // the convenor cannot use those of a result that he has returned
	entry.Warnings, err = s.Cases.CheckEntry(ctx, loaded, task, p.Content)
	if refusal := procedure.AsError(err); refusal != nil {
		entry.Problem = refusal.Message
		return entry, nil
	}
	return entry, err
}
