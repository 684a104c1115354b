package flow

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A correction (更正) fixes a value that was entered by mistake (a "slip"), possibly after the case has acted on it. A
// definition declares nothing about corrections. Instead the server evaluates its steps with the wrong form and with
// the corrected one, and compares the results. correction_trace.go compares the path, correction_papers.go the notices
// and letters, and correction_copies.go the copies sent for information.

// correctionRules returns the rules for correcting the cases of this version.
func (i FormIntake) correctionRules() procedure.CorrectionRules {
	rules := procedure.CorrectionRules{Trace: i.traceCorrection, StagesForAmount: i.stagesForAmount}
	rules.Finals = i.Definition.finalReports()
	for _, f := range i.Definition.formMembers() {
		isOther := func(column Field) bool {
			return column.Type != procedure.FieldPhone && column.Name != procedure.UnitColumn &&
				column.Name != procedure.PeriodColumn
		}
		if f.Type == procedure.FieldPhone ||
			(f.Type == procedure.FieldRows && !slices.ContainsFunc(f.Columns, isOther)) {
			rules.Clerical = append(rules.Clerical, f.Name)
			rules.Informative = append(rules.Informative, f.Name)
		}
		if f.Shared != "" {
			rules.Finals = append(rules.Finals, finalConsent(f.Shared))
		}
		if f.Lists != "" {
			rules.Names = append(rules.Names, i.listedPersonPaths(f)...)
		}
	}
	return rules
}

// finalConsent returns the rule that a correction may never tick the checkbox with which an applicant agrees to share a
// private field.
func finalConsent(checkbox string) procedure.Final {
	isTicked := func(p procedure.Progress) bool {
		return slices.Contains(jsontree.NewPatch(nil, p.Corrected).Members(), checkbox)
	}
	return procedure.Final{
		Trigger: procedure.Trigger{Fields: []string{checkbox}, Once: isTicked},
		Why:     "当事人当时未表示同意",
		Basis:   procedure.Basis{Text: "系统默认：同意只能由本人作出", Tag: rules.Default},
		Instead: "如需相关信息，请由有权查看的岗位联系当事人提供",
	}
}

// listedPersonPaths returns the paths of the name and the identity number of the person whom a table lists: in the
// form, and in its rows.
func (i FormIntake) listedPersonPaths(table Field) []string {
	paths := withNameField(i.Definition.Form, table.Lists)
	for _, column := range table.Columns {
		if column.Type == procedure.FieldID {
			inTable := func(name string) string { return table.Name + "." + name }
			paths = append(paths, slicex.Map(withNameField(table.Columns, column.Name), inTable)...)
		}
	}
	return paths
}

// withNameField returns the field of an identity number, and that of its holder's name: the nearest text field
// before it, if any.
func withNameField(fields []Field, number string) []string {
	at := slices.IndexFunc(fields, func(f Field) bool { return f.Name == number })
	for _, f := range slices.Backward(fields[:max(at, 0)]) {
		if f.Type == procedure.FieldText {
			return []string{number, f.Name}
		}
	}
	return []string{number}
}

// checkedFields returns what a stage checks that consents but cannot refuse: the money fields, the tables that have
// any, and the possible payees. It returns nil for any other stage, which reviews every field or none: see
// procedure.Stage.IsReviewOf. A stage that adopts reported values checks only what it updates.
func (d *Definition) checkedFields(stage string, options []procedure.Option) (names []string) {
	s := d.Stage(stage)
	if s.canAgree() && len(s.Adopts) > 0 {
		return slices.Concat(s.Updates, s.reportedFields())
	}
	if !s.canAgree() || s.Corrects || slices.ContainsFunc(options, procedure.Option.IsRefusal) {
		return nil
	}
	isMoney := func(f Field) bool { return f.Type == procedure.FieldMoney }
	names = slicex.FilterMap(d.formMembers(), func(f Field) (string, bool) {
		return f.Name, isMoney(f) || slices.ContainsFunc(f.Columns, isMoney)
	})
	return d.WithSources(append(names, d.PayeeFields()...))
}

