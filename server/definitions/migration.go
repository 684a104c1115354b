package definitions

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file migrates running cases from older versions of a procedure's definition to the current one. An administrator
// gives an "order" that names the cases, and a second person may have to approve it.

// MigrationRequest orders running cases to move to the version in force.
type MigrationRequest struct {
	Version    int           `json:"version" doc:"the version in force, as the dry run has named it"`
	Cases      []string      `json:"cases" minItems:"1" maxItems:"2000"`
	Reason     string        `json:"reason" maxLength:"500" text:"lines"`
	NewReaders bool          `json:"new_readers,omitempty" doc:"whether the readers that the dry run names may read the private fields; absent: such cases stay"`
	From       calendar.Date `json:"from,omitzero" doc:"the first day of a new standard; absent: cases whose benefit is computed already stay"`
}

// MigrationReview is the second person's decision on an order. Its proposer can only take it back.
type MigrationReview struct {
	ID     string `json:"id" maxLength:"80"`
	Agree  bool   `json:"agree"`
	Reason string `json:"reason,omitempty" maxLength:"500" text:"lines" doc:"the reason for the decision; needed to decline"`
}

// MigrationView is the latest migration order of a definition. ID is empty if there has been none.
type MigrationView struct {
	ID         string                 `json:"id,omitempty"`
	State      record.MigrationState  `json:"state,omitempty" enum:"proposed,declined,running,waiting,finished"`
	Version    int                    `json:"version"`
	Reason     string                 `json:"reason"`
	By         string                 `json:"by"`
	At         time.Time              `json:"at,omitzero"`
	Confirmed  string                 `json:"confirmed,omitempty"`
	Declined   string                 `json:"declined,omitempty"`
	Cases      []record.MigrationCase `json:"cases"`
	MayConfirm bool                   `json:"may_confirm"`
	Mine       bool                   `json:"mine"`
	NewReaders bool                   `json:"new_readers,omitempty"`
	From       calendar.Date          `json:"from,omitzero" doc:"the first day of a new standard"`
	Awaited    []string               `json:"awaited,omitempty" doc:"the posts that have still to confirm it"`
}

func (s *Service) migrationView(ctx context.Context, m record.Migration) *rest.Reply[MigrationView] {
	who := access.From(ctx)
	mine := m.By.User == who.User.ID
	awaited := slicex.FilterMap(m.Approvals, func(a record.StandardApproval) (string, bool) {
		return describePost(a.Post), m.Awaits(a)
	})
	if s.isWaiting(m) {
		m.State = record.MigrationWaiting
	}

	return rest.Answer(MigrationView{
		ID:         m.ID,
		State:      m.State,
		Version:    m.Version,
		Reason:     m.Reason,
		By:         m.By.Name,
		At:         m.At,
		Confirmed:  m.Confirmed,
		Declined:   m.Declined,
		Cases:      m.Cases,
		NewReaders: m.NewReaders,
		Mine:       mine,
		From:       m.From,
		Awaited:    awaited,
		MayConfirm: m.State == record.MigrationProposed && !mine && who.Has(access.Reviewers...),
	})
}

// latestMigration returns a definition and its latest order to migrate running cases, which is the zero value
// if there is none.
func (s *Service) latestMigration(ctx context.Context, kind string) (loadedDefinition, record.Migration, error) {
	d, err := s.loadDefinition(ctx, kind)
	if err != nil {
		return d, record.Migration{}, err
	}
	m, err := s.Definitions.Migration(ctx, d.Kind)
	return d, m, err
}

func (s *Service) getMigration(ctx context.Context, in *rest.KindPath) (*rest.Reply[MigrationView], error) {
	_, m, err := s.latestMigration(ctx, in.Kind)
	return s.migrationView(ctx, m), err
}

// codeDeferred is the code of a refusal whose reason will pass.
const codeDeferred = "migrate.deferred"

var errNewerVersion = procedure.Conflictf("migrate.version", "本事项已发布新版本，请刷新后重新选择。")

