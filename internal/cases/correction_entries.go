package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strconv"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/record"
)

// This file finds who has entered a value of a case's form, and so may correct it. It reads the case's history as a
// list of entries, which are the filing and each answer that submitted a form. An event is "restated" when the
// corrections made since have been applied to it.

// casePast is the restated record of a case, with every version of its form.
type casePast struct {
	Loaded
	intake   hook.Intake
	events   []procedure.Event // restated; the first has the filed form
	stored   []procedure.Event // the same as they are stored
	entries  []entry
	form     json.RawMessage // in force
	progress procedure.Progress
	hidden   []string // the fields that the user may not read, not even to correct them
	revealed []string // the private fields that the user reads only to correct them
	erased   []string // the private fields, once their retention period is over

	substitutes map[string]procedure.Holder // see findSubstitutes

	// Of a pending correction that is assessed again:
	proposal         int64                 // the event that proposed it
	formerConfirmers []procedure.Confirmer // whom an earlier release has asked; nil: this one has chosen them
	sparesNobody     bool                  // an earlier release has stored it without procedure.Correction.AtOnce
}

// entry is the filing, or an answer that brought a form.
type entry struct {
	procedure.Event             // its Fields are the form
	task            record.Task // zero for the filing
	isOpinion       bool        // it stands for the opinion and files of the answer, not for its values
	isPayment       bool        // it stands for the opinion of a payment: see Loaded.hasPaid
	mayLackDay      bool        // see casePast.mayHaveMissedDay
}

// title returns the name of the step at which the entry was made.
func (e entry) title() string {
	if e.task.ID == "" {
		return "发起"
	}
	return e.task.Title
}

// loadPast reads the record of a case up to the event at which it was loaded.
func (s *Service) loadPast(ctx context.Context, loaded Loaded) (p casePast, err error) {
	p.Loaded = loaded
	if p.intake, err = s.IntakeOf(ctx, loaded.Proc); err != nil {
		return p, err
	}

	if rules := &p.intake.Corrections; rules.FindFinals != nil {
		further, err := rules.FindFinals(ctx, loaded.Case.Number)
		if err != nil {
			return p, err
		}
		rules.Finals = slices.Concat(rules.Finals, further)
	}

	if p.hidden, err = loaded.HiddenFields(); err != nil {
		return p, err
	}
	var erased bool
	if p.stored, erased, err = s.loadEventsWithFiledForm(ctx, loaded.Case); err != nil {
		return p, err
	}

	if erased {
		if p.erased, err = loaded.Proc.Hidden(nil); err != nil {
			return p, err
		}
	}

	for i, e := range p.stored {
		if i == 0 || e.CarriedForm() != nil {
			p.stored[i].Fields = loaded.Proc.WithTicksStated(e.Fields)
		}
	}

	p.events = procedure.Restate(p.stored)
	p.form = procedure.FormBefore(p.events, loaded.Case.Seq+1)
	p.progress.Form = p.form
	p.progress.Events = p.stored
	p.progress.Today = calendar.DateOf(loaded.Now)
	if err := p.progress.Fold(p.stored, nil); err != nil {
		return p, err
	}

	p.entries = []entry{{Event: p.events[0]}}
	for _, answer := range p.progress.Answers {
		if answer.CarriedForm() != nil {
			p.entries = append(p.entries, entry{Event: answer.Event, task: loaded.findTask(answer.Task)})
		}
	}

	p.entries[len(p.entries)-1].Fields = p.form // restating only approximates the derived values
	if p.substitutes, err = s.findSubstitutes(ctx, p); err != nil {
		return p, err
	}

	p.revealed, err = s.findRevealed(ctx, p)
	p.hidden = slices.DeleteFunc(p.hidden, func(field string) bool { return slices.Contains(p.revealed, field) })
	return p, err
}

// loadEventsWithFiledForm returns the stored events of a case up to c.Seq, as procedure.WithFiledForm does, and whether
// their private fields have been erased.
func (s *Service) loadEventsWithFiledForm(
	ctx context.Context, c record.Case,
) (_ []procedure.Event, erased bool, _ error) {
	events, err := s.Reader.Events(ctx, c.Number, 0, int(c.Seq))
	if err != nil {
		return nil, false, err
	}
	return s.addFiledForm(ctx, c.Number, events)
}

// RestatedEvents returns the events of a case up to c.Seq, with its filed form and with all corrections
// applied. It checks no scope.
func (s *Service) RestatedEvents(ctx context.Context, c record.Case) ([]procedure.Event, error) {
	events, _, err := s.loadEventsWithFiledForm(ctx, c)
	return procedure.Restate(events), err
}

func (s *Service) addFiledForm(
	ctx context.Context, number string, events []procedure.Event,
) (_ []procedure.Event, erased bool, _ error) {
	filing, err := s.Reader.CaseFiling(ctx, number)
	if len(filing.Versions) > 0 {
		filing.Form = filing.Versions[0].Form
	}
	return procedure.WithFiledForm(events, filing.Form), filing.PrivateErased, err
}

