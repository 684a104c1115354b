package opsstore

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/rules"
)

type proposalRow struct {
	ID       string  `gorm:"primaryKey"`
	Incident *string // nil if the proposal is about one case, or about rules, posts or accounts
	Area     string
	State    string
	ByUser   string
	Second   string
	At       int64
	Body     string
	Request  string
}

func (proposalRow) TableName() string { return "proposals" }

// storedProposal is the stored JSON of a proposal, with the fields that the API omits.
type storedProposal struct {
	ops.Proposal
	Post    string   `json:"post"`
	Recused []string `json:"recused,omitempty"`
}

func (r proposalRow) proposal() (ops.Proposal, error) {
	k, err := db.Decode[storedProposal](r.Body)
	k.Proposal.Post = k.Post
	k.Area = r.Area
	k.Order = json.RawMessage(r.Request)
	k.Proposal.Recused = k.Recused
	return k.Proposal, err
}

// Codes of proposals.
const (
	CodeProposal = "remedy.unknown"
	CodeDecided  = "remedy.decided"
	CodeSame     = "remedy.same_person"
)

// Propose stores and audits a remedy or change that needs a second person's approval, and locks the claims in ctx
// (store.LockClaims). It notifies the officers who can approve p, unless p is about an incident. It does nothing if a
// proposal with that id exists.
func (s *Store) Propose(ctx context.Context, p ops.Proposal) error {
	p.At = db.Clean(p.At)
	body, err := db.Encode(storedProposal{Proposal: p, Post: p.Post, Recused: p.Recused})
	if err != nil {
		return err
	}

	row := proposalRow{
		ID:      p.ID,
		Area:    p.Area,
		State:   string(p.State),
		ByUser:  p.By,
		At:      db.Micros(p.At),
		Body:    body,
		Request: string(p.Order),
	}

	if p.Incident != "" {
		row.Incident = &p.Incident
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		made := db.Once(tx, "id").Create(&row)
		if made.Error != nil || made.RowsAffected == 0 {
			return db.ErrorOf(made, "keep the proposal")
		}
		if err := store.LockDeclaredClaims(tx); err != nil {
			return err
		}
		if p.Incident == "" {
			if err := notifyConfirmers(tx, p); err != nil {
				return err
			}
		}
		return store.Audit(tx, newProposalAuditEntry("提出", p))
	})
}

func newProposalAuditEntry(what string, p ops.Proposal) record.AuditEntry {
	return record.AuditEntry{
		Kind:    record.AuditOperation,
		What:    what + "「" + p.Label + "」",
		Thing:   p.ID,
		Name:    p.Sentence,
		Changes: store.AppendChange(store.AppendChange(nil, "理由", "", p.Reason), "复核意见", "", p.Opinion),
	}
}

// Proposals lists up to limit of an area's proposals in a state that follow the id after: pending ones oldest first,
// others newest first.
func (r *Reader) Proposals(
	ctx context.Context, area string, state ops.ProposalState, after string, limit int,
) ([]ops.Proposal, error) {
	than, direction := "<", " DESC"
	if state == ops.Pending {
		than, direction = ">", ""
	}
	q := proposalsInArea(r.db.Read(ctx), area).
		Where("state = ?", string(state)).
		Order("at" + direction + ", id" + direction).
		Limit(limit)

	if after != "" { // it may have been decided since: its place stays
		last, err := readProposalRow(r.db.Read(ctx), area, after)
		if err != nil {
			return nil, err
		}
		q = q.Where("(at, id) "+than+" (?, ?)", last.At, last.ID)
	}

	return db.List(q, "the proposals", proposalRow.proposal)
}

// Proposal returns a proposal that an area sees. It returns CodeProposal for an invisible or unknown one.
func (r *Reader) Proposal(ctx context.Context, area, id string) (ops.Proposal, error) {
	row, err := readProposalRow(r.db.Read(ctx), area, id)
	if err != nil {
		return ops.Proposal{}, err
	}
	return row.proposal()
}

// proposalsInArea limits a query to the proposals about incidents that area sees, and the proposals without an
// incident under that path.
func proposalsInArea(q *gorm.DB, area string) *gorm.DB {
	return q.Where("(incident IN (?) OR incident IS NULL AND area >= ? AND area < ?)",
		incidentsInArea(db.Fresh(q).Table("incidents").Select("id"), area), area, area+string(db.MaxRune))
}

func readProposalRow(q *gorm.DB, area, id string) (proposalRow, error) {
	return db.One[proposalRow](proposalsInArea(q, area).Where("id = ?", id), "the proposal",
		db.NotFound(CodeProposal, "未找到该待复核的处置"))
}

