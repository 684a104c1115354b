package corrections

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file works out the consequences of correcting a slip, a value that was entered by mistake. It replays the case
// from the slip onwards twice, with the wrong value and with the right one. Each time it validates every submitted
// form (an entry) and writes every public notice. The differences are the impact of the correction.

// impact is what follows from a correction.
type impact struct {
	procedure.Correction
	by             procedure.Actor
	wanted         json.RawMessage // the form with the values that the user has corrected
	form           json.RawMessage // the same with all that is derived from them
	amended        procedure.Amended
	noticeTexts    map[string]procedure.NoticeRecord
	opinions       map[int64]string // the right ones, by the event of their answer
	opinionChanges []procedure.ChangedValue
	steps          []string // see CorrectionPreview
	evidence       string   // see procedure.Consequence
	persons        []claims.PersonSeen
	displays       []string            // the titles of the notices that are displayed again
	warnings       []procedure.Finding // that the wrong values did not raise
	endedDoubts    []procedure.Finding // that only the wrong values raised
}

// casePast is the record of the case that is corrected.
type casePast struct {
	cases.CasePast

	// Of a pending correction that is assessed again:
	proposal         int64                 // the event that proposed it
	formerConfirmers []procedure.Confirmer // whom an earlier release has asked; nil: this one has chosen them
	sparesNobody     bool                  // an earlier release has stored it without procedure.Correction.AtOnce
}

// readPast reads the record of a case up to the event at which it was loaded.
func (s *Service) readPast(ctx context.Context, loaded cases.Loaded) (casePast, error) {
	past, err := s.core.LoadPast(ctx, loaded)
	return casePast{CasePast: past}, err
}

// assessment is the state of one run through the record.
type assessment struct {
	*Service
	casePast
	impact
	slips []slip
	patch jsontree.Patch
	// was and is are the case with the slip and without, up to the event that is being assessed.
	was, is variant
	current cases.Entry // the last entry up to that event
	// failures are the later entries that the corrected values make invalid.
	failures []failure
	// section has the stages to which a running case can go back; nil: it cannot go back.
	section []string
	risk    string           // see procedure.Sequel
	board   hook.NoticeBoard // the notices as they stand before the correction
}

// variant is the record of a case up to one event, and its form there.
type variant struct {
	events   []procedure.Event
	form     json.RawMessage
	previous procedure.Past // the case just before the entry that brought the form
}

type failure struct {
	entry   cases.Entry
	finding procedure.Finding
}