// tracer is the state of the assessment of one correction.
type tracer struct {
	FormIntake
	procedure.Comparison
	was, is storedForm    // the forms in force; for the lines before the execution, as they were when it began
	latest  [2]storedForm // was and is, in force
	moved   bool          // the case concerns other communities, or its being hidden from them changes
	streets bool          // it concerns other streets
	waits   []string      // what the open waits are for
	waited  []string      // what the ended waits were for
	rework  procedure.Rework
	refusal *procedure.Error

	papers   []paper // the papers of the path so far
	requoted []requotedCopy

	formerly bool // open stages count with their previous answers, and no wait is open
	assumes  bool // a stage that has never been asked counts with its first answer
}

// traceCorrection implements procedure.Tracer.
func (i FormIntake) traceCorrection(ctx context.Context, in procedure.Comparison) (s procedure.Sequel, err error) {
	tr := &tracer{FormIntake: i, Comparison: in}
	if tr.was, tr.is, err = tr.readBoth(ctx, in.Last.Seq+1); err != nil {
		return s, err
	}

	if !slices.EqualFunc(tr.was.sets, tr.is.sets, func(a, b storedSet) bool {
		return a.stage == b.stage && a.set == b.set
	}) {
		return s, procedure.Conflictf("correction.not_entered",
			"各单位、各期填写的内容仅可更正数据，不得增删行或变更所属单位、期次。")
	}

	if err := tr.compareRouting(ctx); err != nil {
		return s, err
	}
	tr.readWaits()
	if err := tr.readFormsAtApproval(ctx); err != nil {
		return s, err
	}

	end := tr.traceList(i.Definition.Order, tr.answersBefore(in.Last.Seq+1), stretch{})
	tr.was, tr.is = tr.latest[0], tr.latest[1]
	tr.checkEarlierChildren()
	if tr.refusal != nil {
		return s, tr.refusal
	}

	s.Section = append([]string{}, end.stages...)
	tr.rework.Notices = end.displays
	tr.rework.Lines = append(tr.rework.Lines, end.copies...)
	if len(tr.rework.Stages)+len(tr.rework.Notices)+len(tr.rework.Lines) > 0 {
		s.Rework = &tr.rework
	}

	s.Lanes = tr.correctedLanes()
	s.Copies = tr.redraftCopies()
	s.Risk = tr.describeLapse()
	if s.Notices, err = tr.redraftNotices(ctx); err != nil {
		return s, err
	}
	if s.Letters, err = tr.redraftLetters(ctx); err != nil {
		return s, err
	}

	if s.Rework != nil && tr.Closing == nil {
		tr.withdrawPapers(&s)
	}
	return s, nil
}

// readFormsAtApproval sets tr.was and tr.is to the forms with which the execution began, if fields may have been
// updated since. The lines before it have read those.
func (tr *tracer) readFormsAtApproval(ctx context.Context) (err error) {
	tr.latest = [2]storedForm{tr.was, tr.is}
	i := slices.IndexFunc(tr.Was, func(e procedure.Event) bool { return e.Type == procedure.CasePhased })
	if i >= 0 && tr.Definition.takesChanges() {
		tr.was, tr.is, err = tr.readBoth(ctx, tr.Was[i].Seq)
	}
	return err
}

// describeLapse returns a warning if the correction moves the start or changes the period of a clock that
// ends the case, or "".
func (tr *tracer) describeLapse() string {
	was, is := tr.was.values, tr.is.values
	for _, clock := range tr.Definition.Clocks {
		if clock.Lapses == "" || tr.Closing != nil {
			continue
		}
		if differIn(was, is, clock.From) || differIn(was, is, clock.Until) ||
			was.Period(clock.Within).Length() != is.Period(clock.Within).Length() {
			return "「" + clock.Title + "」将重新计算；计算后已超期的，办件随即失效"
		}
	}
	return ""
}

// storedForm is a stored form as values.
type storedForm struct {
	values Values // the values of the fields that are filled in once
	sets   []storedSet
}

// storedSet is what a stage has entered for one unit and period.
type storedSet struct {
	stage  string
	set    procedure.Set
	values Values
}

