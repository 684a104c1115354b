package definitions

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file has the handlers for a change of a benefit's "standard", the rates from which its payments are computed.
// The officials who approve the benefit confirm the new rates for their cases. Arrears are the differences for payments
// that were made at the old rates when the new ones already applied.

// StandardView is what the new standard of a benefit asks of the caller: a confirmation, or the payment of arrears.
type StandardView struct {
	Name    string         `json:"name" doc:"the name of the procedure; empty if nothing is asked"`
	Order   *StandardOrder `json:"order,omitempty" doc:"the order that waits for the caller's confirmation"`
	Arrears []ArrearRow    `json:"arrears"`
	Waiting []StandardCase `json:"waiting,omitempty" doc:"the cases that have not moved to the confirmed standard yet, so their arrears are not listed"`
}

// StandardOrder is a new standard with the cases that the caller approves.
type StandardOrder struct {
	ID      string         `json:"id"`
	By      string         `json:"by"`
	Reason  string         `json:"reason"`
	From    calendar.Date  `json:"from"`
	Figures []string       `json:"figures"`
	Cases   []StandardCase `json:"cases"`
	Ended   int            `json:"ended,omitempty" doc:"the number of the cases that have ended, and only have arrears"`
	Arrears []ArrearAmount `json:"arrears,omitempty" doc:"the arrears that a confirmation would add today"`
}

// StandardCase says what a new standard means for a case.
type StandardCase struct {
	Case  string `json:"case"`
	Title string `json:"title,omitempty" doc:"the title of the case; absent if the caller does not see it"`
	Text  string `json:"text,omitempty"`
}

// ArrearRow is an open arrear.
type ArrearRow struct {
	StandardCase
	ID string `json:"id" doc:"the id of the arrear, which changes with the amount"`
	ArrearAmount
}

// ArrearAmount is the sum of an arrear.
type ArrearAmount struct {
	Fen      int64 `json:"fen" doc:"the amount in fen; negative if too much was paid"`
	Periodic bool  `json:"periodic,omitempty" doc:"whether the amount is owed for each period that was paid elsewhere"`
}

// ArrearsSettlement records that some arrears are settled.
type ArrearsSettlement struct {
	Arrears []string `json:"arrears" minItems:"1" maxItems:"20000" doc:"the ids of the arrears"`
	Note    string   `json:"note" maxLength:"500" text:"lines"`
}

func arrearID(a record.OpenArrear) string {
	return fmt.Sprintf("%s/%d/%s/%s/%s/%d/%d", a.Case, a.Payment, a.Day, a.Until, a.Field, a.Was, a.Is)
}

func describePost(h procedure.Holder) string {
	return h.UnitName + "的" + cmp.Or(h.RoleName, h.Role.Title())
}

// findOwnApprovals returns the approvals of m that wait for the caller, each with the actor as which he would give it.
func (acting actingPosts) findOwnApprovals(
	who *access.Principal, m record.Migration,
) map[*record.StandardApproval]procedure.Actor {
	own := map[*record.StandardApproval]procedure.Actor{}
	for i, a := range m.Approvals {
		if by, holds := who.ActorFor(acting[a.Post], m.Kind); holds && m.Awaits(a) {
			own[&m.Approvals[i]] = by
		}
	}
	return own
}

func (acting actingPosts) listOwnArrears(who *access.Principal, m record.Migration) []record.OpenArrear {
	return slicex.Filter(m.Arrears, func(a record.OpenArrear) bool {
		_, holds := who.ActorFor(acting[a.Payer], m.Kind)
		return holds
	})
}

func (s *Service) loadOrder(ctx context.Context, kind string) (record.Migration, actingPosts, error) {
	m, err := s.Definitions.Migration(ctx, procedure.Kind(kind))
	if err != nil {
		return m, nil, err
	}
	acting, err := s.findActingPosts(ctx, m, awaited.DutyFilter{})
	return m, acting, err
}

func (s *Service) getStandard(ctx context.Context, in *rest.KindPath) (*rest.Reply[StandardView], error) {
	m, acting, err := s.loadOrder(ctx, in.Kind)
	if err != nil {
		return nil, err
	}

	who := access.From(ctx)
	var view StandardView
	changes := map[string]string{}
	approvers := map[string]procedure.Actor{}
	for approval, by := range acting.findOwnApprovals(who, m) {
		for number, change := range approval.Cases {
			changes[number], approvers[number] = change, by
		}
		view.Order = &StandardOrder{ID: m.ID, By: m.By.Name, Reason: m.Reason, From: m.From, Figures: m.Figures}
	}

	for _, number := range slices.Sorted(maps.Keys(changes)) {
		row, err := s.describeVisibleCase(ctx, who.ScopeAs(approvers[number]), number, changes[number])
		if err != nil {
			return nil, err
		}
		view.Order.Cases = append(view.Order.Cases, row)
		if err := s.forecastArrears(ctx, m, number, view.Order); err != nil {
			return nil, err
		}
	}

	arrears := acting.listOwnArrears(who, m)
	texts, err := s.Cases.DescribeArrears(ctx, m.Kind, arrears)
	if err != nil {
		return nil, err
	}
	for i, a := range arrears {
		by, _ := who.ActorFor(acting[a.Payer], m.Kind)
		row, err := s.describeVisibleCase(ctx, who.ScopeAs(by), a.Case, a.Title+"："+texts[i])
		if err != nil {
			return nil, err
		}
		view.Arrears = append(view.Arrears, ArrearRow{
			StandardCase: row,
			ID:           arrearID(a),
			ArrearAmount: amountOf(a.Arrear),
		})
	}

	if view.Waiting, err = s.listOverdueCases(ctx, m); err != nil {
		return nil, err
	}
	if view.Order != nil || len(view.Arrears)+len(view.Waiting) > 0 {
		p, _ := s.Cases.Procedure(m.Kind)
		view.Name = p.Name
	}

	return rest.Answer(view), nil
}