// assess returns what follows when by corrects the slips, so that the form becomes wanted. It refuses a correction that
// is invalid or comes too late. It stores nothing.
func (s *Service) assess(
	ctx context.Context, past casePast, slips []slip, wanted json.RawMessage, by procedure.Actor,
) (impact, error) {
	currentAssessment := assessment{Service: s, casePast: past, slips: slips}
	rules := past.Intake.Corrections
	currentAssessment.by = by
	currentAssessment.wanted = wanted
	currentAssessment.Base = past.Case.Seq
	currentAssessment.ByEffects = true
	currentAssessment.AtOnce = !past.sparesNobody
	currentAssessment.Progress.Corrected = rules.SpreadNames(past.Form, wanted)

	currentAssessment.patch = jsontree.NewPatch(past.Form, currentAssessment.Progress.Corrected)
	currentAssessment.noticeTexts = map[string]procedure.NoticeRecord{}
	currentAssessment.Since = slices.MinFunc(slips, func(a, b slip) int {
		return cmp.Compare(a.entry.Seq, b.entry.Seq)
	}).entry.Seq
	for _, slip := range slips {
		currentAssessment.Titles = record.AppendOnce(currentAssessment.Titles, past.slipTitle(slip))
	}

	currentAssessment.noteOpinions()
	if no := rules.FindFinal(
		slices.Concat(currentAssessment.patch.Members(), currentAssessment.replacedFiles()),
		nil,
		currentAssessment.Progress,
	); no != nil {
		return impact{}, no
	}

	if rules.Refuse != nil {
		if err := rules.Refuse(ctx, past.Case.Number, currentAssessment.Progress); err != nil {
			return impact{}, err
		}
	}

	board, err := hook.NewNoticeBoard(past.Intake, past.Progress.Events, func() ([]procedure.Event, error) {
		return past.Progress.Events, nil
	})
	if err != nil {
		return impact{}, err
	}
	currentAssessment.board = *board

	if err := currentAssessment.walkRecord(ctx); err != nil {
		return impact{}, err
	}
	currentAssessment.impact.form, currentAssessment.Progress.Corrected =
		currentAssessment.is.form, currentAssessment.is.form
	currentAssessment.Fields = jsontree.NewPatch(past.Form, currentAssessment.is.form).Members()

	i := slices.IndexFunc(slips, func(s slip) bool {
		return !s.isOpinion() && !slices.Contains(currentAssessment.Fields, s.field)
	})
	if i >= 0 {
		return impact{}, past.errNotEntered(slips[i].field)
	}

	facts, err := currentAssessment.compareFacts(ctx)
	if err != nil {
		return impact{}, err
	}
	if no := rules.FindFinal(currentAssessment.Fields, facts, currentAssessment.Progress); no != nil {
		return impact{}, no
	}

	consequences, err := currentAssessment.findConsequences(ctx, facts)
	if err != nil {
		return impact{}, err
	}

	currentAssessment.section = rules.OpenSection(currentAssessment.Proc, currentAssessment.Progress.History)
	if rules.Trace != nil {
		if consequences, err = currentAssessment.traceDefinition(ctx); err != nil {
			return impact{}, err
		}
	}

	if err := currentAssessment.planRework(consequences); err != nil {
		return impact{}, err
	}
	currentAssessment.describeSteps(consequences)
	currentAssessment.noteOmittedStages()

	for _, c := range consequences {
		currentAssessment.evidence = cmp.Or(currentAssessment.evidence, c.Evidence)
		if c.Warning != "" {
			currentAssessment.warnings = append(currentAssessment.warnings, procedure.Finding{
				Level:   procedure.Warn,
				Code:    procedure.CodeNotUndone,
				Message: c.Warning,
			})
		}
	}

	currentAssessment.retractNotices()
	if currentAssessment.Erratum, err = currentAssessment.writeErratum(); err != nil {
		return impact{}, err
	}
	currentAssessment.Correction.Entries = append(
		currentAssessment.affectedEntries(),
		currentAssessment.Correction.Entries...)
	currentAssessment.Monetary = slices.ContainsFunc(
		slices.Concat(currentAssessment.Proc.Amounts, currentAssessment.Proc.Payees), currentAssessment.changes,
	)
	err = currentAssessment.chooseConfirmers(ctx, consequences)
	return currentAssessment.impact, err
}

// changes reports whether the correction changes a field.
func (i impact) changes(field string) bool { return slices.Contains(i.Fields, field) }

// findConsequences returns the procedure's consequences that apply to the corrected fields, and to the
// facts that change.
func (a *assessment) findConsequences(ctx context.Context, facts []string) (all []procedure.Consequence, err error) {
	rules := a.Intake.Corrections
	if rules.FindConsequences != nil {
		all, err = rules.FindConsequences(ctx, a.Case.Number)
	}
	doesNotApply := func(c procedure.Consequence) bool { return !c.Matches(a.Fields, facts, a.Progress) }
	return slices.DeleteFunc(slices.Concat(rules.Consequences, all), doesNotApply), err
}

// walkRecord replays the case's events in both variants, with the wrong and with the corrected values. It assesses the
// entries and notices from the first slip on. Afterwards both variants are at the last event.
func (a *assessment) walkRecord(ctx context.Context) error {
	redated := slices.Clone(a.Events)
	for _, opinion := range a.Opinions {
		opinion.Redate(redated)
	}

	entries := a.casePast.Entries
	for i, e := range a.Events {
		var err error
		corrected := redated[i]
		corrected.Note = cmp.Or(a.opinions[e.Seq], e.Note)
		for _, opinion := range a.Opinions {
			corrected.Files = slices.DeleteFunc(slices.Clone(corrected.Files), func(id string) bool {
				return slices.Contains(opinion.WrongFiles, id)
			})
		}

		switch {
		case e.Type == procedure.CaseCorrected, e.Type == procedure.OpinionCorrected: // the earlier events are restated
			continue
		case len(entries) > 0 && entries[0].Seq == e.Seq:
			err = a.assessEntry(ctx, entries[0])
			entries = entries[1:]
			e.Fields, corrected.Fields = a.was.form, a.is.form
		case e.AsStandard() != nil:
			corrected.Fields = jsontree.NewPatch(a.was.form, a.is.form).Merge(e.Fields)
		case e.Type == procedure.BallotCounted:
			corrected.Fields = procedure.RespellCandidates(a.patch, e.Fields)
		case e.Type == procedure.NoticePosted && e.Seq > a.Since:
			corrected, err = a.assessNotice(ctx, e, a.Events[i+1:])
		}

		if err != nil {
			return err
		}
		a.was.events, a.is.events = append(a.was.events, e), append(a.is.events, corrected)
	}
	return nil
}

