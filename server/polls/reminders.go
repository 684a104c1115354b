package polls

import (
	"context"
	"net/url"
	"slices"

	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/rules/identity"
	"gongzhi/server/rest"
)

// This file lets the organiser of an open vote remind the staff who visit residents of the voters who have not voted
// yet, whom the code calls silent.

// Remind returns how many voters have not voted and the page that prints their letters, and notifies the posts in
// visitorRoles. It contacts no voter, and refuses unless the vote is open.
func (h *Handlers) Remind(ctx context.Context, in *rest.CaseBody[ReminderInput]) (*rest.Reply[Reminder], error) {
	m, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if m.poll.State != ballot.Open {
		return nil, procedure.Errorf(procedure.Conflict, ballot.CodeNotOpen, "仅可在表决期内发送提醒。")
	}

	cells, err := h.Store.Cells(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	query := url.Values{"silent": {"true"}, "alone": {"1"}}
	if in.Body.Building != "" {
		query.Set("building", in.Body.Building)
	}

	r := Reminder{Letters: "/polls/" + url.PathEscape(in.Number) + "/letters?" + query.Encode()}
	found := in.Body.Building == ""
	for _, c := range cells {
		if in.Body.Building != "" && !identity.IsSameBuilding(c.Building, in.Body.Building) {
			continue
		}
		found = true
		r.Silent += c.Voters - c.Ballots
		r.Weight = rules.Weight{
			Heads: r.Weight.Heads + c.All.Heads - c.Cast.Heads,
			Area:  r.Weight.Area + c.All.Area - c.Cast.Area,
		}
	}

	if !found {
		return nil, procedure.Invalidf("poll.building", "清册中未找到该楼栋。")
	}
	if r.Silent > 0 {
		r.Told, err = h.notifyVisitors(ctx, m, in.Body.Building, r.Silent)
	}

	return rest.Answer(r), err
}

// notifyVisitors tells the organising unit's posts in visitorRoles that silent voters have not voted, and returns the
// posts' titles. An empty building means the whole roll. Each post gets at most one message a day for each building.
func (h *Handlers) notifyVisitors(ctx context.Context, m loadedPoll, building string, silent int64) ([]string, error) {
	users, err := h.Reader.Users(ctx, record.UserFilter{Unit: m.poll.Unit, InUse: true})
	if err != nil {
		return nil, err
	}

	base := notify.Message{
		Source:    "vote." + m.poll.Number + "." + h.Clock.Today() + "." + building,
		Kind:      notify.Vote,
		At:        h.Clock.Now(),
		Case:      m.poll.Number,
		Title:     m.poll.Title,
		Procedure: m.kase.Kind,
		Silent:    silent,
		Building:  building,
	}

	var list []notify.Message
	var told []string
	for _, u := range users {
		for _, p := range u.Posts {
			if p.Unit != m.poll.Unit || !slices.Contains(visitorRoles, p.Role) {
				continue
			}
			base.To = procedure.Holder{Unit: p.Unit, UnitName: p.UnitName, Role: p.Role, RoleName: p.Role.Title()}
			if name := base.To.Post(); !slices.Contains(told, name) {
				told = append(told, name)
				list = append(list, base)
			}
		}
	}

	return told, h.Messages.QueueMessages(ctx, list)
}

// visitorRoles are the posts that serve the buildings of a unit.
var visitorRoles = []procedure.Role{procedure.CommunityDirector, procedure.PartySecretary, procedure.OwnersCommittee}
