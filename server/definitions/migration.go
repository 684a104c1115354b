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

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// MigrationRequest orders running cases to move to the version in force.
type MigrationRequest struct {
	Version    int      `json:"version" doc:"the version in force, as the dry run has named it"`
	Cases      []string `json:"cases" minItems:"1" maxItems:"2000"`
	Reason     string   `json:"reason" maxLength:"500" text:"lines"`
	NewReaders bool     `json:"new_readers,omitempty" doc:"the readers that the dry run names may read the private fields; absent: such cases stay"`
}

// MigrationReview is the second person's decision on an order. Its proposer can only take it back.
type MigrationReview struct {
	ID     string `json:"id" maxLength:"80"`
	Agree  bool   `json:"agree"`
	Reason string `json:"reason,omitempty" maxLength:"500" text:"lines" doc:"needed to decline"`
}

// MigrationView is the latest migration order of a definition. ID is empty if there has been none.
type MigrationView struct {
	ID         string                 `json:"id,omitempty"`
	State      record.MigrationState  `json:"state,omitempty" enum:"proposed,declined,running,finished"`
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
}

func migrationView(ctx context.Context, m record.Migration) *rest.Reply[MigrationView] {
	who := access.From(ctx)
	mine := m.By.User == who.User.ID
	return rest.Answer(MigrationView{ID: m.ID, State: m.State, Version: m.Version, Reason: m.Reason, By: m.By.Name, At: m.At, Confirmed: m.Confirmed,
		Declined: m.Declined, Cases: m.Cases, NewReaders: m.NewReaders, Mine: mine,
		MayConfirm: m.State == record.MigrationProposed && !mine && who.Has(access.Reviewers...)})
}

// latestMigration returns a definition and its latest order to migrate running cases, which is the zero value if there is none.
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
	return migrationView(ctx, m), err
}

var errNewerVersion = procedure.Conflictf("migrate.version", "这个事项又发布了新的版本，请刷新以后重新选择。")

// orderMigration stores an order to move running cases to the version in force; continueMigration moves them. Where an
// administrator, an operator and an auditor have been appointed, the order is only proposed to a second person.
func (s *Service) orderMigration(ctx context.Context, in *rest.KindBody[MigrationRequest]) (*rest.Reply[MigrationView], error) {
	d, last, err := s.latestMigration(ctx, in.Kind)
	if err != nil {
		return nil, err
	}
	who := access.From(ctx)
	m := record.Migration{ID: rand.Text(), Kind: d.Kind, Revision: last.Revision, State: record.MigrationRunning, Version: d.Version,
		Reason: strings.TrimSpace(in.Body.Reason), By: who.Actor(), At: s.Clock.Now(), NewReaders: in.Body.NewReaders}
	switch {
	case m.Reason == "":
		return nil, procedure.Invalidf("reason.required", "请写明为什么要改按新版办理。")
	case in.Body.Version != d.Version:
		return nil, errNewerVersion
	case last.State == record.MigrationProposed || last.State == record.MigrationRunning:
		return nil, procedure.Conflictf("migrate.busy", "上一批还在等复核或者还没有改完，请先处理那一批。")
	}
	running, err := s.Definitions.RunningCases(ctx, d.Kind)
	if err != nil {
		return nil, err
	}
	numbers := slices.Compact(slices.Sorted(slices.Values(in.Body.Cases)))
	for _, number := range numbers {
		c := record.MigrationCase{Case: number}
		if len(number) > 60 || strings.ContainsRune(number, 0) {
			return nil, procedure.Invalidf("migrate.case", "办件编号不对。")
		}
		if !slices.ContainsFunc(running, func(o record.Case) bool { return o.Number == number }) {
			c.Refusal = "不是这个事项在办的办件，可能已经结束"
		}
		m.Cases = append(m.Cases, c)
	}
	second, err := s.Access.DutiesSeparated(ctx, who.Area)
	if err != nil {
		return nil, err
	}
	what := "在办的改按第 %d 版办理"
	if second {
		m.State, what = record.MigrationProposed, "提请"+what
	}
	entry := d.auditEntry(fmt.Sprintf(what, m.Version))
	entry.Changes = []record.AuditChange{{Name: "理由", After: m.Reason}, {Name: "办件", After: strings.Join(numbers, "、")}}
	if m.NewReaders {
		entry.Changes = append(entry.Changes, record.AuditChange{Name: "保密栏目", After: "同意新的办理人查看"})
	}
	return migrationView(ctx, m), s.Definitions.SaveMigration(ctx, m, entry)
}

