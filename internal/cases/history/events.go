package history

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Events returns up to limit events of a case after afterSeq, each with its sentence and without what the
// user may not read.
func (s Service) Events(ctx context.Context, number string, afterSeq int64, limit int) ([]cases.EventView, error) {
	loaded, err := s.Cases.LoadCurrent(ctx, number)
	if err != nil {
		return nil, err
	}

	events, err := s.Reader.Events(ctx, number, afterSeq, limit)
	if err != nil {
		return nil, err
	}
	if loaded.Tasks, err = s.Cases.AddNamedTasks(ctx, loaded, events); err != nil {
		return nil, err
	}

	hidden, err := loaded.HiddenFields()
	if err != nil {
		return nil, err
	}
	files, err := s.Cases.FilterEventAttachments(ctx, loaded, events, hidden)
	if err != nil {
		return nil, err
	}

	children, err := s.Cases.ChildTitles(ctx, loaded, events)
	if err != nil {
		return nil, err
	}
	units := loaded.Who.Units()
	doubts, err := s.Cases.DoubtsByEvent(ctx, loaded, hidden)
	if err != nil {
		return nil, err
	}

	hidesSupplier, err := s.Cases.HasHiddenSupplier(ctx, loaded)
	if err != nil {
		return nil, err
	}
	hidesHashes, err := s.Cases.HidesHashes(ctx, loaded, hidden)
	if err != nil {
		return nil, err
	}

	changes, err := s.changesByEvent(ctx, loaded, events, hidden)
	if err != nil {
		return nil, err
	}

	posts, err := s.Cases.LoadShownPosts(ctx, loaded)
	if err != nil {
		return nil, err
	}

	reading := loaded.Reading(ctx)
	lines, alsoFor := []cases.EventView{}, loaded.OtherUnitsByTask()
	for _, e := range events {
		if hidesSupplier {
			e = cases.EventWithoutSupplier(e)
		}
		if hidesHashes {
			e = loaded.EventWithoutWithheld(e)
		}

		if e, err = cases.RedactEvent(e, hidden); err != nil {
			return nil, err
		}
		line := cases.EventView{Event: e, Changes: changes[e.Seq]}
		reading.NoteEvent(line)
		line.Text, line.Icon = units.Sentence(posts.ApplyToEvent(e))
		if line.Text, err = s.Cases.SpecifyUnmannedCause(ctx, loaded, e, line.Text); err != nil {
			return nil, err
		}

		if others := alsoFor[cases.AnsweredTask(e)]; len(others) > 0 {
			line.Text += "该办理人同时代表" + strings.Join(others, "、") + "办理。"
		}
		line.Text += procedure.DescribeDoubts(doubts[e.Seq])
		line.About = cmp.Or(describeEventTask(loaded, e), children[cases.ChildNumber(e)])
		if e.Actor.User != "" && e.Actor.Role != "" {
			line.Post = cmp.Or(posts[e.Seq], e.Actor.Post, e.Actor.Role.Title())
		}

		line.Attachments = cases.PickAttachments(files, e.Files...)
		lines = append(lines, line)
	}

	return lines, nil
}

// taskEventTypes are the events that name a task by its id alone.
var taskEventTypes = []procedure.EventType{
	procedure.TaskReminded, procedure.TaskUrged, procedure.TaskRead, procedure.TaskBlocked, procedure.TaskUnblocked,
	procedure.TaskRedated, procedure.TaskReopened, procedure.TaskClosed,
}

// describeEventTask returns the holder and title of the task that an event names only by id
// (听雨社区「执行进展」), or "".
func describeEventTask(loaded cases.Loaded, e procedure.Event) string {
	var p procedure.Tasked
	if !slices.Contains(taskEventTypes, e.Type) || json.Unmarshal(e.Data, &p) != nil {
		return ""
	}
	i := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool { return t.ID == p.Task })
	if i < 0 {
		return "" // a copy
	}
	return loaded.Tasks[i].Holder.Title() + "「" + loaded.Tasks[i].Title + "」"
}

// Verify recomputes a case's hash chain from its first event, and returns where it is broken. The last hash is omitted
// if the user may not read all that it covers.
func (s Service) Verify(ctx context.Context, number string) (*cases.Verification, error) {
	loaded, err := s.Cases.LoadForReading(ctx, number)
	if err != nil {
		return nil, err
	}

	hidden, err := loaded.HiddenFields()
	if err != nil {
		return nil, err
	}
	found, err := s.Reader.VerifyCase(ctx, number)
	if err != nil {
		return nil, err
	}

	hidesHashes, err := s.Cases.HidesHashes(ctx, loaded, hidden)
	if err != nil {
		return nil, err
	}
	if hidesHashes {
		found.Head = ""
	}

	return new(cases.VerificationOf(found)), nil
}

// changesByEvent returns the changed values of each event that proposes or makes a correction, by event number. It
// omits the hidden fields.
func (s Service) changesByEvent(
	ctx context.Context, loaded cases.Loaded, events []procedure.Event, hidden []string,
) (map[int64][]procedure.ChangedValue, error) {
	corrections := slices.DeleteFunc(slices.Clone(events), func(e procedure.Event) bool {
		return e.Type != procedure.CaseCorrected && e.Type != procedure.CorrectionProposed
	})
	if len(corrections) == 0 {
		return nil, nil
	}
	filing, err := s.Reader.CaseFiling(ctx, loaded.Case.Number)
	changes := map[int64][]procedure.ChangedValue{}
	for _, e := range corrections {
		changes[e.Seq] = loaded.DescribeChanges(formBefore(filing, e.Seq), e.Fields, hidden)
	}
	return changes, err
}

// formBefore returns the version of a form that was in force just before the event seq.
func formBefore(filing record.Filing, seq int64) json.RawMessage {
	for _, v := range slices.Backward(filing.Versions) {
		if v.Seq < seq {
			return v.Form
		}
	}
	return filing.Form
}
