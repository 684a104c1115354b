package admission

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/worklist"
)

// intake validates a department's applications to give work to communities. It also previews how the district's task
// list would change, and finds other departments that ask for the same work.
type intake struct{ procedure.Reads }

// Intake returns the functions that validate and file applications, and that derive their entries on
// the district's list.
func Intake(r procedure.Reads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		Check:          i.Check,
		File:           hook.FileParsed(Parse, i.File),
		Alike:          i.Alike,
		RefusedAnswers: i.RefusedAnswers,
		Publishes:      i.Publishes,
		ListEntry:      i.ListEntry,
		MarkNotices:    markNotices,
		Corrections:    corrections(),
		FindDebt:       i.findAnyDebt,
		Matter:         describeMatter,
		Brief:          i.briefOfTask,
		BriefEndsAt:    procedure.Executing,
		WarnsOnly:      warnedStages(),
		JudgedAgainAt:  map[string]string{formerFundsMissing: Decision.Name},
	}
}

// Check validates an application, or the joint meeting's changes to it. For an application it also returns the matches
// on the lists, the funds and the timetable, and fills in "reapplies" if the form repeats a rejected application.
func (i intake) Check(ctx context.Context, raw []byte, who procedure.Filer, now time.Time) (hook.Check, error) {
	form, err := Parse(raw)
	if err != nil {
		return hook.Check{}, err
	}
	if who.Stage == Decision.Name {
		return i.checkDecision(ctx, form, raw, who, calendar.DateOf(now))
	}

	c, err := i.loadContext(ctx, form, who, now)
	if err != nil {
		return hook.Check{}, err
	}
	if c.Running, err = i.findRunningDuplicates(ctx, who.District, form); err != nil {
		return hook.Check{}, err
	}

	c.Running = slices.DeleteFunc(c.Running, func(r Running) bool { return r.Number == who.Case })
	var derived map[string]any
	if who.Case == "" && form.Reapplies == "" {
		if form.Reapplies, err = i.deriveReapplication(ctx, form, who, c); err != nil {
			return hook.Check{}, err
		}
		if form.Reapplies != "" {
			derived = map[string]any{"reapplies": form.Reapplies}
		}
	}

	if c.Earlier, err = i.loadEarlierCases(ctx, form, who); err != nil {
		return hook.Check{}, err
	}

	check := hook.Check{
		Findings: append(Check(form, c), requireFunds(raw)...),
		Hits:     procedure.Hits(c.Items, form.Text()),
		Money:    &hook.Money{PerCommunityFen: form.Fen, TotalFen: form.Money()},
		Derived:  derived,
		Proposed: proposeExit(form),
	}
	if who.Case == "" {
		if err := i.proposeApplicant(ctx, who, check.Proposed); err != nil {
			return hook.Check{}, err
		}
	}
	hasEnded := !form.End.IsZero() && form.End.Before(c.Today)
	if who.Case != "" && !form.Urgent && hasEnded { // a first day that has passed may be the true one
		check.Outdated = []string{"end"}
	}

	check.Plan, err = i.planTimetable(ctx, form, who, c, now)
	return check, err
}

// listPassedDays returns the fields of the work's first and last day, if these lie before today.
func (f Form) listPassedDays(today calendar.Date) (fields []string) {
	if !f.Start.IsZero() && f.Start.Before(today) {
		fields = append(fields, "start")
	}
	if !f.End.IsZero() && f.End.Before(today) {
		fields = append(fields, "end")
	}
	return fields
}

// proposeExit proposes the condition on which temporary work ends (退出条件), and takes that back if the work becomes
// long-term.
func proposeExit(f Form) map[string]any {
	const atEnd = "到结束日期自动退出" // Stored forms contain these words.
	switch {
	case f.Term == Temporary && !f.End.IsZero():
		return map[string]any{"exit": atEnd}
	case f.Term == LongTerm && f.Exit == atEnd:
		return map[string]any{"exit": ""}
	}
	return map[string]any{}
}

// proposeApplicant adds the applying unit as the payer, and the person who files as the contact, to proposed.
func (i intake) proposeApplicant(ctx context.Context, who procedure.Filer, proposed map[string]any) error {
	names, err := i.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return err
	}
	proposed["payer"], proposed["contact"] = names[0], who.Actor.Name
	return nil
}

// loadContext reads the Context that a form is validated against. It leaves Running and Earlier for the
// caller to fill in.
func (i intake) loadContext(ctx context.Context, form Form, who procedure.Filer, now time.Time) (Context, error) {
	pack, cal, err := procedure.LoadLaw(ctx, i, who, PackID)
	if err != nil {
		return Context{}, err
	}

	c := Context{
		Today:    calendar.DateOf(now),
		Calendar: cal,
		Figures:  pack.Values(),
		Sources:  pack.Local,
		Filed:    filedOn(who),
	}

	list, err := i.CurrentList(ctx, who.District)
	if err != nil {
		return c, err
	}
	list.Items = slices.DeleteFunc(slices.Clone(list.Items), func(item procedure.ListItem) bool {
		_, isOwn := procedure.PastOf(ctx, item.Case) // a correction checks the case as it was before it was listed
		return isOwn
	})
	c.Items, c.NoList = list.ItemsOn(c.Today), !list.IsImported
	if c.Uncovered, err = worklist.UnboundCommunities(
		ctx,
		list,
		i,
		c.Today,
		form.Text(),
		form.Communities,
	); err != nil {
		return c, err
	}
	if c.Rejected, err = i.findRejected(ctx, form, who); err != nil {
		return c, err
	}

	c.Communities, err = i.UnitsAt(ctx, who.District, procedure.Community)
	return c, err
}

