package flow

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// An approved case, such as a benefit that is being paid, must cope with later changes: somebody dies or moves, or a
// household's income changes. A stage marked Anytime is opened on demand to enter such a change. Its steps (lines) run
// in parallel with the main ones, until one ends the case or jumps to Back. A stage with Updates gives earlier fields
// their present values, so a case has one current amount. Before the execution phase, a change can only withdraw the
// application.

// ExecutingFlag is stored among the values of a Walk that has passed a phase, in a definition that takes changes. No
// field can have this name.
const ExecutingFlag = "@executing"

// changedAnswer is the code of an answer which says that the fields of its stage have changed.
const changedAnswer procedure.Answer = "changed"

// ExecutionMark returns the values that tell a walk that its case is being executed. Only a definition that
// takes changes has one.
func (d *Definition) ExecutionMark(state procedure.CaseState) Values {
	if state != procedure.Executing || !d.takesChanges() {
		return nil
	}
	return Values{{Name: ExecutingFlag, Is: Yes}}
}

func (d *Definition) takesChanges() bool {
	return d.HasLine(func(l *Line) bool {
		return l.IsAnytime() || (l.Ask != nil && len(l.Ask.Updates) > 0)
	})
}

// IsAnytime reports whether l is a stage that begins a change, which may be started at any time.
func (l Line) IsAnytime() bool { return l.Ask != nil && l.Ask.Anytime }

// isWithdrawal reports whether l ends the case as withdrawn, without a condition and without a letter. l may be nil.
func (l *Line) isWithdrawal() bool {
	return l != nil && l.End != nil && l.End.State == procedure.Withdrawn && l.End.Letter == nil && len(l.When) == 0
}

// withdraws reports whether the answer a of a stage in d.Order leads straight to a withdrawal.
func (d *Definition) withdraws(stage string, a Answer) bool {
	return d.Line(cmp.Or(a.Then, firstName(d.Order[LineIndex(d.Order, stage)+1:], ""))).isWithdrawal()
}

// StartsEarly reports whether l begins a change that can also be started before the execution, as when the applicant
// dies. Since format 7 that holds for one that updates nothing and has an answer which withdraws the application.
func (d *Definition) StartsEarly(l Line) bool {
	withdraws := func(a Answer) bool { return d.withdraws(l.Name, a) }
	return d.Format >= format7 &&
		l.IsAnytime() &&
		len(l.Ask.Updates) == 0 &&
		slices.ContainsFunc(l.Ask.Answers, withdraws)
}

// IsTooEarly reports whether the answer a of the stage l is not offered, because it needs the execution and
// that has not begun.
func (d *Definition) IsTooEarly(l Line, a Answer, values Values) bool {
	return d.StartsEarly(l) && values.Get(ExecutingFlag).Is == "" && !d.withdraws(l.Name, a)
}

// ReplacesHead reports whether a stage updates the table f together with the identity number that f lists. Another
// member of the household can then become its head. A nil stage does not.
func (s *Stage) ReplacesHead(f Field) bool {
	return s != nil && slices.Contains(s.Updates, f.Name) && slices.Contains(s.Updates, f.Lists)
}

// checkHead adds a finding unless a row of the table f has the identity number and the name of the person whom the case
// is about. This ensures that later documents are addressed to a member of the household.
func (r *FormReader) checkHead(f Field, table Value) {
	fields := withNameField(r.Definition.Form, f.Lists)
	isHead := func(row Values) bool {
		cells := slicex.Map(row, func(cell Value) string { return cell.Is })
		return !slices.ContainsFunc(fields, func(name string) bool {
			return !slices.Contains(cells, r.Values.Get(name).Is)
		})
	}
	if !slices.ContainsFunc(table.Rows, isHead) {
		r.addError(CodeUnlisted, f, "%s须与「%s」中的一名成员一致。原户主去世或迁出的，请填写新户主",
			phrase.Join(fields, r.Definition.DisplayName), f.Title)
	}
}

// IsInChange reports whether a line stands at or after the first stage that is Anytime. The stages of all
// changes stand there.
func (d *Definition) IsInChange(line string) bool {
	first := slices.IndexFunc(d.Order, Line.IsAnytime)
	return first >= 0 && LineIndex(d.Order, line) >= first
}

// IsInRepetition reports whether a line stands within a line `every`.
func (d *Definition) IsInRepetition(line string) bool {
	return slices.ContainsFunc(d.EnclosingLists(line), func(outer EnclosingList) bool {
		return outer.Line.Every != nil
	})
}

// BeginChange returns a walk through d.Order that starts at the named stage, which must be marked Anytime. known holds
// the answers of the case so far.
func (d *Definition) BeginChange(stage string, known Values) Walk {
	return Walk{At: LineIndex(d.Order, stage), Known: known}
}

// Starters returns the holder of a stage, and the further posts that may start it.
func (s *Stage) Starters() []Who { return append([]Who{s.Who}, s.Also...) }