// DecideProposal records that the user by, called name, confirms or declines a proposal, and applies a confirmed change
// to officers or rules. It refuses the proposer, and a decided proposal unless the same user repeats the same decision.
func (s *Store) DecideProposal(
	ctx context.Context, area, id string, state ops.ProposalState, by, name, opinion string, at time.Time,
) (p ops.Proposal, err error) {
	at = db.Clean(at)
	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		row, err := readProposalRow(db.ForUpdate(tx), area, id)
		if err != nil {
			return err
		}
		if p, err = row.proposal(); err != nil {
			return err
		}

		switch {
		case p.State != ops.Pending && p.Second == by && p.State == state: // the same again
			return nil
		case p.State != ops.Pending:
			return db.Conflict(CodeDecided, "%s已完成复核", p.Named)
		case by == row.ByUser:
			return db.Conflict(CodeSame, "提出人不得复核本人提出的处置，请由他人确认")
		}

		p.State = state
		p.Second = by
		p.Named = name
		p.Opinion = opinion
		p.Decided = &at
		body, err := db.Encode(storedProposal{Proposal: p, Post: p.Post, Recused: p.Recused})
		if err != nil {
			return err
		}

		if !p.IsRepair() {
			if row.Request, err = s.people.SettleProposedChange(tx, row.Request, p); err != nil {
				return err
			}
		}

		err = tx.Model(&proposalRow{ID: id}).Select("state", "second", "body", "request").
			Updates(proposalRow{State: string(state), Second: by, Body: body, Request: row.Request}).Error
		if err != nil {
			return fmt.Errorf("decide the proposal: %w", err)
		}

		what := "复核同意"
		if state == ops.Declined {
			what = "复核不同意"
		}
		return store.Audit(tx, newProposalAuditEntry(what, p))
	})
	return p, err
}

// notifyConfirmers notifies the officers who can be the second person for a proposal without an incident.
func notifyConfirmers(tx *gorm.DB, p ops.Proposal) error {
	roles := procedure.SeparatedRoles()
	if p.IsRepair() {
		roles = []procedure.Role{procedure.Operator, procedure.Supervision}
	}
	officers, err := store.OfficersOver(tx, p.Area, p.At, roles...)
	if err != nil {
		return err
	}

	for _, to := range officers {
		if to.User == p.By || slices.Contains(p.Recused, to.User) {
			continue
		}
		m := notify.Message{
			Source: "proposal." + p.ID,
			Kind:   notify.Review,
			At:     p.At,
			Title:  p.Label,
			From:   p.ByName,
			To:     to,
		}
		if err := store.EnqueueInTx(tx, m); err != nil {
			return err
		}
	}

	return nil
}

// RuleProposal returns the pending proposal for a version of a district's rules, or else a decided one, with the
// proposed rules. The proposal is nil if there is none.
func (r *Reader) RuleProposal(
	ctx context.Context, district string, version int,
) (*ops.Proposal, rules.District, error) {
	var rows []proposalRow
	// Sorting by state in descending order puts "pending" first, because it is the last state in alphabetical order.
	err := r.db.Read(ctx).
		Where("incident IS NULL AND request LIKE ?", jsonlike.ProposalOfRules()).
		Order("state DESC, at DESC, id DESC").
		Find(&rows).Error
	if err != nil {
		return nil, rules.District{}, fmt.Errorf("read the proposals of rules: %w", err)
	}

	for _, row := range rows {
		w, err := db.Decode[record.Watched](row.Request)
		if err != nil {
			return nil, rules.District{}, err
		}
		if w.Rules.District == district && w.Rules.Version == version {
			p, err := row.proposal()
			return &p, w.Rules.Rules, err
		}
	}

	return nil, rules.District{}, nil
}

// WithdrawProposal declines and audits a pending proposal of any area on behalf of the person called name. It
// refuses a decided one.
func (s *Store) WithdrawProposal(ctx context.Context, id, name string) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		row, err := readProposalRow(db.ForUpdate(tx), "", id)
		if err != nil {
			return err
		}
		return s.withdraw(tx, row, name)
	})
}

// withdraw declines a pending proposal in the name of the user who withdraws it, and audits that. It
// refuses a decided one.
func (s *Store) withdraw(tx *gorm.DB, row proposalRow, name string) error {
	p, err := row.proposal()
	if err != nil {
		return err
	}
	if p.State != ops.Pending {
		return db.Conflict(CodeDecided, "%s已处理该项", p.Named)
	}

	p.State = ops.Declined
	p.Named = name
	p.Decided = new(db.Clean(s.core.EngineTime()))
	body, err := db.Encode(storedProposal{Proposal: p, Post: p.Post, Recused: p.Recused})
	if err != nil {
		return err
	}

	err = tx.Model(&proposalRow{ID: row.ID}).Select("state", "body").
		Updates(proposalRow{State: string(p.State), Body: body}).Error
	if err != nil {
		return fmt.Errorf("withdraw the proposal: %w", err)
	}

	return store.Audit(tx, newProposalAuditEntry("撤回", p))
}
