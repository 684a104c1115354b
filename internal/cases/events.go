package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Events returns up to limit events of a case after afterSeq, each with its sentence and without what the
// user may not read.
func (s *Service) Events(ctx context.Context, number string, afterSeq int64, limit int) ([]EventView, error) {
	loaded, err := s.LoadCurrent(ctx, number)
	if err != nil {
		return nil, err
	}

	events, err := s.Reader.Events(ctx, number, afterSeq, limit)
	if err != nil {
		return nil, err
	}
	if loaded.Tasks, err = s.addNamedTasks(ctx, loaded, events); err != nil {
		return nil, err
	}

	hidden, err := loaded.HiddenFields()
	if err != nil {
		return nil, err
	}
	files, err := s.FilterEventAttachments(ctx, loaded, events, hidden)
	if err != nil {
		return nil, err
	}

	children, err := s.childTitles(ctx, loaded, events)
	if err != nil {
		return nil, err
	}
	units := loaded.Who.Units()
	doubts, err := s.doubtsByEvent(ctx, loaded, hidden)
	if err != nil {
		return nil, err
	}

	hidesSupplier, err := s.hasHiddenSupplier(ctx, loaded)
	if err != nil {
		return nil, err
	}
	hidesHashes, err := s.hidesHashes(ctx, loaded, hidden)
	if err != nil {
		return nil, err
	}

	changes, err := s.changesByEvent(ctx, loaded, events, hidden)
	if err != nil {
		return nil, err
	}

	posts, err := s.loadShownPosts(ctx, loaded)
	if err != nil {
		return nil, err
	}

	reading := loaded.Reading(ctx)
	lines, alsoFor := []EventView{}, loaded.otherUnitsByTask()
	for _, e := range events {
		if hidesSupplier {
			e = eventWithoutSupplier(e)
		}
		if hidesHashes {
			e = loaded.eventWithoutWithheld(e)
		}

		if e, err = redactEvent(e, hidden); err != nil {
			return nil, err
		}
		line := EventView{Event: e, Changes: changes[e.Seq]}
		reading.noteEvent(line)
		line.Text, line.Icon = units.Sentence(posts.applyToEvent(e))
		if line.Text, err = s.specifyUnmannedCause(ctx, loaded, e, line.Text); err != nil {
			return nil, err
		}

		if others := alsoFor[answeredTask(e)]; len(others) > 0 {
			line.Text += "该办理人同时代表" + strings.Join(others, "、") + "办理。"
		}
		line.Text += procedure.DescribeDoubts(doubts[e.Seq])
		line.About = cmp.Or(loaded.describeEventTask(e), children[childNumber(e)])
		if e.Actor.User != "" && e.Actor.Role != "" {
			line.Post = cmp.Or(posts[e.Seq], e.Actor.Post, e.Actor.Role.Title())
		}

		line.Attachments = PickAttachments(files, e.Files...)
		lines = append(lines, line)
	}

	return lines, nil
}

// addNamedTasks returns the current tasks of a case together with the superseded ones that some of its events name.
func (s *Service) addNamedTasks(ctx context.Context, loaded Loaded, events []procedure.Event) ([]record.Task, error) {
	for _, e := range events {
		var p procedure.Tasked
		if json.Unmarshal(e.Data, &p) != nil || p.Task == "" || loaded.FindTask(p.Task).ID != "" {
			continue
		}
		t, err := s.Reader.Task(ctx, loaded.Who.Scope, p.Task)
		if err == nil {
			loaded.Tasks = append(loaded.Tasks, loaded.redactTask(t))
		} else if !procedure.IsNotFound(err) { // the id may be that of a copy
			return nil, err
		}
	}
	return loaded.Tasks, nil
}

// taskEventTypes are the events that name a task by its id alone.
var taskEventTypes = []procedure.EventType{
	procedure.TaskReminded, procedure.TaskUrged, procedure.TaskRead, procedure.TaskBlocked, procedure.TaskUnblocked,
	procedure.TaskRedated, procedure.TaskReopened, procedure.TaskClosed,
}

// describeEventTask returns the holder and title of the task that an event names only by id
// (听雨社区「执行进展」), or "".
func (loaded Loaded) describeEventTask(e procedure.Event) string {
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
func (s *Service) Verify(ctx context.Context, number string) (*Verification, error) {
	loaded, err := s.LoadForReading(ctx, number)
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

	hidesHashes, err := s.hidesHashes(ctx, loaded, hidden)
	if err != nil {
		return nil, err
	}
	if hidesHashes {
		found.Head = ""
	}

	return new(VerificationOf(found)), nil
}
