package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// This file compares the versions of a case's form, to show readers who has changed which values and why.

// FormChange is an answer or a correction that has replaced values of a case's form.
type FormChange struct {
	Version int                      `json:"version" doc:"of the form, from 2"`
	At      time.Time                `json:"at"`
	By      string                   `json:"by"`
	How     string                   `json:"how" doc:"更正, or the title of the step"`
	Why     string                   `json:"why,omitempty"`
	Values  []procedure.ChangedValue `json:"values" doc:"was is empty for items that were added to a list"`
	Seen    bool                     `json:"seen,omitempty" doc:"the task's post has made it, or has answered since"`

	seq int64
}

// markSeen returns a copy of changes in which those up to the event seen are marked.
func markSeen(changes []FormChange, seen int64) []FormChange {
	return slicex.Map(changes, func(c FormChange) FormChange {
		c.Seen = c.seq <= seen
		return c
	})
}

// listFormChanges returns the changes between the versions of a form, newest first. What a step has only filled in is
// no change. filing must be without the fields that the user may not read.
func (s *Service) listFormChanges(ctx context.Context, loaded Loaded, filing FilingView) (all []FormChange, err error) {
	layout := readFormLayout(filing)
	for i := len(filing.Versions) - 1; i > 0; i-- {
		v := filing.Versions[i]
		was, now := layout.withDefaults(filing.Versions[i-1].Form), layout.withDefaults(v.Form)
		var values []procedure.ChangedValue
		for _, field := range loaded.listReplacedFields(v, was, now) {
			values = append(values, loaded.describeReplacement(layout, field, was[field], now[field])...)
		}
		if len(values) == 0 {
			continue
		}
		change := FormChange{Version: v.Version, At: v.At, By: v.By, Values: values, seq: v.Seq}
		if change.How, change.Why, err = s.loadReason(ctx, loaded, v); err != nil {
			return nil, err
		}
		all = append(all, change)
	}
	return all, nil
}

// listReplacedFields returns the fields that the version v has changed. A correction and an amendment change whatever
// differs. So do a decision and a resubmitted application, except for an empty field that their stage asks for. Another
// answer changes neither an empty field, nor one that its stage asks for the first time or anew.
func (loaded Loaded) listReplacedFields(v record.FormVersion, was, now map[string]json.RawMessage) []string {
	stage, _ := loaded.proc.Stage(v.Stage)
	amends := v.Correction || stage.Optional || stage.Decides || rewritesApplication(stage)
	isRepeated := slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
		return t.Stage == v.Stage && t.Round > 1 && !t.OpenedAt.After(v.At)
	}) || slices.ContainsFunc(loaded.stages, func(s record.Stage) bool { // the tasks of that round may be superseded
		return s.Stage == v.Stage && s.Round > 1 && !s.Entered.After(v.At)
	})

	// A repeated stage of a definition starts from its former values, and so replaces them. A built-in stage with Anew
	// records another meeting or bid opening instead.
	replacesOwn := isRepeated && (!stage.Anew || loaded.proc.Definition != "")
	inEither := maps.Clone(was)
	maps.Copy(inEither, now)

	return slices.DeleteFunc(slices.Sorted(maps.Keys(inEither)), func(field string) bool {
		switch {
		case loaded.proc.SaysTheSame(field, was[field], now[field]):
			return true
		case loaded.proc.Definition == "" && slices.Contains(loaded.proc.Computed, field):
			return true
		case strings.HasPrefix(field, procedure.TablePrefix): // each answer adds the row of its unit or period
			return !v.Correction
		case now[field] == nil && !v.Correction && loaded.isOfAnotherStagesRound(field, stage):
			return true
		case amends:
			isFilledIn := was[field] == nil && slices.Contains(stage.Asks, field)
			return isFilledIn && !v.Correction && !stage.Optional
		}
		return was[field] == nil || (slices.Contains(stage.Asks, field) && !replacesOwn)
	})
}

// isOfAnotherStagesRound reports whether a field belongs to another stage than s that fills it in anew in each round,
// such as the bidders at a bid opening. An answer to s that clears such a field begins a new round, and does not count
// as a change of the former one.
func (loaded Loaded) isOfAnotherStagesRound(field string, s procedure.Stage) bool {
	if slices.Contains(s.Asks, field) || slices.Contains(s.Writes, field) {
		return false
	}
	return slices.ContainsFunc(loaded.proc.Stages, func(o procedure.Stage) bool {
		return o.Anew && slices.Contains(o.Asks, field)
	})
}