// findTask returns the case's task with an id, or the zero Task.
func (loaded Loaded) findTask(id string) record.Task {
	if i := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool { return t.ID == id }); i >= 0 {
		return loaded.Tasks[i]
	}
	return record.Task{}
}

// slip is a wrong value or opinion, with the entry that brought it.
type slip struct {
	field      string // empty for an opinion
	entry      entry
	opinion    string // the right one
	wrongFiles []string
	day        *procedure.CorrectedDay
	lastChance entry // for an empty field, the last entry of the same post that has left it out
}

// atLastChance returns the slip attributed to s.lastChance, the last entry that could have filled in its empty field.
// Without such a later entry it returns s unchanged.
func (s slip) atLastChance() slip {
	if s.hasLaterChance() {
		s.entry = s.lastChance
	}
	return s
}

func (s slip) hasLaterChance() bool { return s.lastChance.Seq > s.entry.Seq }

func (s slip) isOpinion() bool { return s.field == "" }

func (loaded Loaded) slipTitle(s slip) string {
	if s.isOpinion() {
		return s.entry.opinionTitle()
	}
	return loaded.fieldTitle(s.field)
}

// findSlips returns a slip for each value in which wanted differs from the current form, and for each opinion that
// differs. Each slip names the entry that brought the mistake. findSlips refuses a value that nobody has entered, and
// names the remedy if the field is past its point of no return (procedure.Final). An empty field was omitted by every
// entry that could have filled it in. Its slip names the first of these that isOwn accepts, or else the first.
func (p casePast) findSlips(wanted json.RawMessage, opinions []RightOpinion, isOwn func(entry) bool) ([]slip, error) {
	slips, err := p.findOpinionSlips(opinions)
	if err != nil {
		return nil, err
	}

	for _, edit := range jsontree.NewPatch(p.form, wanted).Edits() {
		first := len(p.entries) - 1
		swapped := findSwappedRows(edit, p.form, wanted)
		for first > 0 && edit.AppliesTo(p.entries[first-1].Fields) &&
			hasRows(p.entries[first-1].Fields, edit.Field(), swapped) {
			first--
		}

		able := slices.DeleteFunc(slices.Clone(p.entries[first:]), func(e entry) bool {
			return !p.isEnteredAt(e, edit.Field())
		})
		if len(able) == 0 {
			progress := p.progress
			progress.Corrected = wanted
			return nil, cmp.Or(p.intake.Corrections.FindFinal([]string{edit.Field()}, nil, progress),
				p.errNotEntered(edit.Field()))
		}

		found := slip{field: edit.Field(), entry: able[0]}
		if !slices.Contains(jsontree.NewPatch(nil, p.form).Members(), edit.Field()) {
			found.entry = able[max(slices.IndexFunc(able, isOwn), 0)]
			for _, e := range able {
				if e.task.Post().IsSame(found.entry.task.Post()) && isOwn(e) {
					found.lastChance = e
				}
			}
		}

		slips = append(slips, found)
	}

	return slips, nil
}

// findSwappedRows detects an edit that gives one row of a list the name of another row. It returns both rows as they
// are in form, the edited one first, and otherwise nil. An earlier version of the list has the same slip only if it
// contains both rows unchanged, since the name alone does not show the mistake.
func findSwappedRows(edit jsontree.Edit, form, wanted json.RawMessage) []json.RawMessage {
	if len(edit.Path) < 2 {
		return nil
	}

	at, err := strconv.Atoi(edit.Path[1])
	rows, right := readRows(form, edit.Field()), readRows(wanted, edit.Field())
	// The path may be that of an object whose key happens to be a number.
	if err != nil || at < 0 || at >= min(len(rows), len(right)) {
		return nil
	}

	name := nameOfRow(right[at])
	hasName := func(row json.RawMessage) bool { return jsontree.IsSameJSON(nameOfRow(row), name) }
	other := slices.IndexFunc(rows, hasName)
	if other < 0 || hasName(rows[at]) {
		return nil
	}

	return []json.RawMessage{rows[at], rows[other]}
}

// nameOfRow returns the column "name" of a row, or the row itself if it is a single value.
func nameOfRow(row json.RawMessage) json.RawMessage {
	var columns struct{ Name json.RawMessage }
	if json.Unmarshal(row, &columns) != nil {
		return row
	}
	return columns.Name
}

func readRows(form json.RawMessage, field string) (rows []json.RawMessage) {
	var fields map[string]json.RawMessage
	_ = json.Unmarshal(form, &fields)        // it is a stored form
	_ = json.Unmarshal(fields[field], &rows) // an absent list has no rows
	return rows
}

// hasRows reports whether a list of a form has each of the rows, in any place.
func hasRows(form json.RawMessage, field string, rows []json.RawMessage) bool {
	return !slices.ContainsFunc(rows, func(row json.RawMessage) bool {
		return !slices.ContainsFunc(readRows(form, field), func(o json.RawMessage) bool {
			return jsontree.IsSameJSON(o, row)
		})
	})
}

