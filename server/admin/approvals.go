package admin

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file applies the two-person rule to changes of accounts and posts. It takes effect once an area (such as a
// district) has had all three of its officers: an administrator, an operator and an auditor. From then on an
// administrator can only propose a sensitive change, and another officer must approve it.

// overseers are the roles that check the work of others. Removing their holder needs a second person.
var overseers = append(procedure.SeparatedRoles(), procedure.Supervision)

// protectedRoles are the overseers and the roles that read private data of a whole district. Appointing to such a post,
// or resetting its holder's account, needs a second person.
var protectedRoles = append(slices.Clone(overseers), procedure.Hotline)

// areDutiesSeparatedAt reports whether a unit's area has ever had each of its three officers: administrator,
// operator, auditor.
func (s *Service) areDutiesSeparatedAt(ctx context.Context, unit string) (bool, error) {
	area, err := s.Access.AreaOfUnit(ctx, unit)
	if err != nil {
		return false, err
	}
	return s.Access.DutiesSeparated(ctx, area)
}

// needsApproval reports whether an appointment, given as one row per role, needs a second person's approval. It does if
// it has one of protectedRoles or appoints the caller, and its area has separated duties (see areDutiesSeparatedAt).
func (s *Service) needsApproval(ctx context.Context, rows []record.Post) (bool, error) {
	if rows[0].User != access.From(ctx).User.ID && !slices.ContainsFunc(rows, access.InRole(protectedRoles...)) {
		return false, nil
	}
	return s.areDutiesSeparatedAt(ctx, rows[0].Unit)
}

// findGuardedPost returns the first of posts that makes a change need a second person's approval, or nil. Such a post
// has not ended, has one of the roles, is not the caller's own, and is in an area with separated duties (see
// areDutiesSeparatedAt).
func (s *Service) findGuardedPost(
	ctx context.Context, posts []record.Post, roles []procedure.Role,
) (*record.Post, error) {
	for _, p := range posts {
		if p.User == access.From(ctx).User.ID || p.Ended(s.Clock.Today()) || !slices.Contains(roles, p.Role) {
			continue
		}
		if separated, err := s.areDutiesSeparatedAt(ctx, p.Unit); err != nil || separated {
			return &p, err
		}
	}
	return nil, nil
}

// dutiesOf returns the rows of p's appointment: p alone or, for a custom post, all rows in among with p's post,
// user, unit and end.
func dutiesOf(p record.Post, among []record.Post) []record.Post {
	if p.Custom == "" {
		return []record.Post{p}
	}
	return slices.DeleteFunc(slices.Clone(among), func(o record.Post) bool {
		return o.Custom != p.Custom || o.User != p.User || o.Unit != p.Unit || o.To != p.To
	})
}

// extractPostsForApproval removes from change the appointments that need a second person, and returns each as the
// rows of its duties.
func (s *Service) extractPostsForApproval(
	ctx context.Context, change *record.Staffing,
) (waiting [][]record.Post, err error) {
	var direct []record.Post
	for _, p := range change.Posts {
		rows := dutiesOf(p, change.Posts)
		switch waits, err := s.needsApproval(ctx, rows); {
		case err != nil:
			return nil, err
		case !waits:
			direct = append(direct, p)
		case p == rows[0]:
			waiting = append(waiting, rows)
		}
	}
	change.Posts = direct
	return waiting, nil
}

// proposePost stores an appointment, given as one row per role, for a second person's approval. It sets rows[0].Waits,
// and gives that row an ID if it has none; the proposal has the same ID.
func (s *Service) proposePost(ctx context.Context, rows []record.Post) error {
	p := &rows[0]
	u, err := s.findUserInArea(ctx, p.User)
	if err != nil {
		return err
	}

	details, err := describeTerm(*p)
	if err != nil {
		return err
	}
	for _, duty := range rows {
		if duty.Custom != "" && duty.Role != procedure.Member && !duty.Role.Own() {
			details += "；职责：" + duty.Role.Title()
		}
	}

	if placement, err := s.describePlacement(ctx, p.Placement); err != nil {
		return err
	} else if placement != "" {
		details += "；" + placement
	}

	p.Waits = true
	if p.ID == "" {
		p.ID = rand.Text()
	}

	return s.propose(ctx, *p, ops.Proposal{
		ID:       p.ID,
		Label:    "任职",
		Details:  details,
		Sentence: u.Name + "（" + u.ID + "）任" + p.UnitName + "的" + p.RoleName,
	}, record.Watched{Post: p, Duties: rows[1:]})
}

// describeTerm returns the first and last day of a post in words.
func describeTerm(p record.Post) (string, error) {
	from, err := calendar.ParseDate(p.From)
	if err != nil || p.To == "" {
		return from.Long() + "起", err
	}
	to, err := calendar.ParseDate(p.To)
	return from.Long() + "起，至 " + to.Long(), err
}

// proposeAccountChange stores the change w, to u's account or to u's post p, for a second person's approval. label
// titles the proposal.
func (s *Service) proposeAccountChange(
	ctx context.Context, label string, u record.User, p record.Post, w record.Watched,
) error {
	w.User = u.ID
	return s.propose(ctx, p, ops.Proposal{
		ID:       rand.Text(),
		Label:    label,
		Details:  "同意前请先向该用户核实",
		Sentence: u.Name + "（" + u.ID + "），" + p.UnitName + "的" + p.RoleName,
	}, w)
}

// propose stores p as the caller's pending proposal for the unit of about, the post concerned. w is the change to
// make on approval.
func (s *Service) propose(ctx context.Context, about record.Post, p ops.Proposal, w record.Watched) error {
	unit, err := s.Reader.Unit(ctx, about.Unit) // not the cache: an import may have just created it
	if err != nil {
		return err
	}
	if p.Order, err = json.Marshal(w); err != nil {
		return fmt.Errorf("the proposal cannot be kept: %w", err)
	}

	who := access.From(ctx)
	p.Area = unit.Path
	p.Cases = []ops.Affected{}
	p.State = ops.Pending
	p.At = s.Clock.Now()
	p.By = who.User.ID
	p.ByName = who.User.Name
	p.Post = who.Active.ID
	return s.Proposals.Propose(ctx, p)
}

// requireUnguardedDuties refuses new duties for the custom post c if a current holder in an area with separated duties
// would gain one of protectedRoles, lose one of overseers, or is the caller and gains any role. Such changes need a
// second person, one holder at a time.
func (s *Service) requireUnguardedDuties(ctx context.Context, c record.CustomPost, duties []procedure.Role) error {
	added := slices.DeleteFunc(slices.Clone(duties), func(r procedure.Role) bool {
		return slices.Contains(c.Duties, r)
	})
	gives := slices.ContainsFunc(added, func(r procedure.Role) bool { return slices.Contains(protectedRoles, r) })

	takes := slices.ContainsFunc(c.Duties, func(r procedure.Role) bool {
		return slices.Contains(overseers, r) && !slices.Contains(duties, r)
	})
	if len(added) == 0 && !takes {
		return nil
	}

	posts, err := s.Reader.Officers(ctx, "",
		append(procedure.GrantableRoles(), procedure.Member, procedure.AnyOwnRole)...)
	if err != nil {
		return err
	}

	for _, p := range posts {
		own := len(added) > 0 && p.User == access.From(ctx).User.ID
		if p.Custom != c.ID || p.Ended(s.Clock.Today()) || (!gives && !takes && !own) {
			continue
		}
		if separated, err := s.areDutiesSeparatedAt(ctx, p.Unit); err != nil {
			return err
		} else if separated {
			return procedure.Conflictf("custom_post.watched",
				"「%s」已有人任职，增加督查或区城运中心职责、取消督查职责、为您本人增加职责均须经他人复核，无法在此直接修改。请在「账号与岗位」中逐人办理任免。",
				c.Title)
		}
	}

	return nil
}