// describeReplacement returns how a field's value has changed, in words. Of a set, and of a list that has grown or
// shrunk, it names only the items that differ.
func (loaded Loaded) describeReplacement(
	layout formLayout, field string, was, now json.RawMessage,
) []procedure.ChangedValue {
	title := cmp.Or(layout.Properties[field].Title, field)
	var old, current []json.RawMessage
	areLists := json.Unmarshal(was, &old) == nil && json.Unmarshal(now, &current) == nil

	if layout.Widgets[field] == string(procedure.FieldFile) {
		return []procedure.ChangedValue{
			{Field: field, Title: title, Was: countFiles(was), Now: countFiles(now) + "（已更换文件）"},
		}
	}

	matchesByPosition := len(old) == len(current) && !layout.Properties[field].UniqueItems
	if !areLists || matchesByPosition || len(old) == 0 || len(current) == 0 {
		return loaded.describeChanges(formOf(field, was), formOf(field, now), nil)
	}
	removed, added := itemsNotIn(old, current), itemsNotIn(current, old)

	change := procedure.ChangedValue{
		Field: field,
		Title: title,
		Was:   loaded.nameItems(field, removed),
		Now:   loaded.nameItems(field, added),
	}

	switch {
	case len(removed) == 0:
		change.Now = "增加 " + change.Now
	case len(added) == 0:
		change.Now = "删除"
	}

	if kept := len(old) - len(removed); kept > 0 {
		change.Now += fmt.Sprintf("（其余 %d 项不变）", kept)
	}
	return []procedure.ChangedValue{change}
}

// nameItems returns some items of a list field in words, rows by their names if they have any; "" if there are none.
func (loaded Loaded) nameItems(field string, items []json.RawMessage) string {
	named := slicex.Map(items, func(item json.RawMessage) json.RawMessage {
		if name := decodeFields(item)["name"]; name != nil {
			return name
		}
		return item
	})
	list, _ := json.Marshal(named) // the items are valid JSON
	texts := slicex.Map(loaded.describeChanges(json.RawMessage("{}"), formOf(field, list), nil),
		func(c procedure.ChangedValue) string { return c.Now })
	return strings.Join(texts, "、")
}

func itemsNotIn(items, others []json.RawMessage) []json.RawMessage {
	return slices.DeleteFunc(slices.Clone(items), func(item json.RawMessage) bool {
		return slices.ContainsFunc(others, func(other json.RawMessage) bool {
			return procedure.IsSameJSON(item, other)
		})
	})
}

func countFiles(value json.RawMessage) string {
	var ids []string
	_ = json.Unmarshal(value, &ids) // an absent value has none
	return fmt.Sprintf("%d 份", len(ids))
}

// formOf returns a form that has only one field.
func formOf(field string, value json.RawMessage) json.RawMessage {
	form, _ := json.Marshal(map[string]json.RawMessage{field: value}) // the value is valid JSON, or absent
	return form
}

// loadReason returns the step that has brought a version of the form, and the opinion or the reason that came with it.
func (s *Service) loadReason(ctx context.Context, loaded Loaded, v record.FormVersion) (how, why string, err error) {
	events, err := s.Reader.Events(ctx, loaded.Case.Number, v.Seq-1, 1)
	if err != nil || len(events) == 0 {
		return "", "", err
	}
	if events[0].AsStandard() != nil {
		return "执行新标准", events[0].Note, nil
	}

	made, isCorrection := events[0].AsCorrected()
	if !isCorrection {
		if loaded.Tasks, err = s.addNamedTasks(ctx, loaded, events); err != nil {
			return "", "", err
		}
		t := loaded.findTask(answeredTask(events[0]))
		return t.Title, t.Opinion, nil
	}

	if made.Proposal != 0 {
		if events, err = s.Reader.Events(ctx, loaded.Case.Number, made.Proposal-1, 1); err != nil || len(events) == 0 {
			return "", "", err
		}
	}

	return "更正", events[0].Note, nil
}

// formLayout is what comparing two forms needs of their schema and their layout hints.
type formLayout struct {
	Properties map[string]struct {
		Title       string
		Default     json.RawMessage
		UniqueItems bool
	}
	Widgets map[string]string
}

func readFormLayout(filing FilingView) (layout formLayout) {
	_ = json.Unmarshal(filing.Schema, &layout) // a procedure that has left the catalogue has neither
	_ = json.Unmarshal(filing.UI, &layout)
	return layout
}

// withDefaults decodes a form and fills in the defaults, because a form without a field says the same as one
// that has its default.
func (l formLayout) withDefaults(form json.RawMessage) map[string]json.RawMessage {
	fields := map[string]json.RawMessage{}
	for name, field := range l.Properties {
		if field.Default != nil {
			fields[name] = field.Default
		}
	}
	maps.Copy(fields, decodeFields(form))
	return fields
}