// assessEntry advances both variants to the entry e, and checks e with the corrected values. It refuses the correction
// if e contains a slip and has become invalid. Values that pass either on the day of the entry or today are accepted,
// unless a date was moved to after the entry was made (see findDaysAfterEntry).
func (a *assessment) assessEntry(ctx context.Context, e cases.Entry) error {
	form := e.Fields
	if e.Seq >= a.Since {
		form = jsontree.NewPatch(a.was.form, a.is.form).Merge(a.patch.Merge(form))
	}
	a.current = e
	a.was.advance(a.Case.Number, e.Fields)
	a.is.advance(a.Case.Number, form)
	if jsontree.IsSameJSON(e.Fields, form) {
		return a.reviseDoubtsOfDays(ctx, e)
	}

	was, is, err := a.checkBoth(ctx, e.At)
	if err != nil {
		return err
	}

	found := is.newFindings(was)
	a.endedDoubts = record.AppendOnce(a.endedDoubts, cases.FilterDoubts(was.newFindings(is))...)
	if slices.ContainsFunc(found, cases.IsBlocking) {
		wasToday, isToday, err := a.checkBoth(ctx, a.Now)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(isToday.check.Findings, cases.IsBlocking) {
			was = wasToday
			is = isToday
			found = append(a.findDaysAfterEntry(e), cases.FilterDoubts(is.newFindings(was))...)
		}
	}

	a.is.form = a.withDerivedChanges(was, is)
	a.persons = record.AppendOnce(a.persons, is.check.Persons...)
	return a.noteFindings(found)
}

// findDaysAfterEntry returns a blocking finding for each date that the correction moves later, to a day after e was
// entered and no later than today. An entry can only record what had already happened.
func (a *assessment) findDaysAfterEntry(e cases.Entry) (found procedure.Findings) {
	typed := calendar.DateOf(a.Stored[e.Seq-1].At)
	for _, edit := range jsontree.NewPatch(a.was.form, a.is.form).Edits() {
		was, is := edit.Days()
		if !was.IsZero() && is.After(calendar.Later(was, typed)) && !is.After(a.Progress.Today) {
			found.Block("correction.after_entry", edit.Field(),
				"「%s」已于%s登记，不得改为该日之后的日期：登记内容须为当时已发生的事实",
				a.fieldTitle(edit.Field()), procedure.WithoutWeekdays(typed.Long()))
		}
	}
	return found
}

// advance moves the variant to the next entry, whose form is form, and keeps the state before it in v.previous.
func (v *variant) advance(number string, form json.RawMessage) {
	v.previous = procedure.Past{Case: number, Events: slices.Clip(v.events), Form: v.form}
	v.form = form
}

// noteFindings keeps the new findings about the current entry as warnings or failures, or refuses the correction.
func (a *assessment) noteFindings(found []procedure.Finding) error {
	found = maskFindings(a.MaskNames(found, a.casePast.Form), a.Hidden)
	blocking := slices.IndexFunc(found, cases.IsBlocking)
	if blocking >= 0 &&
		slices.ContainsFunc(a.slips, func(s slip) bool { return !s.isOpinion() && s.entry.Seq == a.current.Seq }) {
		return cases.BlockedFilingError(hook.Check{Findings: found})
	}

	if blocking >= 0 {
		a.failures = append(a.failures, failure{a.current, found[blocking]})
	}
	for _, f := range found {
		if f.Level == procedure.Warn {
			a.warnings = record.AppendOnce(a.warnings, f)
		}
	}

	return nil
}

// checkedEntry is the result of checking an entry in one variant. Both forms are as the entry's stage sees them.
type checkedEntry struct {
	sent, derived json.RawMessage
	check         hook.Check
}

// newFindings returns the findings of c that the check of the other variant does not have.
func (c checkedEntry) newFindings(other checkedEntry) []procedure.Finding {
	return slices.DeleteFunc(slices.Clone(c.check.Findings), func(f procedure.Finding) bool {
		return slices.ContainsFunc(other.check.Findings, func(o procedure.Finding) bool {
			return o.Level == f.Level && o.Code == f.Code && o.Field == f.Field && o.Message == f.Message
		})
	})
}

func (a *assessment) checkBoth(ctx context.Context, now time.Time) (was, is checkedEntry, err error) {
	if was, err = a.checkEntry(ctx, a.was, now); err != nil {
		return was, is, err
	}
	is, err = a.checkEntry(ctx, a.is, now)
	return was, is, err
}