// readBoth returns the form that was in force before the event seq, in two versions: was has the mistaken values, and
// is has the corrected ones.
func (tr *tracer) readBoth(ctx context.Context, seq int64) (was, is storedForm, err error) {
	if was, err = tr.readStored(ctx, procedure.FormBefore(tr.Was, seq)); err != nil {
		return was, is, err
	}
	is, err = tr.readStored(ctx, procedure.FormBefore(tr.Is, seq))
	return was, is, err
}

// readStored returns all values of a stored form, with their display texts. It validates and computes nothing.
func (tr *tracer) readStored(ctx context.Context, raw json.RawMessage) (out storedForm, err error) {
	d := tr.Definition
	var form map[string]json.RawMessage
	if err := json.Unmarshal(raw, &form); err != nil {
		return out, err
	}
	if out.values, err = tr.readValues(ctx, d.Form, form); err != nil {
		return out, err
	}

	filed := calendar.DateOf(tr.Filer.Filed)
	filer, err := tr.readFiler(ctx, applicantOf(tr.Filer), filed)
	if err != nil {
		return out, err
	}

	out.values = append(out.values, Value{Name: FiledOn, Is: filed.String()}, filer)
	for _, table := range d.setTables() {
		var rows []map[string]json.RawMessage
		_ = json.Unmarshal(form[table.Name], &rows) // an absent table has no rows
		for _, row := range rows {
			values, err := tr.readValues(ctx, table.Columns, row)
			if err != nil {
				return out, err
			}
			set := procedure.Set{
				Unit:   values.Get(procedure.UnitColumn).Is,
				Period: values.Get(procedure.PeriodColumn).Is,
			}
			out.sets = append(out.sets, storedSet{stage: table.At, set: set, values: values})
		}
	}

	return out, nil
}

// readValues returns the values that an object has for some fields.
func (tr *tracer) readValues(ctx context.Context, fields []Field, object map[string]json.RawMessage) (Values, error) {
	r := &FormReader{FormIntake: tr.FormIntake, who: tr.Filer, today: tr.Today}
	for _, f := range fields {
		v, err := f.parseValue(object[f.Name])
		if err != nil || v.Is == "" { // only a form from before a migration can have a value of another type
			continue
		}
		if err := r.addValue(ctx, f, v, false); err != nil {
			return nil, err
		}
	}
	return r.Values, nil
}

// valuesAt returns the values that a line reads for one unit and period, with the totals of the lists that lie before
// it. known has the unit, the period and the answers.
func (tr *tracer) valuesAt(form storedForm, line string, known Values) Values {
	d := tr.Definition
	values, here := slices.Clone(form.values), d.SetAt(line, known)
	for _, f := range d.Form {
		if !d.IsPerSet(f) {
			continue
		}

		var sum int64
		shared := d.Scope(line).SharedSet(d.Scope(f.At), here)
		for _, row := range form.sets {
			v := row.values.Get(f.Name)
			switch {
			case row.stage != f.At || v.Is == "" || !shared.Covers(row.set):
			case !d.IsTotal(f, line):
				values = append(values, v)
			case f.IsNumeric() && d.listsUnit(form.values, f.At, row.set.Unit):
				sum += v.Number()
			}
		}

		if f.IsNumeric() && d.IsTotal(f, line) {
			values = append(values, f.ValueOfNumber(sum))
		}
	}
	return slices.Concat(values, d.emptyFieldTexts(values)).With(known...)
}

// listsUnit reports whether a form still has the unit for which a stage has entered values. It is true for a stage
// outside an `each`.
func (d *Definition) listsUnit(form Values, stage, unit string) bool {
	of := d.unitsField(stage)
	return of == "" || slices.Contains(unitsOf(form.Get(of)), unit)
}

// unitsOf returns the codes of the units in a value, sorted.
func unitsOf(v Value) []string {
	codes := slicex.Map(v.Holders, func(h procedure.Holder) string { return h.Unit })
	slices.Sort(codes)
	return codes
}

// isSame reports whether two values of a field are equal.
func (v Value) isSame(o Value) bool {
	return v.Is == o.Is && v.Text == o.Text && slices.Equal(unitsOf(v), unitsOf(o))
}

