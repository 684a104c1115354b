package server

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// Officers says how the posts stand that exclude each other (三员分立): 系统管理, 运行监控 and 审计.
type Officers struct {
	Apart bool     `json:"apart" doc:"all three have been given here: from then on each of them needs a second person"`
	Notes []string `json:"notes" doc:"what to mend, and what one office alone gives up"`
}

// officersOf are the posts of the three that stand for an area; without a day all that ever did.
func (s *Server) officersOf(ctx context.Context, area, day string) ([]record.Post, error) {
	posts, err := s.Reader.Officers(ctx, day, procedure.Separated()...)
	if err != nil {
		return nil, err
	}
	units, err := s.unitsByCode(ctx)
	return slices.DeleteFunc(posts, func(p record.Post) bool { return !strings.HasPrefix(area, record.AreaOf(units[p.Unit])) }), err
}

// apart tells whether the three posts have been given in an area, to whom and when ever. Whoever ends the others' posts does not get back to
// deciding alone.
func (s *Server) apart(ctx context.Context, area string) (bool, error) {
	ever, err := s.officersOf(ctx, area, "")
	for _, role := range procedure.Separated() {
		if !slices.ContainsFunc(ever, func(p record.Post) bool { return p.Role == role }) {
			return false, err
		}
	}
	return true, err
}

// needsSecond tells whether a post is given only once a second person has confirmed it.
func (s *Server) needsSecond(ctx context.Context, p record.Post) (bool, error) {
	if !slices.Contains(procedure.Separated(), p.Role) {
		return false, nil
	}
	units, err := s.unitsByCode(ctx)
	if err != nil {
		return false, err
	}
	return s.apart(ctx, record.AreaOf(units[p.Unit]))
}

// watchedPost is the post for which an account is not one administrator's alone; nil: there is none. His own account everybody looks after
// himself.
func (s *Server) watchedPost(ctx context.Context, u record.User) (*record.Post, error) {
	if u.ID == whoIs(ctx).User.ID {
		return nil, nil
	}
	for _, p := range u.Posts {
		if p.To != "" && p.To < s.today() {
			continue
		}
		if waits, err := s.needsSecond(ctx, p); err != nil || waits {
			return &p, err
		}
	}
	return nil, nil
}

// proposePost keeps a post until a second person has looked at it.
func (s *Server) proposePost(ctx context.Context, p *record.Post) error {
	u, err := s.governed(ctx, p.User)
	if err != nil {
		return err
	}
	term := p.From + " 起"
	if p.To != "" {
		term += "，至 " + p.To
	}
	p.Waits = true
	return s.proposeWatched(ctx, *p, ops.Proposal{ID: p.ID, Label: "任职", Details: term, Sentence: u.Name + "（" + u.ID + "）任" + p.UnitName + "的" + p.RoleName},
		record.Watched{Post: p})
}

// proposeAccount keeps a change of an officer's account until a second person has looked at it; label says what it is.
func (s *Server) proposeAccount(ctx context.Context, label string, u record.User, p record.Post, w record.Watched) error {
	w.User = u.ID
	return s.proposeWatched(ctx, p, ops.Proposal{ID: rest.NewID(), Label: label, Details: "同意以前请先向本人核实",
		Sentence: u.Name + "（" + u.ID + "），" + p.UnitName + "的" + p.RoleName}, w)
}

// proposeWatched shows a proposal to those who see the post that it is about.
func (s *Server) proposeWatched(ctx context.Context, about record.Post, p ops.Proposal, w record.Watched) error {
	units, err := s.unitsByCode(ctx)
	if err != nil {
		return err
	}
	if p.Order, err = json.Marshal(w); err != nil {
		return fmt.Errorf("the proposal cannot be kept: %w", err)
	}
	who := whoIs(ctx)
	p.Area, p.Cases, p.State, p.At = units[about.Unit].Path, []ops.Affected{}, ops.Pending, s.now()
	p.By, p.ByName, p.Post = who.User.ID, who.User.Name, who.Active.ID
	return s.Operations.Proposals.Propose(ctx, p)
}

// mayConfirm says why the session's person may not decide a proposal; nil: he may. A remedy is confirmed by those who know the work, what is
// done about one of the three officers by somebody in another of these posts than whoever proposed it, who is not that officer.
func (s *Server) mayConfirm(ctx context.Context, p ops.Proposal) (*procedure.Error, error) {
	who := whoIs(ctx)
	no := procedure.Errorf(procedure.Forbidden, "auth.forbidden", "您当前的岗位「%s」不能复核这一项。", who.Active.Role.Title())
	if p.Incident != "" {
		if slices.Contains(confirmers, who.Active.Role) {
			return nil, nil
		}
		return no, nil
	}
	var w record.Watched
	if err := json.Unmarshal(p.Order, &w); err != nil {
		return nil, fmt.Errorf("proposal %s cannot be read: %w", p.ID, err)
	}
	by, err := s.Reader.Post(ctx, p.Post)
	if err != nil {
		return nil, err
	}
	if !slices.Contains(procedure.Separated(), who.Active.Role) || who.Active.Role == by.Role || who.User.ID == w.Subject() {
		return no, nil
	}
	return nil, nil
}

// confirmWatched has done what was proposed about one of the three officers. Whoever holds a lost telephone is signed out.
func (s *Server) confirmWatched(ctx context.Context, area string, p ops.Proposal) (*rest.Reply[RemedyResult], error) {
	if err := s.proven(ctx); err != nil {
		return nil, err
	}
	var w record.Watched
	if err := json.Unmarshal(p.Order, &w); err != nil {
		return nil, fmt.Errorf("proposal %s cannot be read: %w", p.ID, err)
	}
	defer s.staffChanged(ctx)
	if _, err := s.Operations.Proposals.DecideProposal(ctx, area, p.ID, ops.Confirmed, whoIs(ctx).User.ID, whoIs(ctx).User.Name, s.now()); err != nil {
		return nil, err
	}
	if w.Factor {
		if err := s.endSessions(ctx, w.User, func(heldSession) bool { return true }); err != nil {
			return nil, err
		}
	}
	return rest.Answer(RemedyResult{Results: []CaseRemedied{}, Mended: true, Outcome: ops.Mended, Text: "已" + p.Label + "：" + p.Sentence + "。"}), nil
}

// officers tells how the three posts stand where the session's post stands.
func (s *Server) officers(ctx context.Context, _ *rest.None) (*rest.Reply[Officers], error) {
	today := calendar.DateOf(s.now())
	area := whoIs(ctx).Area
	posts, err := s.officersOf(ctx, area, today.String())
	if err != nil {
		return nil, err
	}
	v := Officers{Notes: []string{}}
	if v.Apart, err = s.apart(ctx, area); err != nil {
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

// warnDays is how long before its end the last administrator's term is warned of.
const warnDays = 60
