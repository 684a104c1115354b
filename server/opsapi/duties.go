package opsapi

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"path"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file derives the duties to approve, as the second person, a proposed change or a batch of repairs. A duty is
// work that somebody owes although no workflow task asks for it.

// draftWatchedDays is for how many days an unapproved batch is listed as a duty. The limit is needed because a batch
// cannot be declined: one that is not wanted stays a draft.
const draftWatchedDays = 30

func (s *Service) dutySources() []awaited.DutySource {
	return []awaited.DutySource{
		{Roles: slices.Concat(procedure.SeparatedRoles(), access.Confirmers), List: s.listProposalDuties},
		{Roles: access.Confirmers, List: s.listBatchDuties},
	}
}

// listProposalDuties returns a duty for each proposal that waits for a second person. If one proposal cannot be read,
// the others are still listed.
func (s *Service) listProposalDuties(ctx context.Context, _ awaited.DutyFilter) ([]awaited.Duty, error) {
	pending, err := s.Proposals.Proposals(ctx, "/", ops.Pending, "", math.MaxInt32)
	if err != nil {
		return nil, err
	}

	name := func(p ops.Proposal) string { return "待复核的事项 " + p.ID }
	return each.Collect(ctx, pending, name, func(p ops.Proposal) ([]awaited.Duty, error) {
		if hasLapsed, err := s.hasLapsed(ctx, p); err != nil || hasLapsed {
			return nil, err
		}
		d, err := s.newProposalDuty(ctx, p)
		if err != nil {
			return nil, err
		}
		return []awaited.Duty{d}, nil
	})
}

// newProposalDuty returns the duty of those whom checkDecider lets decide a proposal.
func (s *Service) newProposalDuty(ctx context.Context, p ops.Proposal) (awaited.Duty, error) {
	d := awaited.Duty{
		Key:       "proposal/" + p.ID,
		Title:     "第二人复核",
		Matter:    p.Label,
		Note:      p.ByName + "提出：" + p.Sentence,
		Page:      "/ops",
		Except:    append([]string{p.By}, p.Recused...),
		Since:     p.At,
		Pressing:  true,
		Announced: p.Incident == "",
	}

	by, err := s.Reader.Post(ctx, p.Post)
	if err != nil && !procedure.IsNotFound(err) {
		return d, err
	}
	unit := by.Unit
	if p.Area != "" {
		unit = path.Base(p.Area)
	}

	roles := access.Confirmers
	if !p.IsRepair() {
		var w record.Watched
		if err := json.Unmarshal(p.Order, &w); err != nil {
			return d, fmt.Errorf("proposal %s cannot be read: %w", p.ID, err)
		}
		roles = procedure.SeparatedRoles()
		if w.Rules == nil {
			roles = slicex.Filter(roles, func(r procedure.Role) bool { return r != by.Role })
			d.Except = append(d.Except, w.Subject())
		}
	}

	d.Holders, err = s.Cases.Duties().FindOfficers(ctx, unit, roles, d.Except...)
	return d, err
}

// listBatchDuties returns a duty for each recent batch that waits for a second person.
func (s *Service) listBatchDuties(ctx context.Context, _ awaited.DutyFilter) ([]awaited.Duty, error) {
	drafts, err := s.Batches.DraftBatches(ctx, s.Clock.Now().AddDate(0, 0, -draftWatchedDays))
	if err != nil {
		return nil, err
	}

	name := func(b ops.Batch) string { return "批量处置 " + b.ID }
	return each.Collect(ctx, drafts, name, func(b ops.Batch) ([]awaited.Duty, error) {
		if !b.Second || b.Confirmer != "" {
			return nil, nil
		}
		d := awaited.Duty{
			Key:    "batch/" + b.ID,
			Title:  "复核批量处置",
			Matter: b.Label,
			Note:   b.ByName + "提出",
			Page:   "/ops/batches/" + b.ID,
			Except: []string{b.By},
			Since:  b.At,
		}
		if d.Holders, err = s.Cases.Duties().FindOfficers(ctx, path.Base(b.Area), access.Confirmers, b.By); err != nil {
			return nil, err
		}
		return []awaited.Duty{d}, nil
	})
}
