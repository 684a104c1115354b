package procedure

import (
	"context"
	"fmt"
	"slices"
)

// A stage says who must act by a rule called a Seat. Applying the rule gives holders, which are posts or named people.
// This file describes those assignments, including vacant posts and people who are barred (recused) from the case.

// Staffing looks up who holds a seat, and which people can act for a holder.
type Staffing interface {
	Seats
	// Incumbents returns the people with active accounts who hold a post on a civil day, or the person
	// whom a holder names.
	Incumbents(ctx context.Context, h Holder, day string) ([]Person, error)
}

// Assignment is a holder of a stage, with anything that prevents them from acting.
type Assignment struct {
	Holder   Holder   `json:"holder"`
	Vacant   bool     `json:"vacant,omitempty"`
	Recused  *Recused `json:"recused,omitempty"`
	Newcomer bool     `json:"newcomer,omitempty"` // nobody who holds the post now held it on the last day of the task
	// the post in whose place Holder acts, if it can act again; or the head, for an empty office or a Vacant post
	Restored *Holder `json:"restored,omitempty"`
}

// Recused records that all users who could act for a holder must recuse themselves, and who acts instead.
type Recused struct {
	From Holder  `json:"from" doc:"the post or person who would have had the task, but must recuse themselves (回避)"`
	To   *Holder `json:"to,omitempty" doc:"the post or person who acts instead; absent: nobody above can act either"`
	Why  string  `json:"why" doc:"the ground for the recusal, in Chinese: 是本件的申请人"`
	// Returned is set if nobody is a party to the case, and the new holder is no substitute.
	Returned bool `json:"returned,omitempty" doc:"whether the task has moved only because its holder is no longer a clerk of the case (经办人)"`
}

// Text describes the recusal for the event log.
func (r Recused) Text() string {
	if r.Returned {
		return r.From.Post() + r.Why
	}
	return r.From.Post() + r.Why + "，应当回避"
}

const noPost = "未设岗位"

// NoPost returns the placeholder holder of a task whose post no unit of the district has.
func NoPost(district string, r Role) Holder {
	return Holder{Unit: district, UnitName: noPost, Role: r, RoleName: r.Title()}
}

// IsMissing reports whether the holder is the placeholder from NoPost.
func (h Holder) IsMissing() bool { return h.UnitName == noPost && h.User == "" }

// Post returns the holder's unit and post, «槐荫社区的社区主任», or the person's name.
func (h Holder) Post() string {
	if h.User != "" || h.Role == "" {
		return h.Title()
	}
	return h.UnitName + "的" + h.PostTitle()
}

// Unmanned returns the payload of TaskUnmanned for a task of h. recused is set if that is why nobody can act.
func Unmanned(task string, h Holder, recused *Recused) Tasked {
	p := Tasked{Task: task, Recused: recused != nil}
	switch {
	case recused != nil:
		p.Text = recused.Text() + "，上级也无人可接办"
	case h.IsMissing():
		p.Text = fmt.Sprintf("尚无单位设有%s岗位", h.Role.Title())
	case h.User != "":
		p.Text = h.Title() + "的账号已停用或已没有岗位"
	default:
		p.Text = fmt.Sprintf("%s的%s岗位空缺或账号停用", h.UnitName, h.RoleName)
	}
	return p
}

// Seating decides who acts on one stage of one case on a civil day.
type Seating struct {
	Staffing  Staffing
	District  string
	Initiator string // unit
	Day       string
	Recusal   Recusal
	Sign      Sign
	Above     Seat // the stage's EscalateTo

	OtherLeader bool // the stage's OtherLeader
}

// Check reports whether nobody holds h's post. why is the reason for recusal if h's unit or all its users are
// recused, or else "". postUnit is the unit of the post for which the task was opened; it can differ from h.Unit if
// h is a substitute.
func (s Seating) Check(ctx context.Context, h Holder, postUnit string) (vacant bool, why string, err error) {
	if h.User == "" { // the unit itself may be the party, whoever works there
		if why = s.Recusal.Reason(Person{Units: []string{h.Unit}}, postUnit); why != "" {
			return false, why, nil
		}
	}

	people, err := s.Staffing.Incumbents(ctx, h, s.Day)
	if err != nil {
		return false, "", fmt.Errorf("incumbents of %s in %s: %w", h.Role, h.Unit, err)
	}
	for _, p := range people {
		if why = s.Recusal.Reason(p, postUnit); why == "" {
			break
		}
	}

	return len(people) == 0, why, nil
}