// checkEntry checks the current entry in a variant, as if it were sent at now. A refusal of the whole form
// becomes a finding.
func (a *assessment) checkEntry(ctx context.Context, v variant, now time.Time) (checkedEntry, error) {
	ctx = v.previous.Context(ctx)
	c := checkedEntry{sent: a.focus(v.form)}
	c.derived = c.sent
	var refused []procedure.Finding
	var err error
	if complete := a.core.ExtensionOf(a.Proc).Complete; complete != nil && a.current.Task.ID != "" {
		c.derived, refused, err = complete(ctx, a.Case, a.current.Task, c.sent)
	}
	if err == nil {
		c.check, err = a.Intake.Check(ctx, c.derived, a.filer(), now)
	}

	if no := procedure.AsError(err); no != nil {
		found := procedure.Finding{Level: procedure.Block, Code: no.Code, Message: no.Message}
		return checkedEntry{
			sent:    c.sent,
			derived: c.sent,
			check:   hook.Check{Findings: []procedure.Finding{found}},
		}, nil
	}

	if err != nil {
		return c, err
	}
	c.check.Findings = cases.WithUnitFindings(append(refused, c.check.Findings...), c.derived, a.filer().Actor,
		a.Who.Units(), false)
	if a.current.Task.ID == "" {
		c.check.Derived = cases.DerivedAtFiling(a.Proc, c.check.Derived)
	}

	c.derived, err = cases.WithDerivedFields(c.derived, c.check.Derived)
	return c, err
}

// focus returns a stored form as the stage of the current entry sees it.
func (a *assessment) focus(form json.RawMessage) json.RawMessage {
	focused, _ := a.Proc.Focus(a.current.Task.Stage, a.current.Task.Set, form, form)
	return focused
}

// filer returns in whose name the current entry is checked.
func (a *assessment) filer() procedure.Filer {
	if a.current.Task.ID == "" {
		return procedure.Filer{Actor: a.Progress.Pinned.Initiator, District: a.Case.District, Rules: a.Filed}
	}
	return a.FilerOfTask(a.current.Task, a.current.Actor)
}

// withDerivedChanges returns the corrected form of the current entry with what its stage derives from the corrected
// values. A field that has the same value in both variants keeps its stored value, even if today's data would give
// another.
func (a *assessment) withDerivedChanges(was, is checkedEntry) json.RawMessage {
	affected := slices.Concat(jsontree.NewPatch(was.derived, is.derived).Members(),
		jsontree.NewPatch(was.sent, is.sent).Members())
	fields := slices.DeleteFunc(jsontree.NewPatch(is.sent, is.derived).Members(), func(f string) bool {
		return !slices.Contains(affected, f)
	})
	return a.Proc.WithFocusedValues(a.current.Task.Stage, a.current.Task.Set, a.is.form, is.derived, fields)
}

// file returns the filing and the title that the current entry yields in a variant.
func (a *assessment) file(ctx context.Context, v variant) (procedure.Filing, string, error) {
	return a.Intake.File(v.previous.Context(ctx), a.focus(v.form), a.filer(), a.current.At)
}

// compareFacts sets the title and the facts of the corrected case, and returns the names of the facts that change.
func (a *assessment) compareFacts(ctx context.Context) ([]string, error) {
	was, wasTitle, err := a.file(ctx, a.was)
	if err != nil {
		return nil, err
	}

	is, title, err := a.file(ctx, a.is)
	if err != nil {
		return nil, err
	}
	if title == wasTitle {
		title = a.Case.Title
	}

	a.FactsBefore = was.Facts
	a.amended = procedure.Amended{Title: title, Facts: is.Facts, Urgency: is.Urgency}
	if is.KeptFrom != was.KeptFrom {
		a.amended.KeptFrom = is.KeptFrom
	}

	a.Receipt, err = a.draftNewReceipt(was.Facts, is.Facts)
	return jsontree.NewPatch(was.Facts, is.Facts).Members(), err
}