// differIn reports whether one of the names has another value in is than in was.
func differIn(was, is Values, names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return !was.Get(name).isSame(is.Get(name)) })
}

// differInUnits reports whether a field names other units in is than in was, in whatever order.
func differInUnits(was, is Values, name string) bool {
	return !slices.Equal(unitsOf(was.Get(name)), unitsOf(is.Get(name)))
}

// compareRouting sets tr.moved if the correction changes the units that the case concerns, or whether the conditions in
// Definition.Discreet hold. It sets tr.streets if the correction changes the streets of those units.
func (tr *tracer) compareRouting(ctx context.Context) error {
	d := tr.Definition
	was, is := unitsOf(tr.was.values.Get(d.Concerned)), unitsOf(tr.is.values.Get(d.Concerned))
	tr.moved = !slices.Equal(was, is) || tr.was.values.Hold(d.Discreet) != tr.is.values.Hold(d.Discreet)
	if slices.Equal(was, is) {
		return nil
	}

	streets, err := tr.UnitsAt(ctx, tr.Filer.District, procedure.Street)
	if err != nil {
		return err
	}

	for _, street := range streets {
		own, err := tr.CommunitiesOf(ctx, street)
		if err != nil {
			return err
		}
		isOwn := func(code string) bool { return code == street || slices.Contains(own, code) }
		tr.streets = tr.streets || slices.ContainsFunc(was, isOwn) != slices.ContainsFunc(is, isOwn)
	}

	return nil
}

// correctedLanes returns the corrected values of the fields that belong to lanes, as far as the workflow knows them.
func (tr *tracer) correctedLanes() (lanes []procedure.LaneFacts) {
	d := tr.Definition
	used := d.UsedNames()
	add := func(stage string, set procedure.Set, was, is Values) {
		own := slices.DeleteFunc(d.Own(stage, is), func(v Value) bool {
			return !slices.Contains(used, v.Name) || !differIn(was, is, v.Name)
		})
		if len(own) > 0 {
			lanes = append(lanes, procedure.LaneFacts{Stage: stage, Set: set, Facts: MustMarshal(own)})
		}
	}

	for _, l := range d.Lines() {
		if l.Ask != nil {
			add(l.Name, procedure.Set{}, tr.was.values, tr.is.values)
		}
	}

	for i, row := range tr.is.sets {
		add(row.stage, row.set, tr.was.sets[i].values, row.values)
	}
	return lanes
}

// answersBefore returns the last answer of each stage and linked case before an event, with the
// assignees that they name.
func (tr *tracer) answersBefore(seq int64) (known Values) {
	learn := func(name string, r Result) {
		if l := tr.Definition.Line(name); l != nil {
			w, _ := Walk{Known: known}.Next([]Line{*l}, r)
			known = w.Known
		}
	}

	for _, exit := range tr.Exits {
		if exit.Seq < seq {
			learn(exit.Stage, tr.resultOf(exit))
		}
	}

	for _, child := range tr.Outcomes {
		l := tr.Definition.Line(LineOf(child.Key))
		if child.Seq >= seq || child.Outcome == nil || l == nil || l.Open == nil {
			continue
		}
		answer, decided := Decision(*child.Outcome)
		result := Result{Answer: procedure.Answer(answer)}
		if child.Outcome.Vote != nil {
			result.Learnt = l.Figures(*child.Outcome.Vote, "")
		}
		if decided {
			learn(l.Name, result)
		}
	}

	return known
}

// resultOf returns the result with which a stage was left.
func (tr *tracer) resultOf(exit procedure.StageExit) Result {
	for _, a := range slices.Backward(tr.Answers) {
		if a.Seq < exit.Seq && a.Stage == exit.Stage && a.Answer == exit.Answer {
			return resultOfAnswer(a.Answered)
		}
	}
	return Result{Answer: exit.Answer}
}

func resultOfAnswer(a procedure.Answered) Result {
	r := Result{Answer: a.Answer, Also: a.AlsoTo, ReturnTo: a.ReturnTo}
	if a.To != nil {
		r.Named = *a.To
	}
	return r
}