// requireFunds returns a blocking finding if the JSON form raw omits the funds, which would parse as a lawful 0.
func requireFunds(raw []byte) (found procedure.Findings) {
	var given struct{ Fen *int64 }
	if json.Unmarshal(raw, &given) == nil && given.Fen == nil {
		found.Block("form.required", "fen", "请填写每社区经费，无经费的填 0")
	}
	return found
}

// loadEarlierCases returns, by number, the applicant's own admission cases that f renews or reapplies for. For a
// reapplication it also takes an optimistic lock on the unit (claims.ClaimUnit).
func (i intake) loadEarlierCases(ctx context.Context, f Form, who procedure.Filer) (map[string]Earlier, error) {
	found := map[string]Earlier{}
	for _, number := range []string{f.Renews, f.Reapplies} {
		if number == "" {
			continue
		}
		c, err := i.Filed(ctx, number)
		if err != nil {
			return nil, err
		}
		if c == nil || c.Unit != who.Actor.Unit || c.Kind != Kind {
			continue
		}
		e := Earlier{State: c.State}
		if number == f.Reapplies {
			if e, err = i.claimAndLoadReappliedCase(ctx, *c, who); err != nil {
				return nil, err
			}
		}
		found[number] = e
	}
	return found, nil
}

// filedOn returns the day on which an application that is edited was filed, or the zero date for a new one.
func filedOn(who procedure.Filer) calendar.Date {
	if who.Filed.IsZero() {
		return calendar.Date{}
	}
	return calendar.DateOf(who.Filed)
}

// File returns the filing and the title of an application. A reapplication is linked to the first
// application for its work.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, _ time.Time,
) (procedure.Filing, string, error) {
	names, err := i.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	filing, err := Procedure().File(who, form.Facts(names[0]))
	if err != nil {
		return procedure.Filing{}, "", err
	}
	filing.Follows, _, err = i.firstApplication(ctx, form.Reapplies)
	return filing, form.Title, err
}

// maxAlike bounds the applications for the same work that a check names.
const maxAlike = 20

// findRunningDuplicates returns up to maxAlike open admissions of a district for the same work as f. It skips forms
// that no longer parse.
func (i intake) findRunningDuplicates(ctx context.Context, district string, f Form) ([]Running, error) {
	var out []Running
	for a, err := range i.RunningTitled(ctx, district, Kind, f.hasSimilarTitle) {
		if err != nil {
			return nil, err
		}
		if form, err := Parse(a.Form); err == nil && f.IsSameWork(form) {
			out = append(out, Running{Number: a.Number, Department: a.UnitName, State: a.State, Form: form})
		}
		if len(out) == maxAlike {
			break
		}
	}
	return out, nil
}

// Alike returns up to maxAlike other open applications for the same work as a case, except those that renew it
// or that it renews.
func (i intake) Alike(ctx context.Context, number string) ([]hook.AlikeCase, error) {
	kase, form, err := i.loadFiledForm(ctx, number)
	if err != nil {
		return nil, err
	}
	running, err := i.findRunningDuplicates(ctx, kase.District, form)
	var out []hook.AlikeCase
	for _, r := range running {
		if r.Number != number && r.Number != form.Renews && r.Form.Renews != number {
			out = append(out, hook.AlikeCase{Number: r.Number, UnitName: r.Department, State: r.State})
		}
	}
	return out, err
}

// loadFiledForm returns a case and its current form. Both are zero if there is no such case.
func (i intake) loadFiledForm(ctx context.Context, number string) (procedure.Filed, Form, error) {
	kase, err := i.Filed(ctx, number)
	if err != nil || kase == nil {
		return procedure.Filed{}, Form{}, err
	}
	form, err := Parse(kase.Form)
	return *kase, form, err
}

// Publishes returns a preview of the list entry that a case will add, with the conditions set so far; it publishes
// nothing. The preview is empty unless the case still awaits approval: work in execution is listed already.
func (i intake) Publishes(ctx context.Context, number string, today calendar.Date) (worklist.ListPreview, error) {
	kase, form, err := i.loadFiledForm(ctx, number)
	if err != nil || kase.State != procedure.Running {
		return worklist.ListPreview{Changes: []worklist.ItemChange{}}, err
	}

	s, err := procedure.ReadState(ctx, i, number, Fold)
	if err != nil {
		return worklist.ListPreview{}, err
	}
	units, err := i.Successors(ctx, append([]string{kase.Unit}, form.Communities...)...)
	if err != nil {
		return worklist.ListPreview{}, err
	}

	names, err := i.UnitNames(ctx, units...)
	if err != nil {
		return worklist.ListPreview{}, err
	}
	form.Start = s.expectedFirstDay(form, today)
	work := form.Work(names[1:], s.Conditions())
	item := work.ApplyTo(form.Facts(names[0]).Item(number))
	view := worklist.PreviewList(worklist.ListReason("add", work.Title, work.Conditions != ""),
		work.Describe().String())
	view.Changes = append(view.Changes, worklist.ItemChange{Op: "add", New: &item})
	return view, nil
}

// markNotices implements hook.Intake.MarkNotices. Work whose admission is revoked has left the list.
func markNotices(b *hook.NoticeBoard) error {
	b.IsCalledOff = b.IsCalledOff || b.HasEndedAs(procedure.Revoked)
	return nil
}