// orderMigration stores an order to move running cases to the version in force; continueMigration moves them. Where an
// administrator, an operator and an auditor have been appointed, the order is only proposed to a second person.
func (s *Service) orderMigration(
	ctx context.Context, in *rest.KindBody[MigrationRequest],
) (*rest.Reply[MigrationView], error) {
	definition, last, err := s.latestMigration(ctx, in.Kind)
	if err != nil {
		return nil, err
	}

	who := access.From(ctx)
	migration := record.Migration{
		ID:           rand.Text(),
		Kind:         definition.Kind,
		Revision:     last.Revision,
		State:        record.MigrationRunning,
		Version:      definition.Version,
		Reason:       strings.TrimSpace(in.Body.Reason),
		By:           who.Actor(),
		At:           s.Clock.Now(),
		NewReaders:   in.Body.NewReaders,
		From:         in.Body.From,
		Arrears:      last.Arrears,
		EndedArrears: last.EndedArrears,
	}

	switch {
	case migration.Reason == "":
		return nil, procedure.Invalidf("reason.required", "请写明改按新版办理的理由。")
	case in.Body.Version != definition.Version:
		return nil, errNewerVersion
	case last.State == record.MigrationProposed || last.State == record.MigrationRunning:
		return nil, procedure.Conflictf("migrate.busy", "上一批办件尚待复核或尚未调整完毕，请先处理。")
	}

	running, err := s.Definitions.RunningCases(ctx, definition.Kind)
	if err != nil {
		return nil, err
	}

	numbers := slices.Compact(slices.Sorted(slices.Values(in.Body.Cases)))
	for _, number := range numbers {
		c := record.MigrationCase{Case: number}
		if len(number) > 60 || strings.ContainsRune(number, 0) {
			return nil, procedure.Invalidf("migrate.case", "办件编号有误。")
		}
		if !slices.ContainsFunc(running, func(o record.Case) bool { return o.Number == number }) {
			c.Refusal = "该办件不是本事项的在办件，可能已结束"
		}
		migration.Cases = append(migration.Cases, c)
	}

	second, err := s.Access.DutiesSeparated(ctx, who.Area)
	if err != nil {
		return nil, err
	}
	isOnlyStandard, err := s.askApprovers(ctx, &migration)
	if err != nil {
		return nil, err
	}

	what := "在办的改按第 %d 版办理"
	if second && !isOnlyStandard { // the approving posts are the second person of a new standard
		migration.State, what = record.MigrationProposed, "提请"+what
	}
	entry := definition.auditEntry(fmt.Sprintf(what, migration.Version))
	entry.Changes = []record.AuditChange{
		{Name: "理由", After: migration.Reason},
		{Name: "办件", After: strings.Join(numbers, "、")},
	}

	if len(migration.Approvals) > 0 {
		entry.Changes = append(entry.Changes, record.AuditChange{
			Name:  "新标准的执行日期",
			After: migration.From.String(),
		})
	}

	if migration.NewReaders {
		entry.Changes = append(entry.Changes, record.AuditChange{Name: "保密栏目", After: "同意新的办理人查看"})
	}
	return s.migrationView(ctx, migration), s.Definitions.SaveMigration(ctx, migration, entry)
}

// reviewMigration declines a proposed migration, or approves it so that continueMigration can move its cases. The
// proposer cannot approve. Declining a new standard that still waits withdraws it from the cases that have not moved.
func (s *Service) reviewMigration(
	ctx context.Context, in *rest.KindBody[MigrationReview],
) (*rest.Reply[MigrationView], error) {
	d, m, err := s.latestMigration(ctx, in.Kind)
	if err != nil {
		return nil, err
	}

	who := access.From(ctx)
	withdraws := s.isWaiting(m) && !in.Body.Agree
	switch {
	case m.ID != in.Body.ID || (m.State != record.MigrationProposed && !withdraws):
		return nil, procedure.Conflictf("definition.unproposed", "本批次已无需复核，请刷新后查看。")
	case !in.Body.Agree:
		m.State, m.Declined = record.MigrationDeclined, strings.TrimSpace(in.Body.Reason)
		if m.Declined == "" {
			return nil, procedure.Invalidf("reason.required", "请写明不同意的理由。")
		}
		if withdraws {
			m.Refuse("已撤回："+m.Declined, func(record.MigrationCase) bool { return true })
		}
		entry := d.auditEntry(fmt.Sprintf("不同意在办的改按第 %d 版办理", m.Version))
		entry.Changes = []record.AuditChange{{Name: "理由", After: m.Declined}}
		return s.migrationView(ctx, m), s.Definitions.SaveMigration(ctx, m, entry)
	case m.By.User == who.User.ID:
		return nil, procedure.Errorf(procedure.Forbidden, "definition.same_person",
			"须由另一位系统管理员或运行监控复核。")
	case m.Version != d.Version:
		return nil, errNewerVersion
	}

	err = s.Access.RequireTwoPeople(ctx, access.Step{Title: "改按新版办理"}, record.Act{User: m.By.User})
	if err != nil {
		return nil, err
	}
	m.State, m.Confirmed = record.MigrationRunning, who.User.Name
	return s.migrationView(ctx, m), s.Definitions.SaveMigration(ctx, m,
		d.auditEntry(fmt.Sprintf("同意在办的改按第 %d 版办理", m.Version)))
}

// continueMigration moves the next casesPerRequest cases of a running migration and saves the progress. No
// case is moved twice.
func (s *Service) continueMigration(ctx context.Context, in *rest.KindPath) (*rest.Reply[MigrationView], error) {
	_, m, err := s.latestMigration(ctx, in.Kind)
	if err != nil || m.State != record.MigrationRunning {
		return s.migrationView(ctx, m), err
	}
	m, err = s.moveCases(ctx, m, s.chooseNextCases(m, nil))
	return s.migrationView(ctx, m), err
}