// describeVisibleCase returns only the number of a case that a scope does not see.
func (s *Service) describeVisibleCase(
	ctx context.Context, scope record.Scope, number, text string,
) (StandardCase, error) {
	c, err := s.Cases.Reader.Case(ctx, scope, number)
	if procedure.IsNotFound(err) {
		return StandardCase{Case: number}, nil
	}
	return StandardCase{Case: number, Title: c.Title, Text: text + describeEnd(c)}, err
}

func (s *Service) standardAuditEntry(m record.Migration, what string, changes ...record.AuditChange) record.AuditEntry {
	p, _ := s.Cases.Procedure(m.Kind)
	return record.AuditEntry{
		Kind:    record.AuditDefinition,
		What:    what,
		Thing:   string(m.Kind),
		Name:    p.Name,
		Changes: changes,
	}
}

// confirmStandard confirms or refuses a new standard for all cases that the caller's posts approve.
func (s *Service) confirmStandard(
	ctx context.Context, in *rest.KindBody[MigrationReview],
) (*rest.Reply[StandardView], error) {
	m, acting, err := s.loadOrder(ctx, in.Kind)
	if err != nil {
		return nil, err
	}

	own := acting.findOwnApprovals(access.From(ctx), m)
	if m.ID != in.Body.ID || len(own) == 0 {
		return nil, procedure.Errorf(procedure.NotFound, "standard.unasked",
			"暂无待您确认的新标准，可能已由他人处理或已撤回。请刷新后查看。")
	}

	reason := strings.TrimSpace(in.Body.Reason)
	if !in.Body.Agree && reason == "" {
		return nil, procedure.Invalidf("reason.required", "请写明不同意的理由。")
	}
	entry := s.standardAuditEntry(m, procedure.StandardStep, record.AuditChange{
		Name:  "标准",
		After: strings.Join(m.Figures, "；"),
	})

	for approval, by := range own {
		if !in.Body.Agree {
			m.Refuse(by.Title()+"不同意新标准："+reason, func(c record.MigrationCase) bool {
				return approval.Cases[c.Case] != ""
			})
			entry = s.standardAuditEntry(m, "不同意新标准", record.AuditChange{Name: "理由", After: reason})
			continue
		}
		if err := s.requireOtherThanAuthor(ctx, m, by); err != nil {
			return nil, err
		}
		approval.By, approval.At = &by, s.Clock.Now()
	}

	if err := s.Definitions.SaveMigration(ctx, m, entry); err != nil {
		return nil, err
	}
	moving, cancel := context.WithTimeout(ctx, cases.SendBudget)
	defer cancel()

	_ = s.moveReadyCases(moving, m.Kind) // the confirmation stands; the job moves the rest, and reports what fails
	return s.getStandard(ctx, &rest.KindPath{Kind: in.Kind})
}

// requireOtherThanAuthor refuses the confirmation by the administrator who has given the order or
// published its version.
func (s *Service) requireOtherThanAuthor(ctx context.Context, m record.Migration, by procedure.Actor) error {
	versions, err := s.Definitions.DefinitionVersions(ctx, m.Kind)
	if err != nil {
		return err
	}
	// a version keeps only the name
	isOwn := func(v record.DefinitionVersion) bool { return v.Version == m.Version && v.By == by.Name }
	hasPublished := access.From(ctx).Has(procedure.Admin) && slices.ContainsFunc(versions, isOwn)
	if hasPublished || by.User == m.By.User || by.For == m.By.User {
		return procedure.Errorf(procedure.Forbidden, "standard.author", "新标准由您填写，须由本岗位的其他人员确认。")
	}
	step := access.Step{Title: procedure.StandardStep, Unit: by.Unit, Strictness: access.RefuseNever}
	return s.Access.RequireTwoPeople(ctx, step, record.Act{User: m.By.User})
}

// settleArrears moves some of the caller's arrears from his list to the audit log.
func (s *Service) settleArrears(
	ctx context.Context, in *rest.KindBody[ArrearsSettlement],
) (*rest.Reply[StandardView], error) {
	m, acting, err := s.loadOrder(ctx, in.Kind)
	if err != nil {
		return nil, err
	}

	isNamed := func(a record.OpenArrear) bool { return slices.Contains(in.Body.Arrears, arrearID(a)) }
	settled := slicex.Filter(acting.listOwnArrears(access.From(ctx), m), isNamed)
	if len(settled) != len(in.Body.Arrears) {
		return nil, procedure.Errorf(procedure.NotFound, "standard.arrears", "补发清单已变更，请刷新后查看。")
	}

	note := strings.TrimSpace(in.Body.Note)
	if note == "" {
		return nil, procedure.Invalidf("settlement.note", "请写明付款日期和凭证号；无需付款的，请写明原因。")
	}
	texts, err := s.Cases.DescribeArrears(ctx, m.Kind, settled)
	if err != nil {
		return nil, err
	}
	entry := s.standardAuditEntry(m, "登记差额已经结清", record.AuditChange{Name: "办理情况", After: note})
	for i, a := range settled {
		entry.Changes = append(entry.Changes, record.AuditChange{Name: a.Case, After: texts[i]})
	}

	m.Arrears = slices.DeleteFunc(m.Arrears, isNamed)
	if err := s.Definitions.SaveMigration(ctx, m, entry); err != nil {
		return nil, err
	}
	return s.getStandard(ctx, &rest.KindPath{Kind: in.Kind})
}
