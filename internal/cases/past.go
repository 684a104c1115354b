package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file finds who has entered a value of a case's form, and so may correct it. It reads the case's history as a
// list of entries, which are the filing and each answer that submitted a form. An event is "restated" when the
// corrections made since have been applied to it.

// CasePast is the restated record of a case, with every version of its form.
type CasePast struct {
	Loaded
	Intake   hook.Intake
	Events   []procedure.Event // restated; the first has the filed form
	Stored   []procedure.Event // the same as they are stored
	Entries  []Entry
	Form     json.RawMessage // in force
	Progress procedure.Progress
	Hidden   []string // the fields that the user may not read, not even to correct them
	Revealed []string // the private fields that the user reads only to correct them
	Erased   []string // the private fields, once their retention period is over

	substitutes map[string]procedure.Holder // see findSubstitutes
}

// Entry is the filing, or an answer that brought a form.
type Entry struct {
	procedure.Event             // its Fields are the form
	Task            record.Task // zero for the filing
	IsOpinion       bool        // it stands for the opinion and files of the answer, not for its values
	IsPayment       bool        // it stands for the opinion of a payment: see Loaded.hasPaid
	mayLackDay      bool        // see CasePast.MayHaveMissedDay
}

// Title returns the name of the step at which the entry was made.
func (e Entry) Title() string {
	if e.Task.ID == "" {
		return "发起"
	}
	return e.Task.Title
}

// LoadPast reads the record of a case up to the event at which it was loaded.
func (s *Service) LoadPast(ctx context.Context, loaded Loaded) (p CasePast, err error) {
	p.Loaded = loaded
	if p.Intake, err = s.IntakeOf(ctx, loaded.Proc); err != nil {
		return p, err
	}

	if rules := &p.Intake.Corrections; rules.FindFinals != nil {
		further, err := rules.FindFinals(ctx, loaded.Case.Number)
		if err != nil {
			return p, err
		}
		rules.Finals = slices.Concat(rules.Finals, further)
	}

	if p.Hidden, err = loaded.HiddenFields(); err != nil {
		return p, err
	}
	var erased bool
	if p.Stored, erased, err = s.loadEventsWithFiledForm(ctx, loaded.Case); err != nil {
		return p, err
	}

	if erased {
		if p.Erased, err = loaded.Proc.Hidden(nil); err != nil {
			return p, err
		}
	}

	for i, e := range p.Stored {
		if i == 0 || e.CarriedForm() != nil {
			p.Stored[i].Fields = loaded.Proc.WithTicksStated(e.Fields)
		}
	}

	p.Events = procedure.Restate(p.Stored)
	p.Form = procedure.FormBefore(p.Events, loaded.Case.Seq+1)
	p.Progress.Form = p.Form
	p.Progress.Events = p.Stored
	p.Progress.Today = calendar.DateOf(loaded.Now)
	if err := p.Progress.Fold(p.Stored, nil); err != nil {
		return p, err
	}

	p.Entries = []Entry{{Event: p.Events[0]}}
	for _, answer := range p.Progress.Answers {
		if answer.CarriedForm() != nil {
			p.Entries = append(p.Entries, Entry{Event: answer.Event, Task: loaded.FindTask(answer.Task)})
		}
	}

	p.Entries[len(p.Entries)-1].Fields = p.Form // restating only approximates the derived values
	if p.substitutes, err = s.findSubstitutes(ctx, p); err != nil {
		return p, err
	}

	p.Revealed, err = s.findRevealed(ctx, p)
	p.Hidden = slices.DeleteFunc(p.Hidden, func(field string) bool { return slices.Contains(p.Revealed, field) })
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

// FindTask returns the case's task with an id, or the zero Task.
func (loaded Loaded) FindTask(id string) record.Task {
	if i := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool { return t.ID == id }); i >= 0 {
		return loaded.Tasks[i]
	}
	return record.Task{}
}

// IsEnteredAt reports whether the author of the entry e is responsible for a field. The author of the filing is also
// responsible for the fields of later stages that the filing already contains (Early, or inherited from a parent).
func (p CasePast) IsEnteredAt(e Entry, field string) bool {
	if e.Task.ID == "" && (slices.Contains(p.Proc.Early, field) || p.isInherited(field)) {
		return slices.Contains(jsontree.NewPatch(nil, e.Fields).Members(), field)
	}
	return p.Proc.IsEnteredAt(e.Task.Stage, field)
}

// isInherited reports whether a field of a child case can only have come from its parent. That is so if people normally
// type the field, but none of the case's entries so far could have set it.
func (p CasePast) isInherited(field string) bool {
	isTyped := func(e Entry) bool { return p.Proc.IsEnteredAt(e.Task.Stage, field) }
	return p.Case.Parent != "" && p.Proc.IsTyped(field) && !slices.ContainsFunc(p.Entries, isTyped)
}