// traceDefinition assesses the correction for a procedure that is defined as data. It has the intake compare the two
// variants, adds the resulting letters, copies and notices to the assessment, and returns the consequences.
func (a *assessment) traceDefinition(ctx context.Context) ([]procedure.Consequence, error) {
	filer := procedure.Filer{
		Actor:    a.Progress.Pinned.Initiator,
		District: a.Case.District,
		Case:     a.Case.Number,
		Filed:    a.Case.StartedAt,
	}

	both := procedure.Comparison{Progress: a.Progress, Filer: filer, Since: a.Since, Was: a.was.events, Is: a.is.events}
	s, err := a.Intake.Corrections.Trace(ctx, both)
	if err != nil {
		return nil, err
	}

	a.Letters = s.Letters
	a.Copies = s.Copies
	a.Lanes = s.Lanes
	a.Correction.Entries = s.Withdrawn

	a.risk = s.Risk
	if s.Risk != "" {
		a.warnings = append(a.warnings, procedure.Finding{
			Level:   procedure.Warn,
			Code:    "correction.lapses",
			Message: s.Risk,
		})
	}

	a.Intake.Corrections.Retracted = func(procedure.Progress) []procedure.PostedNotice { return s.Retracted }
	if a.Case.State.Open() {
		a.section = s.Section
	}

	for _, n := range s.Notices {
		if a.isRetracted(n.Notice) {
			continue
		}
		a.noticeTexts[n.Notice.Notice] = procedure.NoticeRecord{Body: wording.ListDifferences(n.Was, n.Is)}
		a.Correction.Notices = append(a.Correction.Notices, wording.CorrectionNotice(n.Notice))
	}

	for _, slip := range a.slips {
		if unit := slip.entry.Task.Set.Unit; unit != "" && !slip.isOpinion() {
			a.Units = record.AppendOnce(a.Units, unit)
		}
	}

	return []procedure.Consequence{{Rework: s.Rework}}, nil
}

// planRework decides whether the case goes back, and what is done again. It refuses if a running case
// cannot go back that far.
func (a *assessment) planRework(consequences []procedure.Consequence) error {
	var rework procedure.Rework
	needed := len(a.failures) > 0
	for _, f := range a.failures {
		rework.Stages = record.AppendOnce(rework.Stages, f.entry.Task.Stage)
	}

	for _, c := range consequences {
		if c.Rework != nil {
			needed = true
			rework.Stages = record.AppendOnce(rework.Stages, c.Rework.Stages...)
			rework.Notices = record.AppendOnce(rework.Notices, c.Rework.Notices...)
			rework.Lines = record.AppendOnce(rework.Lines, c.Rework.Lines...)
			rework.Loops = record.AppendOnce(rework.Loops, c.Rework.Loops...)
		}
	}

	if !needed || !a.Case.State.Open() {
		a.AffectsResult = needed
		return nil
	}
	rules := a.Intake.Corrections

	isOutside := func(stage string) bool { return a.Progress.HasEntered(stage) && !slices.Contains(a.section, stage) }
	if i := slices.IndexFunc(a.failures, func(f failure) bool { return isOutside(f.entry.Task.Stage) }); i >= 0 {
		no := procedure.CannotGoBack(rules.Instead)
		no.Message = "更正后，「" + a.failures[i].entry.Title() + "」登记的内容将不再成立：" +
			procedure.FullStop(a.failures[i].finding.Message) + "如该内容也有误，请一并更正。" + no.Message
		return no
	}

	if a.section == nil || slices.ContainsFunc(rework.Stages, isOutside) {
		return procedure.CannotGoBack(rules.Instead)
	}

	a.Rework = &rework
	for _, n := range a.Progress.Notices {
		if n.Least != nil && slices.Contains(rework.Notices, n.What) {
			a.displays = append(a.displays, n.Title)
		}
	}

	return nil
}

// describeSteps names the steps that going back adds or drops.
func (a *assessment) describeSteps(consequences []procedure.Consequence) {
	if a.Rework == nil {
		return
	}

	for _, c := range consequences {
		if c.Steps != "" {
			a.steps = record.AppendOnce(a.steps, c.Steps)
		}
	}

	for _, line := range a.Rework.Lines {
		stage, isStage := a.Proc.Stage(line)
		switch {
		case !isStage:
		case a.Progress.HasEntered(line):
			a.steps = record.AppendOnce(a.steps, "不再办理「"+stage.Title+"」")
		default:
			a.steps = record.AppendOnce(a.steps, "补办「"+stage.Title+"」")
		}
	}

	if len(a.displays) > 0 {
		a.steps = append(a.steps, "重新公示")
	}
}

// affectedEntries returns the register entries since the first slip that are still in force and use a corrected field.
// Each is returned as the entry that would replace it.
func (a *assessment) affectedEntries() (rows []procedure.Registered) {
	for _, row := range procedure.EntriesInForce(a.Events[a.Since:]) {
		if slices.ContainsFunc(a.Correction.Entries, func(withdrawn procedure.Registered) bool {
			return withdrawn.Replaces == row.Replaces
		}) {
			continue
		}
		fields := slices.Concat(slicex.Map(row.Columns, func(c procedure.Column) string { return c.Field }),
			slicex.Map(row.Sources, func(s procedure.Source) string { return s.Table }), []string{row.KeyField})
		if slices.ContainsFunc(fields, a.changes) {
			rows = append(rows, row)
		}
	}
	return rows
}
