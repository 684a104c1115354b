package definitions

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/migration"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// MigrationPreview is a page of the dry run: the cases on older versions, and what would become of each under the
// version in force.
type MigrationPreview struct {
	Version  int            `json:"version"`
	Total    int            `json:"total"`
	Items    []MigrationRow `json:"items"`
	Next     string         `json:"next,omitempty" doc:"the value of after for the next page"`
	Imported int            `json:"imported,omitempty" doc:"the number of rows that were imported into the procedure's registers: they have no case, and keep their amounts"`
}

// MigrationRow is the result of the dry run for one case. Its texts come only from the definitions, so it reveals
// neither the case's title, nor values of its form, nor the names of those who work on it.
type MigrationRow struct {
	Case     string           `json:"case"`
	From     int              `json:"from" doc:"the version that the case runs"`
	Now      string           `json:"now,omitempty" doc:"the stage at which it is"`
	Refusal  string           `json:"refusal,omitempty" doc:"the reason why the case cannot move"`
	Stands   []MigrationStand `json:"stands"`
	Notes    []string         `json:"notes" doc:"the notes on what changes for the case"`
	Readers  []string         `json:"readers,omitempty" doc:"the new readers of the case's private fields: an order must confirm them"`
	Standard []string         `json:"standard,omitempty" doc:"the figures of its benefit that change: an order must name their first day"`
	Later    bool             `json:"later,omitempty" doc:"whether an order can include the case despite its refusal; it then gets the new standard as soon as it can"`
}

// MigrationStand is a step at which a case would wait.
type MigrationStand struct {
	Title string        `json:"title"`
	Who   string        `json:"who,omitempty"`
	Day   calendar.Date `json:"day,omitzero" doc:"the last day of the step's deadline"`
}

type previewInput struct {
	rest.KindPath
	After string `query:"after" maxLength:"60" doc:"a case number"`
}

// casesPerRequest is how many cases one request examines or moves.
const casesPerRequest = 20

// listOutdatedCases returns the open cases that run on a version before the one in force.
func (s *Service) listOutdatedCases(ctx context.Context, d loadedDefinition) ([]record.Case, error) {
	all, err := s.Definitions.RunningCases(ctx, d.Kind)
	return slices.DeleteFunc(all, func(c record.Case) bool { return c.Version >= d.Version }), err
}

// previewMigration dry-runs the migration for one page of cases. It never writes.
func (s *Service) previewMigration(ctx context.Context, in *previewInput) (*rest.Reply[MigrationPreview], error) {
	d, err := s.loadDefinition(ctx, in.Kind)
	if err != nil {
		return nil, err
	}

	all, err := s.listOutdatedCases(ctx, d)
	if err != nil {
		return nil, err
	}
	cal, err := s.Cases.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	out := MigrationPreview{Version: d.Version, Total: len(all)}
	if out.Imported, err = s.Definitions.CountImportedRows(ctx, d.Kind); err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(c record.Case) bool { return c.Number <= in.After })
	if len(all) > casesPerRequest {
		all, out.Next = all[:casesPerRequest], all[casesPerRequest-1].Number
	}

	out.Items = make([]MigrationRow, len(all))
	err = runInParallel(len(all), func(i int) (err error) {
		out.Items[i], err = s.previewRow(ctx, all[i].Number, d.Version, cal)
		return err
	})
	return rest.Answer(out), err
}

// previewRow dry-runs the migration of one case, and returns the steps at which it would wait or why it cannot move.
func (s *Service) previewRow(
	ctx context.Context, number string, version int, cal *calendar.Calendar,
) (MigrationRow, error) {
	t, err := s.dryRunMigration(ctx, number, version)
	if err != nil {
		return MigrationRow{}, err
	}

	row := MigrationRow{
		Case:    number,
		From:    t.kase.Version,
		Now:     t.kase.NextTitle,
		Refusal: t.Refusal,
		Notes:   t.Notes,
		Readers: t.readers,
	}

	if t.standard != nil {
		row.Standard = t.standard.Describe()
		isOffItsPath := t.at.Track != nil && !t.at.Joined && t.standard.IsOnlyChange()
		row.Later = t.Refusal != "" && (t.isBusy || t.isUnanswered || isOffItsPath)
	}

	waits, err := s.Cases.Lists.OpenWaits(ctx, []string{number})
	if err != nil {
		return row, err
	}

	for _, stand := range t.Stands {
		view := MigrationStand{Title: stand.Title, Who: stand.Who}
		if view.Day, err = t.Deadline(stand, t.at, cal); err != nil {
			return row, err
		}
		if stand.Who == "" && len(waits) == 1 && waits[0].Until != nil {
			view.Day = calendar.DateOf(voting.LastMoment(*waits[0].Until))
		}
		row.Stands = record.AppendOnce(row.Stands, view)
	}

	return row, nil
}

