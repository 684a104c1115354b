package cases

import (
	"context"
	"encoding/json"
	"time"

	"gongzhi/internal/cases/formdiff"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file lists the changes of a case's form, so that a reviewer sees who has changed which values, and why.
//
// A case is one run of an official procedure, such as a purchase. It has one form, which begins as the application.
// The case then passes through stages, at which officials get tasks and answer them. An answer may edit the form, and
// so may a correction (更正), which mends a mistake in an earlier entry. Each edit is an event in the case's log, and
// yields a new version of the form. Events are numbered from 1, and seq is such a number.
//
// The list comes from comparing each version with the one before it. Package formdiff decides which
// differences count as changes, and puts them into words.

// FormChange is an answer or a correction that has replaced values of a case's form. For example, in version 2 the
// applicant has corrected the amount from 8,000 to 6,000 yuan, and given "typing error" as the reason.
//
// A reviewer gets the list of changes with the task that he is to answer. Seen is set for that task's holder, so that
// he can tell which changes are new to him.
type FormChange struct {
	Version int                      `json:"version" doc:"the version of the form, from 2"`
	At      time.Time                `json:"at" doc:"the time of the change"`
	By      string                   `json:"by" doc:"the person who made the change"`
	How     string                   `json:"how" doc:"the way in which the form was changed: 更正, or the title of the step"`
	Why     string                   `json:"why,omitempty" doc:"the reason that was given for the change"`
	Values  []procedure.ChangedValue `json:"values" doc:"the replaced values; was is empty for items that were added to a list"`
	Seen    bool                     `json:"seen,omitempty" doc:"whether the holder of the task with which this change is listed has made it, or has answered a task of the case since"`

	seq int64 // the number of the event that made the change
}

// ListFormChanges returns one change for each version of the form that has replaced values, newest first. If version 2
// lowers the amount and version 3 only adds the day of the payment, the list has version 2 alone.
//
// The result shows old and new values, so the caller must first remove from filing the fields hidden from the user.
func (s *Service) ListFormChanges(ctx context.Context, loaded Loaded, filing FilingView) ([]FormChange, error) {
	layout := formdiff.ReadLayout(filing.Schema, filing.UI)

	var changes []FormChange
	for i := len(filing.Versions) - 1; i > 0; i-- {
		version := filing.Versions[i]
		values := loaded.formComparer().Compare(layout, filing.Versions[i-1], version)
		if len(values) == 0 {
			continue
		}

		how, why, err := s.loadHowAndWhy(ctx, loaded, version)
		if err != nil {
			return nil, err
		}
		changes = append(changes, FormChange{
			Version: version.Version,
			At:      version.At,
			By:      version.By,
			How:     how,
			Why:     why,
			Values:  values,
			seq:     version.Seq,
		})
	}
	return changes, nil
}

// markSeen returns a copy of changes in which Seen tells a reviewer's old changes from his new ones. lastAnswerSeq is
// the event of his last answer. If that is event 7, he has seen a change in event 5 or 7, but not one in event 9.
func markSeen(changes []FormChange, lastAnswerSeq int64) []FormChange {
	return slicex.Map(changes, func(change FormChange) FormChange {
		change.Seen = change.seq <= lastAnswerSeq
		return change
	})
}

// loadHowAndWhy returns how a version of the form came about, and the reason that was given for it. Both are empty if
// the version's event is not found. There are three ways:
//
//   - New rates of a benefit were applied to the case, as when an allowance rises from 100 to 120 yuan a month. how is
//     执行新标准 (new standard applied), and why is the event's note.
//   - Somebody corrected a mistake. how is 更正 (correction), and why is his reason, such as "typing error".
//   - Somebody answered a task. how is the task's title, such as 验收 (acceptance), and why is the opinion that he wrote.
func (s *Service) loadHowAndWhy(
	ctx context.Context, loaded Loaded, version record.FormVersion,
) (how, why string, err error) {
	event, found, err := s.loadEventBySeq(ctx, loaded, version.Seq)
	if err != nil || !found {
		return "", "", err
	}

	// A standard is the set of rates of a benefit. AsStandard returns nil for an event that applies none.
	if event.AsStandard() != nil {
		return "执行新标准", event.Note, nil
	}
	if correction, isCorrection := event.AsCorrected(); isCorrection {
		return s.loadHowAndWhyOfCorrection(ctx, loaded, event, correction.Proposal)
	}
	return s.loadHowAndWhyOfAnswer(ctx, loaded, event)
}

// loadHowAndWhyOfCorrection returns 更正 (correction) and the reason that its author gave.
//
// Some corrections need another person's confirmation. If a clerk proposes one in event 8 and his head confirms it,
// the form changes in a later event, but the clerk's reason is in event 8. proposalSeq is then 8. It is 0 for a
// correction that took effect at once, whose own event has the reason.
func (s *Service) loadHowAndWhyOfCorrection(
	ctx context.Context, loaded Loaded, corrected procedure.Event, proposalSeq int64,
) (how, why string, err error) {
	if proposalSeq == 0 {
		return "更正", corrected.Note, nil
	}

	proposal, found, err := s.loadEventBySeq(ctx, loaded, proposalSeq)
	if err != nil || !found {
		return "", "", err
	}
	return "更正", proposal.Note, nil
}

// loadHowAndWhyOfAnswer returns the title of the task that an event has answered, and the opinion in that answer.
//
// The loaded case may lack a task that a later one has superseded, such as the report for March once there is one for
// April. Such a task is read from the store.
func (s *Service) loadHowAndWhyOfAnswer(
	ctx context.Context, loaded Loaded, answer procedure.Event,
) (how, why string, err error) {
	loaded.Tasks, err = s.AddNamedTasks(ctx, loaded, []procedure.Event{answer})
	if err != nil {
		return "", "", err
	}

	task := loaded.FindTask(AnsweredTask(answer))
	return task.Title, task.Opinion, nil
}

// loadEventBySeq reads one event of the case. To get event 8, it asks the store for one event after event 7.
func (s *Service) loadEventBySeq(
	ctx context.Context, loaded Loaded, seq int64,
) (event procedure.Event, found bool, err error) {
	events, err := s.Reader.Events(ctx, loaded.Case.Number, seq-1, 1)
	if err != nil || len(events) == 0 {
		return procedure.Event{}, false, err
	}
	return events[0], true, nil
}

// formComparer returns what compares the case's forms. It hides no field: its caller has removed the hidden ones.
func (loaded Loaded) formComparer() formdiff.Comparer {
	describe := func(before, after json.RawMessage) []procedure.ChangedValue {
		return loaded.DescribeChanges(before, after, nil)
	}
	return formdiff.Comparer{Proc: loaded.Proc, Tasks: loaded.Tasks, Stages: loaded.Stages, Describe: describe}
}
