package access

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Some steps, such as confirming a count, need two different people. Two accounts do not prove that, because whoever
// created or reset an account could sign in to it, and so "controls" it. This file refuses such a step, or flags it
// on the case, when one person controls both accounts.

// CodeSamePerson is the code of the refusal of a two-person step whose accounts one person controls.
const CodeSamePerson = "account.same_person"

// Strictness says when a step is refused because one person controls both of its accounts.
type Strictness int

// The levels of strictness.
const (
	RefuseAlways Strictness = iota // counts, ballots, reviews
	RefuseResets                   // joint signing, approval of a colleague's work, call-back: new accounts pass
	RefuseNever                    // approval of an application
)

// Step is an action that needs two different people.
type Step struct {
	Title      string
	Case       string // case number; may be empty
	Unit       string // where it happens; empty: in the session's area
	Strictness Strictness
}

// refuses reports whether the step's strictness forbids two accounts that share these controls.
func (s Step) refuses(shared []record.Control) bool {
	return s.Strictness == RefuseAlways || (s.Strictness == RefuseResets && record.AnyReset(shared))
}

// RequireTwoPeople calls CheckStep, which may refuse a step because one person controls the session's account and that
// of an earlier act, and then MarkStep. It writes, and must not be called inside a transaction.
func (dir *Directory) RequireTwoPeople(ctx context.Context, step Step, earlier ...record.Act) error {
	shared, err := dir.CheckStep(ctx, step, earlier...)
	if err != nil {
		return err
	}
	return dir.MarkStep(ctx, step, shared)
}

// CheckStep refuses a step, and asks the officers to verify the accounts, if one person controls the session's account
// and that of an earlier act. If step.Strictness allows that, or DutiesSeparated is false so that nobody could verify,
// it returns the shared controls instead: pass them to MarkStep once the step is done. It skips acts of the session's
// own account; the caller must refuse those.
func (dir *Directory) CheckStep(ctx context.Context, step Step, earlier ...record.Act) ([]record.Control, error) {
	if len(earlier) == 0 {
		return nil, nil
	}

	area, err := dir.AreaOfUnit(ctx, step.Unit)
	if err != nil {
		return nil, err
	}
	own := record.Act{User: From(ctx).User.ID}
	users := []string{own.User}
	for _, act := range earlier {
		users = append(users, act.User)
	}

	controls, err := dir.Reader.Controls(ctx, users...)
	if err != nil {
		return nil, err
	}

	second := dir.findControllers(controls, area, own)
	var shared []record.Control
	for _, act := range earlier {
		if act.User == own.User { // the caller checks for the same account, with its own rule and message
			continue
		}
		through, _ := second.SharedWith(dir.findControllers(controls, area, act))
		shared = append(shared, through...)
	}

	shared = DistinctControls(shared)
	if len(shared) == 0 || !step.refuses(shared) {
		return shared, nil
	}
	separated, err := dir.DutiesSeparated(ctx, area)
	if err != nil || !separated {
		return shared, err
	}

	return nil, dir.refuseStep(ctx, step, area, shared)
}

// MarkStep records in the audit log and on the case that a step passed although one person controlled both accounts
// through the controls in shared. It does nothing without any. A control that comes from creating an account is put on
// the case only with RefuseAlways.
func (dir *Directory) MarkStep(ctx context.Context, step Step, shared []record.Control) error {
	if len(shared) == 0 {
		return nil
	}

	area, err := dir.AreaOfUnit(ctx, step.Unit)
	if err != nil {
		return err
	}

	entry := record.AuditEntry{
		Kind:    record.AuditAccount,
		What:    "用同一人经手的账号办理「" + step.Title + "」",
		Thing:   step.Case,
		Name:    step.Case,
		Area:    area,
		Changes: []record.AuditChange{{Name: "还没有核实本人的账号", After: DescribeControls(shared)}},
	}
	if err := dir.Controls.WriteDailyAudit(ctx, entry); err != nil {
		return err
	}

	var marks []record.ControlMark
	for _, c := range shared {
		if !c.Initial || step.Strictness == RefuseAlways {
			marks = append(marks, record.ControlMark{Step: step.Title, Control: c})
		}
	}

	if step.Case == "" || len(marks) == 0 {
		return nil
	}
	return dir.Controls.MarkControls(ctx, step.Case, marks)
}

// WithTwoPeople runs write as the second half of a two-person step. Whenever write fails with a
// record.UncheckedError, which names the first person, it calls CheckStep for that person and runs write again. It
// calls MarkStep only if write succeeds.
func (dir *Directory) WithTwoPeople(ctx context.Context, step Step, write func(context.Context) error) error {
	var checked []record.Act
	var shared []record.Control
	for {
		err := write(record.WithChecked(ctx, checked))
		if err == nil { // also if the client has gone
			return dir.MarkStep(context.WithoutCancel(ctx), step, DistinctControls(shared))
		}
		unchecked, ok := errors.AsType[*record.UncheckedError](err)
		if !ok {
			return err
		}
		more, err := dir.CheckStep(ctx, step, unchecked.First)
		if err != nil {
			return err
		}
		checked, shared = append(checked, unchecked.First), append(shared, more...)
	}
}

// AreaOfUnit returns the area to which a unit belongs, or that of the session if the unit is unknown.
func (dir *Directory) AreaOfUnit(ctx context.Context, unit string) (string, error) {
	units, err := dir.Units(ctx)
	if u, known := units[unit]; known {
		return record.AreaOf(u), err
	}
	return From(ctx).Area, err
}

// refuseStep notifies the officers who can verify the accounts, once a day for the same accounts, and
// returns the refusal.
func (dir *Directory) refuseStep(ctx context.Context, step Step, area string, shared []record.Control) error {
	officers, err := dir.OfficersOf(ctx, area, dir.Clock.Today())
	if err != nil {
		return err
	}

	unverified := slices.DeleteFunc(slices.Clone(shared), func(c record.Control) bool { return !c.Cleared.IsZero() })
	if step.Strictness == RefuseResets && record.AnyReset(unverified) { // the step admits the new accounts
		unverified = slices.DeleteFunc(unverified, func(c record.Control) bool { return c.Initial })
	}
	for _, c := range shared {
		officers = slices.DeleteFunc(officers, func(p record.Post) bool { return p.User == c.By })
	}

	var users, names []string
	for _, c := range unverified {
		if !slices.Contains(users, c.User) {
			users, names = append(users, c.User), append(names, c.Name)
		}
	}

	way := "请审计或运行监控人员在「管理」的「身份核实」中确认" + strings.Join(names, "、") +
		"的账号由本人使用（已通知核实人员）后重试，或改由其他人员办理。"
	switch {
	case len(users) == 0:
		way, officers = "请改由其他人员办理。", nil
	case len(officers) == 0:
		way = "暂无可核实账号的审计或运行监控人员。请运维人员使用 gongzhi user add 添加核实人员，或改由其他人员办理。"
	}

	source := "verify." + dir.Clock.Today() + "." + Fingerprint(strings.Join(users, " "))
	err = dir.Controls.AskToVerify(ctx, officers, source, step.Title, strings.Join(names, "、"), dir.Clock.Now())
	return cmp.Or(err, error(procedure.Conflictf(CodeSamePerson,
		"「%s」须由两人办理，尚未确认两个账号分属不同人员：%s。%s", step.Title, DescribeControls(shared), way)))
}