// chooseNextCases returns some of m's cases that are ready and not in except, as pointers into m.Cases.
func (s *Service) chooseNextCases(m record.Migration, except map[string]bool) (next []*record.MigrationCase) {
	for i, c := range m.Cases {
		if len(next) < casesPerRequest && m.IsReady(c, s.today()) && !except[c.Case] {
			next = append(next, &m.Cases[i])
		}
	}
	return next
}

// moveCases moves the cases that chooseNextCases has returned, and returns the order as it is then. A case that fails
// stays ready, and is named in the error.
func (s *Service) moveCases(
	ctx context.Context, m record.Migration, next []*record.MigrationCase,
) (record.Migration, error) {
	arrears := make([][]procedure.Arrear, len(next))
	errs := make([]error, len(next))
	_ = runInParallel(len(next), func(i int) error {
		move := s.migrateCase
		if m.ApprovalOf(next[i].Case) != nil {
			move = s.applyStandard
		}
		arrears[i], errs[i] = move(ctx, m, next[i])
		return nil
	})

	var failed each.Error
	for i, c := range next {
		if no := procedure.AsError(errs[i]); no != nil {
			c.Refusal = no.Message
		} else if errs[i] != nil {
			failed.Add("办件 "+c.Case, errs[i])
		}

		for _, arrear := range arrears[i] {
			open := record.OpenArrear{Arrear: arrear, Case: c.Case, Since: s.Clock.Now()}
			m.Arrears.Add(open)
			if c.Ended {
				m.EndedArrears.Add(open)
			}
		}
	}

	m.FinishIfDone()
	err := s.Definitions.SaveMigration(context.WithoutCancel(ctx), m, record.AuditEntry{})
	if no := procedure.AsError(err); no != nil && no.Kind == procedure.Conflict { // another request was quicker
		return s.Definitions.Migration(ctx, m.Kind)
	}

	return m, cmp.Or(err, failed.OrNil())
}

// migrateCase moves one case to m's version, sets c.Moved, and returns the arrears of a new standard.
func (s *Service) migrateCase(
	ctx context.Context, m record.Migration, c *record.MigrationCase,
) ([]procedure.Arrear, error) {
	id := idempotency.SubKey(m.ID, c.Case)
	if c.TriedAt > 0 { // the earlier command keeps its refusal
		id = idempotency.SubKey(m.ID, fmt.Sprintf("%s-%d", c.Case, c.TriedAt))
	}
	stored, err := s.Cases.Reader.Command(ctx, id)
	if procedure.IsNotFound(err) {
		stored, err = s.submitMigration(ctx, m, c.Case, id)
	}

	if err != nil {
		return nil, err
	}
	if err := s.Cases.SendAndSettle(ctx, stored); err != nil {
		return nil, err
	}

	c.Moved = true
	return cmp.Or(stored.Migrating.Standard, &procedure.Standard{}).Arrears, nil
}

// submitMigration stores the command that moves one case, or returns why the case cannot move.
func (s *Service) submitMigration(
	ctx context.Context, m record.Migration, number, id string,
) (cmd record.Command, _ error) {
	t, err := s.dryRunMigration(ctx, number, m.Version)
	if err != nil {
		return cmd, err
	}

	approval := m.ApprovalOf(number)
	switch {
	case t.isUnanswered && approval != nil: // the job tries again
		return cmd, fmt.Errorf("the workflow of %s has not told its position", number)
	case t.Refusal != "" && t.isBusy:
		return cmd, procedure.Conflictf(codeDeferred, "%s", t.Refusal)
	case t.Refusal != "":
	case len(t.readers) > 0 && !m.NewReaders:
		t.Refusal = "新版扩大了保密字段的查看范围，本批次尚未确认此项变更：" + strings.Join(t.readers, "；")
	case t.standard != nil && approval != nil:
		cmd.Fields = t.rerated.Form
		if err := s.addStandard(ctx, &t, *approval, m.From); err != nil {
			return cmd, err
		}
	case t.rerated.IsAffected():
		t.Refusal = "新版调整了标准，但本批次未填写执行日期"
	}

	if t.Refusal != "" {
		return cmd, procedure.Conflictf("migrate.refused", "%s", t.Refusal)
	}
	if err := s.Definitions.ExtendPrivateFields(ctx, t.kase, m.Version); err != nil {
		return cmd, err
	}

	t.argument.Confirmed = m.Confirmed
	cmd.Opinion, cmd.Request = m.Reason, id
	cmd.Command = procedure.Command{
		ID:        id,
		Case:      number,
		Action:    procedure.ActMigrate,
		Actor:     m.By,
		At:        s.Clock.Now(),
		Head:      t.kase.Seq,
		Migrating: &t.argument,
	}

	cmd, _, err = s.Cases.Commands.SubmitCommand(ctx, cmd)
	return cmd, err
}

// runInParallel calls work for 0 to n-1, a few at a time, and returns the first error.
func runInParallel(n int, work func(i int) error) error {
	var g errgroup.Group
	g.SetLimit(5)
	for i := range n {
		g.Go(func() error { return work(i) })
	}
	return g.Wait()
}
