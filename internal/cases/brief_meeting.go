package cases

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"gongzhi/internal/cases/formdiff"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// LoadMeetingBrief returns the brief of the task in which a body such as the joint meeting (联席会议) decides the case,
// also before that task has opened.
func (s *Service) LoadMeetingBrief(ctx context.Context, loaded Loaded, d *CaseDetail) (hook.Brief, error) {
	events, err := s.loadBriefEvents(ctx, loaded.Case)
	if err != nil {
		return hook.Brief{}, err
	}

	stage, _ := loaded.Proc.Stage(loaded.Secretariat.Stage)
	brief, err := s.LoadBrief(ctx, loaded, d.Filing, stage.Name, procedure.Set{}, events)
	warnings := listWarnings(d, record.Task{Options: stage.Options}, stage, s.Intakes[loaded.Case.Kind].WarnsOnly)
	brief.Findings = slices.Concat(brief.Findings, warnings)
	return brief, err
}

// ListDecidedChanges returns the values that the meeting's last answer has replaced in the form.
func (loaded Loaded) ListDecidedChanges(filing FilingView) []procedure.ChangedValue {
	answered := loaded.lastAnswered(loaded.Secretariat.Stage)
	for i, version := range filing.Versions {
		if i > 0 && version.Seq == answered.Seq {
			return loaded.DescribeDecidedChanges(filing, filing.Versions[i-1].Form, version.Form)
		}
	}
	return nil
}

// DescribeDecidedChanges returns the values in which a decided form differs from the one applied for, apart from the
// fields that only the meeting fills in.
func (loaded Loaded) DescribeDecidedChanges(
	filing FilingView, applied, decided json.RawMessage,
) (changes []procedure.ChangedValue) {
	stage, _ := loaded.Proc.Stage(loaded.Secretariat.Stage)
	layout := formdiff.ReadLayout(filing.Schema, filing.UI)
	before, after := DecodeFields(applied), DecodeFields(decided)

	inEither := map[string]json.RawMessage{}
	maps.Copy(inEither, before)
	maps.Copy(inEither, after)
	for _, field := range slices.Sorted(maps.Keys(inEither)) {
		if !slices.Contains(stage.Asks, field) && !loaded.Proc.SaysTheSame(field, before[field], after[field]) {
			changes = append(
				changes,
				loaded.formComparer().DescribeReplacement(layout, field, before[field], after[field])...)
		}
	}
	return changes
}