// migrationTrial is the dry run of one case, with the command's argument that would carry it out.
type migrationTrial struct {
	migration.Migration
	kase         record.Case
	at           flow.Position
	argument     procedure.Migrating
	readers      []string // see flow.Refit.Readers
	isUnanswered bool     // it is refused because the workflow has not told its position
	isBusy       bool     // it is refused only for now

	old, next *flow.Published
	fit       flow.Refit
	standard  *flow.NewStandard // nil: its benefit keeps its figures
	rerated   flow.Rerated
}

func (t migrationTrial) filer() procedure.Filer {
	return procedure.Filer{
		Actor:    t.kase.Filer(),
		District: t.kase.District,
		Case:     t.kase.Number,
		Filed:    t.kase.StartedAt,
	}
}

// loadVersions sets the version of t's case, the version to which it would move, and the new standard between them.
func (s *Service) loadVersions(ctx context.Context, t *migrationTrial, version int) error {
	old, err := s.Definitions.Published(ctx, t.kase.Kind, t.kase.Version)
	next, other := s.Definitions.Published(ctx, t.kase.Kind, version)
	if old == nil || next == nil {
		return cmp.Or[error](err, other, errNoDefinition)
	}
	t.old = old
	t.next = next
	t.standard = next.StandardSince(old)
	return nil
}

// refitCase is the part of a dry run that needs no workflow: it reads the form of a case under a version
// and its standard.
func (s *Service) refitCase(ctx context.Context, number string, version int) (t migrationTrial, err error) {
	if t.kase, err = s.Cases.Reader.Case(ctx, access.Everything, number); err != nil {
		return t, err
	}

	switch {
	case t.kase.ClosedAt != nil:
		t.Refusal = "本办件已结束"
		return t, nil
	case t.kase.Version >= version:
		t.Refusal = fmt.Sprintf("本办件已按第 %d 版办理", t.kase.Version)
		return t, nil
	}

	if err := s.loadVersions(ctx, &t, version); err != nil {
		return t, err
	}
	form, err := s.Cases.Reader.CaseForm(ctx, number)
	if err != nil {
		return t, err
	}

	old, next := t.old, t.next
	if t.standard != nil {
		t.rerated, err = t.standard.Apply(ctx, s.Cases.FormReads, form, t.filer(), s.Clock.Now())
		if no := procedure.AsError(err); no != nil {
			t.Refusal = no.Message
			return t, nil
		}
		if err != nil {
			return t, err
		}
		old, form = t.standard.Rebased(), t.rerated.Form
	}

	t.fit, err = next.Refit(ctx, s.Cases.FormReads, old, form, t.filer(), s.Clock.Now())
	t.Refusal = t.fit.Refusal
	if procedure.AsError(err) != nil {
		t.Refusal = "已填表单与新版字段不匹配"
		return t, nil
	}

	return t, err
}

// dryRunMigration computes how a case would move to a version. If it cannot move, t.Refusal says why and
// the error is nil.
func (s *Service) dryRunMigration(ctx context.Context, number string, version int) (t migrationTrial, err error) {
	if t, err = s.refitCase(ctx, number, version); err != nil || t.Refusal != "" {
		return t, err
	}

	if t.standard != nil && t.kase.Correction != nil {
		t.Refusal = "本办件有一项更正待确认，处理后方可调整"
		t.isBusy = true
		return t, nil
	}

	old := t.old
	next := t.next
	fit := t.fit
	asking, cancel := context.WithTimeout(ctx, cases.SendBudget)
	defer cancel()

	if t.at, err = s.Cases.Engine.Position(asking, number); err != nil || t.at.Version != t.kase.Version {
		t.Refusal = "流程引擎未返回本办件的进度，请稍后重试"
		t.isUnanswered = true
		return t, ctx.Err()
	}

	t.at.Now = s.Clock.Now() // the workflow's time is that of its last step
	t.isBusy = t.at.Track == nil || t.at.Suspended || t.at.Paused || t.at.Changing
	t.Migration = migration.Migrate(old.Definition, next.Definition, t.at, fit)
	if t.Refusal == "" {
		t.readers = fit.Readers
	}

	t.argument = procedure.Migrating{
		From:       t.kase.Version,
		To:         version,
		Definition: next.Procedure.Definition,
		Text:       next.Text,
		Base:       t.kase.Seq,
	}

	t.argument.BeginsPeriodAmounts = t.next.Definition.HasPeriodAmounts() && !t.old.Definition.HasPeriodAmounts()
	t.argument.Form, err = json.Marshal(fit)
	return t, err
}