// isEnteredAt reports whether the author of the entry e is responsible for a field. The author of the filing is also
// responsible for the fields of later stages that the filing already contains (Early, or inherited from a parent).
func (p casePast) isEnteredAt(e entry, field string) bool {
	if e.task.ID == "" && (slices.Contains(p.Proc.Early, field) || p.isInherited(field)) {
		return slices.Contains(jsontree.NewPatch(nil, e.Fields).Members(), field)
	}
	return p.Proc.IsEnteredAt(e.task.Stage, field)
}

// isInherited reports whether a field of a child case can only have come from its parent. That is so if people normally
// type the field, but none of the case's entries so far could have set it.
func (p casePast) isInherited(field string) bool {
	isTyped := func(e entry) bool { return p.Proc.IsEnteredAt(e.task.Stage, field) }
	return p.Case.Parent != "" && p.Proc.IsTyped(field) && !slices.ContainsFunc(p.entries, isTyped)
}

// errNotEntered returns the refusal to correct a field that the system derives, or that a later stage fills in.
func (loaded Loaded) errNotEntered(field string) *procedure.Error {
	return procedure.Conflictf("correction.not_entered",
		"「%s」由系统记录或在后续环节填写，无法直接更正。请更正该字段所依据的原始内容。",
		loaded.fieldTitle(field))
}

func (loaded Loaded) fieldTitle(field string) string {
	titles, _ := loaded.Proc.Fields()
	return cmp.Or(titles[field], field)
}

// ownersOf returns the posts that may correct an entry, first the one to ask. Residents, schedules and other systems
// cannot correct anything, so the posts that have taken over their entry act for them.
func (p casePast) ownersOf(e entry) []procedure.Holder {
	if p.Case.IsPersonal() && (e.task.ID == "" || e.task.Holder.User == p.Case.Initiator) { // not his colleagues
		c := p.Case
		return []procedure.Holder{{Unit: c.Unit, UnitName: c.UnitName, User: c.Initiator, UserName: c.InitiatorName}}
	}

	if e.task.ID != "" && e.task.Holder.Role != procedure.Service {
		posts := []procedure.Holder{e.task.Post(), e.task.Holder}
		// An opinion can be corrected only by the post that signed it, not by a substitute.
		if substitute, isRecused := p.substitutes[e.task.ID]; isRecused && !e.isOpinion {
			return slices.Insert(posts, 0, substitute)
		}
		return posts
	}

	if e.task.ID == "" && e.Actor.IsStaff() {
		return []procedure.Holder{{Unit: p.Case.Unit, UnitName: p.Case.UnitName, Role: e.Actor.Role}}
	}
	stage := e.task.Stage
	if stage == "" && len(p.Tasks) > 0 {
		stage = p.Tasks[0].Stage
	}

	var posts []procedure.Holder
	for _, t := range p.Tasks {
		if t.Stage == stage && t.Added == "" && t.Holder.Role != procedure.Service {
			posts = append(posts, t.Post())
		}
	}

	return posts
}

// findSubstitutes returns, by task id, the post that would get an entry's task today in place of the original post. An
// entry has one if all holders of its post are now recused, or if that post was recused earlier and is vacant now.
func (s *Service) findSubstitutes(ctx context.Context, p casePast) (map[string]procedure.Holder, error) {
	substitutes := map[string]procedure.Holder{}
	if len(p.parties) == 0 {
		return substitutes, nil
	}

	staffing := casecache.Staffing(s.People)
	for _, e := range p.entries[1:] {
		seating, post := s.newSeating(p.Loaded, e.task.Stage, staffing), e.task.Post()
		vacant, why, err := seating.Check(ctx, post, post.Unit)
		if err != nil {
			return nil, err
		}

		wasRecused := slices.ContainsFunc(p.Tasks, func(t record.Task) bool {
			return t.Recused != nil && t.WasOpenedFor(post)
		})
		if why == "" && !(vacant && wasRecused) {
			continue
		}

		substitute, err := seating.FindSubstitute(ctx, post, nil)
		if err != nil {
			return nil, err
		}
		if substitute != nil {
			substitutes[e.task.ID] = *substitute
		}
	}

	return substitutes, nil
}

// correctorOf returns the actor as which the user may correct a value of the entry e, or a refusal. title names the
// value in that refusal. A user who is recused from e's stage is refused.
func (p casePast) correctorOf(e entry, title string) (procedure.Actor, *procedure.Error) {
	if by, applicant := p.applicantActor(); applicant && e.task.ID == "" && by.IsStaff() {
		return by, nil
	}

	owners := p.ownersOf(e)
	for _, post := range owners {
		if by, holds := p.Who.ActorFor(post, p.Case.Kind); holds {
			return by, p.checkStageRecusal(by, e.task.Stage, post.Unit)
		}
	}

	who := "其他岗位"
	if len(owners) > 0 {
		who = owners[0].Post()
	}
	return procedure.Actor{}, procedure.Errorf(procedure.Forbidden, "correction.not_yours",
		"「%s」在「%s」环节填写，须由%s更正。您可将正确内容告知对方。", title, e.title(), who)
}