// reviewMigration declines a proposed migration, or approves it so that continueMigration can move its cases. The proposer cannot approve.
func (s *Service) reviewMigration(ctx context.Context, in *rest.KindBody[MigrationReview]) (*rest.Reply[MigrationView], error) {
	d, m, err := s.latestMigration(ctx, in.Kind)
	if err != nil {
		return nil, err
	}
	who := access.From(ctx)
	switch {
	case m.ID != in.Body.ID || m.State != record.MigrationProposed:
		return nil, procedure.Conflictf("definition.unproposed", "这一批已经不在等复核，请刷新以后再看。")
	case !in.Body.Agree:
		m.State, m.Declined = record.MigrationDeclined, strings.TrimSpace(in.Body.Reason)
		if m.Declined == "" {
			return nil, procedure.Invalidf("reason.required", "请写明为什么不同意。")
		}
		entry := d.auditEntry(fmt.Sprintf("不同意在办的改按第 %d 版办理", m.Version))
		entry.Changes = []record.AuditChange{{Name: "理由", After: m.Declined}}
		return migrationView(ctx, m), s.Definitions.SaveMigration(ctx, m, entry)
	case m.By.User == who.User.ID:
		return nil, procedure.Errorf(procedure.Forbidden, "definition.same_person", "须由另一位系统管理员或运行监控复核。")
	case m.Version != d.Version:
		return nil, errNewerVersion
	}
	if err := s.Access.RequireTwoPeople(ctx, access.Step{Title: "改按新版办理"}, record.Act{User: m.By.User}); err != nil {
		return nil, err
	}
	m.State, m.Confirmed = record.MigrationRunning, who.User.Name
	return migrationView(ctx, m), s.Definitions.SaveMigration(ctx, m, d.auditEntry(fmt.Sprintf("同意在办的改按第 %d 版办理", m.Version)))
}

// continueMigration moves the next casesPerRequest cases of a running migration and saves the progress. No case is moved twice.
func (s *Service) continueMigration(ctx context.Context, in *rest.KindPath) (*rest.Reply[MigrationView], error) {
	_, m, err := s.latestMigration(ctx, in.Kind)
	if err != nil || m.State != record.MigrationRunning {
		return migrationView(ctx, m), err
	}
	var next []*record.MigrationCase
	for i := range m.Cases {
		if m.Cases[i].Pending() && len(next) < casesPerRequest {
			next = append(next, &m.Cases[i])
		}
	}
	failed := runInParallel(len(next), func(i int) error { return s.migrateCase(ctx, m, next[i]) })
	if !slices.ContainsFunc(m.Cases, record.MigrationCase.Pending) {
		m.State = record.MigrationFinished
	}
	err = s.Definitions.SaveMigration(context.WithoutCancel(ctx), m, record.AuditEntry{})
	if no := procedure.AsError(err); no != nil && no.Kind == procedure.Conflict { // another request was quicker
		return s.getMigration(ctx, in)
	}
	return migrationView(ctx, m), cmp.Or(err, failed)
}

// migrateCase moves one case to m's version and sets c.Moved, or c.Refusal if the case cannot move. A refusal is not an error.
func (s *Service) migrateCase(ctx context.Context, m record.Migration, c *record.MigrationCase) error {
	id := idempotency.SubKey(m.ID, c.Case)
	stored, err := s.Cases.Reader.Command(ctx, id)
	if procedure.IsNotFound(err) {
		var t migrationTrial
		if t, err = s.dryRunMigration(ctx, c.Case, m.Version); err != nil {
			return err
		}
		if len(t.readers) > 0 && !m.NewReaders {
			t.Refusal = "按新版，保密栏目会让更多的人看到，这一批没有同意：" + strings.Join(t.readers, "；")
		}
		if c.Refusal = t.Refusal; c.Refusal != "" {
			return nil
		}
		if err := s.Definitions.ExtendPrivateFields(ctx, t.kase, m.Version); err != nil {
			return err
		}
		t.argument.Confirmed = m.Confirmed
		stored, _, err = s.Cases.Commands.SubmitCommand(ctx, record.Command{Opinion: m.Reason, Request: id, Command: procedure.Command{
			ID: id, Case: c.Case, Action: procedure.ActMigrate, Actor: m.By, At: s.Clock.Now(), Head: t.kase.Seq, Migrating: &t.argument}})
	}
	if err != nil {
		return err
	}
	err = s.Cases.SendAndSettle(ctx, stored)
	if no := procedure.AsError(err); no != nil {
		c.Refusal = no.Message
		return nil
	}
	c.Moved = err == nil
	return err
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