// Assign returns an Assignment for each holder of a stage: whether it is vacant or recused, and the substitute of a
// recused one. taken are the holders that the round already has. It stores nothing.
func (s Seating) Assign(ctx context.Context, holders, taken []Holder) ([]Assignment, error) {
	taken = slices.Concat(taken, holders)
	list := make([]Assignment, len(holders))
	for i, h := range holders {
		vacant, why, err := s.Check(ctx, h, h.Unit)
		if err != nil {
			return nil, err
		}
		list[i] = Assignment{Holder: h, Vacant: vacant}
		if why == "" {
			continue
		}
		to, err := s.FindSubstitute(ctx, h, taken)
		if err != nil {
			return nil, err
		}
		list[i].Recused = &Recused{From: h, To: to, Why: why}
		if to != nil {
			taken = append(taken, *to)
		}
	}

	return list, nil
}

// FindSubstitute returns the nearest post above a recused post that is neither vacant nor recused, or nil. It
// begins with the unit's other leader, where otherLeaders allows that, and then the stage's own superior. In a
// co-signed stage it skips the posts in taken, so that no post signs twice. For an office, the unit's head comes
// before the stage's superior.
func (s Seating) FindSubstitute(ctx context.Context, post Holder, taken []Holder) (*Holder, error) {
	above := []Seat{s.Above}
	if post.Role.IsOffice() {
		above = []Seat{{Role: post.HeadOfUnit().Role, Where: AtTarget}, s.Above}
	}

	switch post.Role.Level() {
	case Community:
		above = append(above, Seat{Role: StreetOffice, Where: AtStreets}, Seat{Role: StreetHead, Where: AtStreets})
	case Street:
		above = append(above, Seat{Role: StreetHead, Where: AtStreets})
	}

	queries := s.otherLeaders(post)
	for _, seat := range append(above, Seat{
		Role:  GovernmentOffice,
		Where: AtDistrict,
	}, Seat{Role: Supervision, Where: AtDistrict}) {
		queries = append(queries, s.query(seat, post))
	}

	for _, query := range queries {
		if query.Seat.Role == "" {
			continue
		}

		holders, err := s.Staffing.Holders(ctx, query)
		if err != nil {
			return nil, fmt.Errorf("holders of %s: %w", query.Seat.Role, err)
		}

		for _, h := range holders {
			if s.Sign.IsCosigned() && slices.ContainsFunc(taken, h.IsSame) {
				continue
			}
			unit := h.Unit
			if unit == s.Initiator { // another body's decision must not pass to the applying unit
				unit = post.Unit
			}
			vacant, why, err := s.Check(ctx, h, unit)
			if err != nil || (!vacant && why == "") {
				return &h, err
			}
		}
	}

	return nil, nil
}

// query returns the query for the holders of a seat who may stand in for a post.
func (s Seating) query(seat Seat, post Holder) HolderQuery {
	q := HolderQuery{
		District:      s.District,
		InitiatorUnit: s.Initiator,
		Communities:   []string{post.Unit},
		Seat:          seat,
		Target:        post.Unit,
		Day:           s.Day,
	}
	if a := s.Recusal.Applicant; s.OtherLeader && a != nil && post.Unit == s.Initiator {
		q.Filer = a.Principal()
	}
	return q
}

// otherLeaders returns the queries for the unit's other leaders, who may stand in for a recused post. They are the
// leaders other than a person who entered an amount (Authoring) or, if the stage has OtherLeader, other than the
// applicant.
func (s Seating) otherLeaders(post Holder) (queries []HolderQuery) {
	q := s.query(Seat{Role: post.Role, Where: AtInitiator, Leader: OtherLeader}, post)
	if q.Filer != "" {
		queries = append(queries, q)
	}
	for _, party := range s.Recusal.Parties {
		if party.Kind == Authoring {
			q.InitiatorUnit, q.Filer = post.Unit, party.User
			queries = append(queries, q)
		}
	}
	return queries
}

// IsSame reports whether two holders have the same unit, role and user. It ignores their display names.
func (h Holder) IsSame(o Holder) bool {
	return h.Unit == o.Unit && h.Role == o.Role && h.User == o.User
}

// IsCosigned reports whether several holders must agree (All, InTurn or ByQuorum), so that one person may
// not sign for two.
func (s Sign) IsCosigned() bool { return s == All || s == InTurn || s == ByQuorum }
