package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A brief is the summary that the holder of a task reads before deciding: the result so far, warnings and the
// relevant fields. This file builds the briefs of open tasks.

// addBriefs adds the brief and the changes of the form to the open tasks of d for which isWanted is true. The fields
// that the user may not read must already have been removed from d.
func (s *Service) addBriefs(ctx context.Context, current Loaded, d *CaseDetail, isWanted func(TaskView) bool) error {
	isOpen := func(t TaskView) bool { return t.Unfinished() && t.Stage != procedure.ConfirmationStage && isWanted(t) }
	if !slices.ContainsFunc(d.Tasks, isOpen) {
		return nil
	}

	changes, err := s.ListFormChanges(ctx, current, d.Filing)
	if err != nil {
		return err
	}
	events, err := s.loadBriefEvents(ctx, current.Case)
	if err != nil {
		return err
	}

	type work struct {
		stage string
		set   procedure.Set // only a payment's brief depends on it
	}
	briefs := map[work]hook.Brief{}
	for i, t := range d.Tasks {
		if !isOpen(t) {
			continue
		}

		key := work{stage: t.Stage}
		stage, _ := current.Proc.Stage(t.Stage)
		if stage.CanPay() {
			key.set = t.Set
		}
		brief, loaded := briefs[key]
		if !loaded {
			if brief, err = s.LoadBrief(ctx, current, d.Filing, t.Stage, key.set, events); err != nil {
				return err
			}
			briefs[key] = brief
		}
		seen := current.LastAnswerOf(t.Holder)
		if !current.Proc.NamesShownFields() {
			brief.Fields = current.listUnseenFields(d.Filing, seen)
		}
		warnings := listWarnings(d, t.Task, stage, s.Intakes[current.Case.Kind].WarnsOnly)
		ofMoney := listMoneyWarnings(current.Proc, t.Task, d.Warnings, d.Filing.Warnings)
		warnings = record.AppendOnce(warnings, ofMoney...)
		aboutClerks, err := s.explainMoveFromClerk(ctx, current, t.Task)
		if err != nil {
			return err
		}
		brief.Findings = slices.Concat(aboutClerks, brief.Findings, warnings)
		d.Tasks[i].Brief, d.Tasks[i].Changes = &brief, markSeen(changes, seen)
	}

	return nil
}

// loadBriefEvents returns the events that Intake.Brief needs: see Intake.BriefEndsAt.
func (s *Service) loadBriefEvents(ctx context.Context, c record.Case) ([]procedure.Event, error) {
	intake := s.Intakes[c.Kind]
	if intake.Brief == nil {
		return nil, nil
	}
	if intake.BriefEndsAt == "" {
		return s.Reader.Events(ctx, c.Number, 0, 0)
	}

	rare, err := s.Reader.RareEvents(ctx, c.Number)
	if err != nil {
		return nil, err
	}

	end := slices.IndexFunc(rare, func(e procedure.Event) bool {
		var phase procedure.Phased
		return e.Type == procedure.CasePhased && json.Unmarshal(e.Data, &phase) == nil &&
			phase.State == intake.BriefEndsAt
	})
	if end < 0 {
		return s.Reader.Events(ctx, c.Number, 0, 0)
	}

	events, err := s.Reader.Events(ctx, c.Number, 0, int(rare[end].Seq))
	corrections := slicex.Filter(rare[end:], func(e procedure.Event) bool {
		return e.Type == procedure.CaseCorrected || e.Type == procedure.OpinionCorrected
	})
	return slices.Concat(events, corrections), err
}

// LoadBrief returns the brief of a stage, which the procedure's intake and its extension supply. An empty stage asks
// for the brief of the approval form.
func (s *Service) LoadBrief(
	ctx context.Context, loaded Loaded, filing FilingView, stage string, set procedure.Set, events []procedure.Event,
) (b hook.Brief, err error) {
	if loaded.conceal != nil {
		events = slicex.Map(events, loaded.conceal.applyToEvent)
	}

	intake := s.Intakes[loaded.Case.Kind]
	if intake.Brief != nil {
		if b, err = intake.Brief(ctx, loaded.briefing(filing, stage, events)); err != nil {
			return b, err
		}
	}

	payment, err := s.describePayment(ctx, loaded, stage, set, nil)
	if err != nil {
		return b, err
	}
	b.Findings = append(b.Findings, payment...)
	b.Fields = intake.ApprovalForm
	if stage != "" {
		declared, _ := loaded.Proc.Stage(stage)
		b.Fields = declared.Shows
	}

	outdated, err := s.warnOfNewStandard(ctx, loaded.Case, stage)
	if err != nil {
		return b, err
	}

	b.Findings = append(b.Findings, outdated...)
	if complete := s.ExtensionOf(loaded.Proc).Brief; complete != nil {
		err = complete(ctx, loaded.Case, stage, &b)
	}
	return b, err
}

// briefing returns what the intake needs to write the brief of a stage for the user.
func (loaded Loaded) briefing(filing FilingView, stage string, events []procedure.Event) hook.Briefing {
	return hook.Briefing{
		Number:   loaded.Case.Number,
		Stage:    stage,
		Form:     filing.Form,
		Events:   events,
		IsHidden: loaded.hidesComplaint,
	}
}

// LastAnswerOf returns the event with which a post last answered a task of the case, or 0.
func (loaded Loaded) LastAnswerOf(post procedure.Holder) (seq int64) {
	for _, t := range loaded.Tasks {
		if t.State == record.TaskDone && t.Holder.Unit == post.Unit && t.Holder.Role == post.Role &&
			t.Holder.User == post.User {
			seq = max(seq, t.Seq)
		}
	}
	return seq
}

// listUnseenFields returns the sorted names of the application's fields, and of the fields that have changed after the
// event numbered seen. It omits fields without a value.
func (loaded Loaded) listUnseenFields(filing FilingView, seen int64) []string {
	now := DecodeFields(filing.Form)
	was := now
	for i, v := range filing.Versions {
		if i == 0 || v.Seq <= seen {
			was = DecodeFields(v.Form)
		}
	}

	fields := loaded.Proc.Writable("")
	for field, value := range now {
		if !jsontree.IsSameJSON(was[field], value) {
			fields = record.AppendOnce(fields, field)
		}
	}

	fields = slices.DeleteFunc(fields, func(field string) bool { return now[field] == nil })
	slices.Sort(fields)
	return fields
}

// DecodeFields returns the fields of a stored form by name.
func DecodeFields(form json.RawMessage) (fields map[string]json.RawMessage) {
	_ = json.Unmarshal(form, &fields) // a stored form is an object
	return fields
}