// OwnersOf returns the posts that may correct an entry, first the one to ask. Residents, schedules and other systems
// cannot correct anything, so the posts that have taken over their entry act for them.
func (p CasePast) OwnersOf(e Entry) []procedure.Holder {
	if p.Case.IsPersonal() && (e.Task.ID == "" || e.Task.Holder.User == p.Case.Initiator) { // not his colleagues
		c := p.Case
		return []procedure.Holder{{Unit: c.Unit, UnitName: c.UnitName, User: c.Initiator, UserName: c.InitiatorName}}
	}

	if e.Task.ID != "" && e.Task.Holder.Role != procedure.Service {
		posts := []procedure.Holder{e.Task.Post(), e.Task.Holder}
		// An opinion can be corrected only by the post that signed it, not by a substitute.
		if substitute, isRecused := p.substitutes[e.Task.ID]; isRecused && !e.IsOpinion {
			return slices.Insert(posts, 0, substitute)
		}
		return posts
	}

	if e.Task.ID == "" && e.Actor.IsStaff() {
		return []procedure.Holder{{Unit: p.Case.Unit, UnitName: p.Case.UnitName, Role: e.Actor.Role}}
	}
	stage := e.Task.Stage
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
func (s *Service) findSubstitutes(ctx context.Context, p CasePast) (map[string]procedure.Holder, error) {
	substitutes := map[string]procedure.Holder{}
	if len(p.Parties) == 0 {
		return substitutes, nil
	}

	staffing := casecache.Staffing(s.People)
	for _, e := range p.Entries[1:] {
		seating, post := s.newSeating(p.Loaded, e.Task.Stage, staffing), e.Task.Post()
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
			substitutes[e.Task.ID] = *substitute
		}
	}

	return substitutes, nil
}

// CorrectorOf returns the actor as which the user may correct a value of the entry e, or a refusal. title names the
// value in that refusal. A user who is recused from e's stage is refused.
func (p CasePast) CorrectorOf(e Entry, title string) (procedure.Actor, *procedure.Error) {
	if by, applicant := p.applicantActor(); applicant && e.Task.ID == "" && by.IsStaff() {
		return by, nil
	}

	owners := p.OwnersOf(e)
	for _, post := range owners {
		if by, holds := p.Who.ActorFor(post, p.Case.Kind); holds {
			return by, p.checkStageRecusal(by, e.Task.Stage, post.Unit)
		}
	}

	who := "其他岗位"
	if len(owners) > 0 {
		who = owners[0].Post()
	}
	return procedure.Actor{}, procedure.Errorf(procedure.Forbidden, "correction.not_yours",
		"「%s」在「%s」环节填写，须由%s更正。您可将正确内容告知对方。", title, e.Title(), who)
}

// EntriesOf returns the entries that have written a field, the latest first. If none has, it returns those that could
// have, the earliest first.
func (p CasePast) EntriesOf(field string) (written []Entry) {
	var previous json.RawMessage
	var able []Entry
	for _, e := range p.Entries {
		var form map[string]json.RawMessage
		_ = json.Unmarshal(e.Fields, &form) // a stored form is an object
		if p.IsEnteredAt(e, field) {
			able = append(able, e)
			if !jsontree.IsSameJSON(previous, form[field]) {
				written = slices.Insert(written, 0, e)
			}
		}
		previous = form[field]
	}

	if len(written) == 0 {
		return able
	}
	return written
}

// AnswersWithOpinions returns the standing answers with which staff have written an opinion, sent files or named an
// earlier day, and the payments of a designed procedure, oldest first.
func (p CasePast) AnswersWithOpinions() (answers []Entry) {
	for _, answer := range p.Progress.Answers {
		answers = slices.DeleteFunc(answers, func(e Entry) bool { return e.Task.ID == answer.Task })
		t := p.FindTask(answer.Task)
		e := Entry{Event: answer.Event, Task: t, IsOpinion: true}
		e.Files = p.filesOutsideForm(answer.Event)
		e.IsPayment = p.Ledger().HasPaid(t)
		e.mayLackDay = p.MayHaveMissedDay(t)
		hasContent := e.Note != "" || len(e.Files) > 0 || e.HasDay()
		if t.State == record.TaskDone && hasContent && e.Actor.IsStaff() {
			answers = append(answers, e)
		}
	}
	return answers
}

// filesOutsideForm returns the attachments of an answer that are not in a field of its form.
func (p CasePast) filesOutsideForm(answer procedure.Event) []string {
	inForm := record.AppendAttachmentIDs(nil, p.Proc.Attachments(procedure.FormBefore(p.Stored, answer.Seq+1)))
	return slices.DeleteFunc(slices.Clone(answer.Files), func(id string) bool { return slices.Contains(inForm, id) })
}

// HasDay reports whether the day of the answer e can be corrected.
func (e Entry) HasDay() bool { return !e.Task.HappenedOn.IsZero() || e.IsPayment || e.mayLackDay }

// MayHaveMissedDay reports whether t is the last answer of a stage that is done outside the platform, and could have
// named an earlier day because the step before it was entered late too.
func (p CasePast) MayHaveMissedDay(t record.Task) bool {
	stage, _ := p.Proc.Stage(t.Stage)
	option, _ := stage.Option(t.Answer)
	if t.State != record.TaskDone || !option.OffPlatform || stage.DayField != "" ||
		!p.StepDays().TakesEarlierDay(t, option) {
		return false
	}

	isLaterRound := func(o record.Task) bool { return o.Stage == t.Stage && o.Round > t.Round }
	return !t.Reached.IsZero() && t.Reached.Before(payouts.AnswerDay(t)) && !slices.ContainsFunc(p.Tasks, isLaterRound)
}

// findRevealed returns the hidden fields that the user reads because they are the user's to correct.
func (s *Service) findRevealed(ctx context.Context, p CasePast) ([]string, error) {
	if len(p.Hidden) == 0 || p.Proc.Definition == "" || p.isPartyToCase() || p.IsUnrecorded {
		return nil, nil
	}
	version, err := s.Definitions.Published(ctx, p.Proc.Kind, p.Proc.Version)
	if err != nil {
		return nil, err
	}

	return slicex.Filter(p.Hidden, func(field string) bool {
		entries := p.EntriesOf(field)
		if len(entries) == 0 || !version.Definition.IsReadToCorrect(field) {
			return false
		}
		_, no := p.CorrectorOf(entries[0], "")
		return no == nil && p.Intake.Corrections.FindFinal([]string{field}, nil, p.Progress) == nil
	}), nil
}
