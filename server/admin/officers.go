package admin

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// Officers is the state of the three separated posts (三员分立): 系统管理, 运行监控 and 审计.
type Officers struct {
	Apart bool     `json:"apart" doc:"all three have been given here: from then on each of them needs a second person"`
	Notes []string `json:"notes" doc:"what to mend, and what one office alone gives up"`
}

// needsApproval reports whether granting a post needs a second person's approval.
func (s *Service) needsApproval(ctx context.Context, p record.Post) (bool, error) {
	if !slices.Contains(procedure.Separated(), p.Role) {
		return false, nil
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return false, err
	}
	return s.Access.DutiesSeparated(ctx, record.AreaOf(units[p.Unit]))
}

// savePost stores a post that needs no approval. The first officers of an area are trusted, unless they would stand above a district
// that has its own.
func (s *Service) savePost(ctx context.Context, p record.Post, area string) error {
	if !slices.Contains(procedure.Separated(), p.Role) {
		return s.People.SavePost(ctx, p)
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return err
	}
	for _, u := range units {
		if u.Level != procedure.District || !access.InArea(u, area) {
			continue
		}
		if separated, err := s.Access.DutiesSeparated(ctx, u.Path); err != nil {
			return err
		} else if separated {
			return s.People.SavePost(ctx, p)
		}
	}
	return s.People.AppointFirstOfficer(ctx, p, area)
}

// protectedPost returns the post because of which changes to an account need a second person's approval, or nil if there
// is none. Changes to the caller's own account never do.
func (s *Service) protectedPost(ctx context.Context, u record.User) (*record.Post, error) {
	if u.ID == access.From(ctx).User.ID {
		return nil, nil
	}
	for _, p := range u.Posts {
		if p.To != "" && p.To < s.Clock.Today() {
			continue
		}
		if waits, err := s.needsApproval(ctx, p); err != nil || waits {
			return &p, err
		}
	}
	return nil, nil
}

// proposePost stores a new post as a proposal for a second person.
func (s *Service) proposePost(ctx context.Context, p *record.Post) error {
	u, err := s.userInArea(ctx, p.User)
	if err != nil {
		return err
	}
	term := p.From + " 起"
	if p.To != "" {
		term += "，至 " + p.To
	}
	p.Waits = true
	return s.propose(ctx, *p, ops.Proposal{ID: p.ID, Label: "任职", Details: term, Sentence: u.Name + "（" + u.ID + "）任" + p.UnitName + "的" + p.RoleName},
		record.Watched{Post: p})
}

// proposeAccount stores a change to an officer's account as a proposal for a second person; label describes it.
func (s *Service) proposeAccount(ctx context.Context, label string, u record.User, p record.Post, w record.Watched) error {
	w.User = u.ID
	return s.propose(ctx, p, ops.Proposal{ID: rest.NewID(), Label: label, Details: "同意以前请先向本人核实",
		Sentence: u.Name + "（" + u.ID + "），" + p.UnitName + "的" + p.RoleName}, w)
}

// propose stores a proposal, visible to those who see the post that it concerns.
func (s *Service) propose(ctx context.Context, about record.Post, p ops.Proposal, w record.Watched) error {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return err
	}
	if p.Order, err = json.Marshal(w); err != nil {
		return fmt.Errorf("the proposal cannot be kept: %w", err)
	}
	who := access.From(ctx)
	p.Area, p.Cases, p.State, p.At = units[about.Unit].Path, []ops.Affected{}, ops.Pending, s.Clock.Now()
	p.By, p.ByName, p.Post = who.User.ID, who.User.Name, who.Active.ID
	return s.Proposals.Propose(ctx, p)
}

// officers returns the state of the three separated posts in the caller's area.
func (s *Service) officers(ctx context.Context, _ *rest.None) (*rest.Reply[Officers], error) {
	today := calendar.DateOf(s.Clock.Now())
	area := access.From(ctx).Area
	posts, err := s.Access.OfficersOf(ctx, area, today.String())
	if err != nil {
		return nil, err
	}
	v := Officers{Notes: []string{}}
	if v.Apart, err = s.Access.DutiesSeparated(ctx, area); err != nil {
		return nil, err
	}
	if !v.Apart {
		v.Notes = append(v.Notes, "系统管理、运行监控、审计还没有分别任命。现在任命马上生效，没有第二个人复核，也没有人查看管理记录。三个岗位都有人以后，再任命其中任何一个都要另一岗位的人复核。")
	}
	held := map[string][]record.Post{}
	lasting := false
	var ends calendar.Date // of the administrator who stays longest
	for _, p := range posts {
		if !slices.ContainsFunc(held[p.User], func(o record.Post) bool { return o.Role == p.Role }) {
			held[p.User] = append(held[p.User], p)
		}
		if p.Role != procedure.Admin {
			continue
		}
		if lasting = lasting || p.To == ""; p.To != "" {
			last, err := calendar.ParseDate(p.To)
			if err != nil {
				return nil, err
			}
			if last.After(ends) {
				ends = last
			}
		}
	}
	if !lasting && !ends.IsZero() && today.DaysUntil(ends) <= warnDays {
		v.Notes = append(v.Notes, "最后一位系统管理员的任期到 "+ends.Long()+"为止，之后没有人能管理账号。请先任命下一位。")
	}
	for _, p := range posts {
		if all := held[p.User]; len(all) > 1 {
			u, _, err := s.Reader.UserByLogin(ctx, p.User)
			if err != nil {
				return nil, err
			}
			v.Notes = append(v.Notes, fmt.Sprintf("%s（%s）同时担任%s和%s。这些岗位应由不同的人担任，请免去其中的一个。", u.Name, u.ID, all[0].Role.Title(), all[1].Role.Title()))
			delete(held, p.User)
		}
	}
	return rest.Answer(v), nil
}

// warnDays is how many days before the last administrator's term ends a warning appears.
const warnDays = 60