// Rewrites reports whether an answer of the stage can change a field that was filled in earlier, by a revision or an
// update. A nil stage changes none.
func (s *Stage) Rewrites(field string) bool {
	return s != nil && (slices.Contains(s.Updates, field) || slices.Contains(s.RevisedFields(), field))
}

// IsUpdatedAt reports whether a stage updates a field, or one from which it is computed.
func (d *Definition) IsUpdatedAt(field string, s *Stage) bool {
	return s != nil && len(s.Updates) > 0 &&
		slices.ContainsFunc(d.WithSources([]string{field}), func(name string) bool {
			return slices.Contains(s.Updates, name)
		})
}

// IsUpdatable reports whether some stage updates a field.
func (d *Definition) IsUpdatable(field string) bool {
	return d.HasLine(func(l *Line) bool { return d.IsUpdatedAt(field, l.Ask) })
}

// isAskedLater reports whether the field f is filled in only after the given stage, so that the form of that stage
// cannot have it yet. The fields of an Anytime stage may have been filled in before any stage except the filing.
func (d *Definition) isAskedLater(f Field, stage string) bool {
	if asking := d.Stage(f.At); asking != nil && asking.Anytime && stage != "" {
		return false
	}
	return d.IsLater(f.At, stage)
}

// End returns the moment at which a wait for the day of a field is over, or the zero time if values have no such day.
func (w Wait) End(values Values) time.Time {
	day, err := calendar.ParseDate(values.Get(w.Until).Is)
	switch {
	case err != nil:
		return time.Time{}
	case w.Through:
		return day.End()
	}
	return day.Start()
}

// compileChange adds to a compiled stage the fields that it updates, and makes one that is Anytime an amendment. A
// refusal or a return updates nothing.
func (d *Definition) compileChange(l Line, out *procedure.Stage) {
	s := l.Ask
	out.FollowsUp = !s.Corrects && (d.IsInChange(l.Name) || d.IsInRepetition(l.Name))
	if len(s.Updates) > 0 {
		out.Writes = append(out.Writes, s.Updates...)
		out.EditsForm, out.Decides = true, true
		out.Adopts = s.Adopts
		out.Recomputes = slices.ContainsFunc(s.Updates, func(name string) bool {
			return slices.Contains(d.computedFields(), name)
		})
		for i, a := range s.Answers {
			out.Options[i].SkipsForm = out.Options[i].SkipsForm || a.Means == MeansRefusal || a.Means == MeansReturn
		}
		canKeep := slices.ContainsFunc(out.Options, func(o procedure.Option) bool { return o.SkipsForm })
		for i, o := range out.Options {
			out.Options[i].NeedsChange = o.Answer == changedAnswer && !o.SkipsForm && canKeep && d.IsInChange(l.Name)
		}
	}

	if s.Anytime {
		out.Optional = true
		out.Amends = &procedure.Amendment{
			Executing: true,
			Also:      slicex.Map(s.Also, d.Seat),
			Closed:    "仅可在批准后、办结前办理「" + s.Title + "」",
		}
		out.Options = append(out.Options, procedure.Option{
			Answer: procedure.Abandon,
			Label:  "取消办理",
			Said:   "未办理",
			Effect: procedure.Stop,
			After:  "办件按原内容继续办理",
		})
	}

	if d.StartsEarly(l) {
		out.Amends.BeforeExecution = d.listOpenNames()
	}
	if s.Anytime || len(s.Updates) > 0 {
		out.Binding, out.CanTakeBack = true, false
	}
}

// listOpenNames returns the names of all stages and waits at which a case can stand.
func (d *Definition) listOpenNames() []string {
	names := []string{procedure.WaitChild, procedure.WaitCall, procedure.WaitJoined}
	for _, l := range d.Lines() {
		names = append(names, l.Name, DisplayClock(l.Name, nil))
	}
	return names
}

func (d *Definition) describeUpdates(s *Stage) string {
	describe := func(name string) string {
		return d.FieldDisplayName(name) + phrase.If(s.Adopts[name] != "", "（采用"+d.FieldDisplayName(s.Adopts[name])+"）")
	}
	return phrase.If(len(s.Updates) > 0, "，更新"+phrase.Join(s.Updates, describe))
}

// FindUpdatedAmount returns a money field that a stage can change by what is typed there, in a definition that asks
// for consent, or nil.
func (d *Definition) FindUpdatedAmount(s *Stage) *Field {
	if len(s.Updates) == 0 || !d.HasLine(AsksConsent) {
		return nil
	}
	isTyped := func(name string) bool { return slices.Contains(s.Updates, name) && d.Field(name).Computed == nil }
	return slicex.Locate(d.Form, func(f Field) bool {
		return f.Type == procedure.FieldMoney && slices.ContainsFunc(d.WithSources([]string{f.Name}), isTyped)
	})
}
