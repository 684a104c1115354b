package convention

import (
	"context"
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
)

// This file is the entry point through which the server validates the form for revising a residents' convention (the
// community's own rules of conduct) and starts a case from it.

type intake struct{ polls.OfficeReads }

// Intake returns the functions that validate, file and forecast revisions of a convention, and that
// preview their notices.
func Intake(r polls.OfficeReads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		Check:        hook.CheckParsed(Parse, i.Check),
		File:         hook.FileParsed(Parse, i.File),
		Announce:     hook.AnnounceParsed(Facts.previewNotices),
		MarkNotices:  markNotices,
		Suppose:      i.Suppose,
		Corrections:  corrections(),
		DraftNotice:  hook.DraftParsed(Facts.draftNotice),
		WriteNotice:  writeNotice,
		WarnsOnly:    warnedStages,
		Matter:       describeMatter,
		ApprovalForm: approvalFormFields,
		Brief:        brief,
	}
}

// warnedStages keeps a warning from the tasks that cannot act on it. The street judges a short notice.
var warnedStages = hook.WarnedStages{polls.CodeNoOffice: nil, codeShortNotice: {Assembly.Name, Filing.Name}}

// Check validates the form at its stage. For a new filing it also takes an optimistic lock on the community, blocks a
// second open revision and plans the timetable.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	check := hook.Check{Findings: Check(form, who.Stage, calendar.DateOf(now))}
	pack, err := who.Load(PackID)
	if err != nil {
		return check, err
	}
	noticeDays := int(pack.Values()[MeetingNotice])
	check.Findings = append(check.Findings, checkConvening(form, who.Stage, calendar.DateOf(now), noticeDays)...)

	if who.Stage == Assembly.Name && who.Case != "" {
		state, err := procedure.ReadState(ctx, i, who.Case, Fold)
		check.Findings = append(checkNoticePeriod(form, state.Called, noticeDays), check.Findings...)
		check.Proposed = proposeMeetingDays(form, state, calendar.DateOf(now))
		check.Next = describeAfterMeeting(form)
		return check, err
	}

	if who.Case != "" { // it is under way: the plan is known
		return check, nil
	}
	if err := claims.ClaimUnit(ctx, Kind, who.Actor.Unit); err != nil {
		return check, err
	}

	running, err := i.Running(ctx, who.District, Kind)
	if err != nil {
		return check, err
	}

	for _, r := range running {
		if r.Unit == who.Actor.Unit {
			check.Findings = append(check.Findings, procedure.Finding{
				Level:   procedure.Block,
				Code:    "convention.running",
				Field:   "title",
				Message: fmt.Sprintf("本社区的公约修订 %s 尚未办结，不得重复发起", r.Number),
			})
		}
	}

	if err := polls.CheckOffice(ctx, i, Kind, who, form.Office, &check); err != nil {
		return check, err
	}

	isStudied, err := i.isFilerIsSecretary(ctx, form, who, now)
	if err != nil {
		return check, err
	}
	if isStudied {
		check.Findings = append(check.Findings, polls.DescribeOwnStep(Study)...)
	}

	check.Plan, err = i.planTimetable(ctx, form, who, now, isStudied)
	return check, err
}

// isFilerIsSecretary reports whether the filing stands for the Party secretary's consent, because the filer is she.
func (i intake) isFilerIsSecretary(ctx context.Context, f Form, who procedure.Filer, now time.Time) (bool, error) {
	if f.Has(FilerStudiesOwnDraft) {
		return false, nil
	}
	return polls.IsOwnStep(ctx, i, Procedure(), Study, who.Actor, now)
}

// planTimetable returns the timetable of a revision filed now, if every stage uses its full period.
func (i intake) planTimetable(
	ctx context.Context, f Form, who procedure.Filer, now time.Time, isStudied bool,
) ([]schedule.PlanStep, error) {
	pack, cal, err := procedure.LoadLaw(ctx, i, who, PackID)
	if err != nil {
		return nil, err
	}

	t := schedule.Timetable{
		Seats:       i,
		Calendar:    cal,
		Who:         who,
		Figures:     pack.Values(),
		Sources:     pack.Local,
		Communities: []string{who.Actor.Unit},
		Differences: versions.Of(f.Version),
	}

	at := now
	if !isStudied {
		at = t.Stage(ctx, Study, now)
	}

	shownFrom := at
	if !f.DraftPosted.IsZero() {
		shownFrom = f.DraftPosted.Start()
	}
	if end := t.Period("草案征求意见", "在社区公示", *procedure.Days(OpinionPeriod), Opinions, shownFrom); end.After(at) {
		at = end
	}
	at = t.Stage(ctx, Draft, at)
	at = t.Period("会议通知", "在社区公示", *procedure.Days(MeetingNotice), Notice, at)
	at = t.Stage(ctx, Assembly, at)
	if f.Has(ReportIsATask) {
		at = t.Stage(ctx, Report, at)
	}
	at = t.Stage(ctx, Filing, at)
	at = t.Stage(ctx, Publication, at)

	t.Period("居务公开", "在社区公示", *procedure.Days(DisplayPeriod), Display, at)
	return t.Plan, t.Err
}

// File returns the filing and the title of a revision.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	names, err := i.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	isStudied, err := i.isFilerIsSecretary(ctx, form, who, now)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	facts := Facts{
		Version:          form.Version,
		Title:            form.Title,
		Community:        who.Actor.Unit,
		Host:             names[0] + "居民委员会",
		DraftPosted:      form.DraftPosted,
		Studied:          form.Studied,
		FilerIsSecretary: isStudied,
		Meeting:          form.Meeting,
		Held:             form.Held,
		Quorate:          form.Valid(),
		Carried:          form.Adopted(),
	}
	filing, err := Procedure().File(who, facts)
	return filing, form.Title, err
}
