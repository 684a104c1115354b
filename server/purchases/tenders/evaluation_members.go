package tenders

import (
	"context"
	"encoding/json"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/committee"
	"gongzhi/server/rest"
)

// Members of the committee that scores offers need no account, because each gets a personal link. This file lets the
// buyer's clerk issue these links and manage the members.

// ScoringInvitation asks for the link of one member of the committee.
type ScoringInvitation struct {
	Name string          `json:"name" minLength:"1" maxLength:"30" doc:"the name of one of the form's judges"`
	Form json.RawMessage `json:"form" doc:"the report as it is typed so far"`
	Why  string          `json:"why,omitempty" maxLength:"300" doc:"the reason for a new link; needed when the member has scored already"`
}

// ScoringLink is a member's link. It is shown once: the server keeps only its digest.
type ScoringLink struct {
	URL   string `json:"url"`
	Hours int    `json:"hours" doc:"the most hours for which the link works"`
}

// inviteMember issues a scoring link for a member whom the typed report lists. The member's earlier link stops working.
func (s *Service) inviteMember(
	ctx context.Context, in *rest.CaseBody[ScoringInvitation],
) (*rest.Reply[ScoringLink], error) {
	m, typed, err := s.loadTypedReport(ctx, in.Number, in.Body.Form)
	if err != nil {
		return nil, err
	}

	standings, err := m.hooks.Standings(ctx, in.Number, typed.Form, s.Clock.Now())
	if err != nil {
		return nil, err
	}
	var report committee.Report
	if err := json.Unmarshal(typed.Form, &report); err != nil {
		return nil, err
	}

	name := strings.TrimSpace(in.Body.Name)
	judge, listed := report.Judge(name)
	if !listed || name == "" {
		return nil, procedure.Invalidf(committee.CodeMember, "请先将该人员列为评审人员，再发送链接。")
	}

	link := committee.Link{
		Until:    s.Clock.Engine().Add(committee.LinkLife),
		Sitting:  typed.Task.Round,
		Criteria: standings.Criteria,
	}

	for _, b := range standings.Bidders {
		if b.Status != purchases.BidUnqualified {
			link.Bidders = append(link.Bidders, committee.Bidder{Label: b.Label, Name: b.Name, Code: b.Code})
		}
	}

	secret := committee.NewSecret()
	member, err := s.Committees.ChangeMember(ctx, m.Meeting, name, func(member *committee.Member) error {
		member.RelabelSheets(listLabels(standings))
		member.Expert, member.Labels = judge.Expert, listLabels(standings)
		return member.Invite(committee.Act{By: typed.By, At: s.Clock.Now()}, link, secret, in.Body.Why)
	})
	if err != nil {
		return nil, err
	}

	// The secret is in the URL's fragment, which browsers do not send, so it appears in no access
	// log or Referer header.
	url := s.Proxies.Origin(ctx, s.PublicURL) + ExpertsPath + "#" + member.ID + "." + secret
	return rest.Answer(ScoringLink{URL: url, Hours: int(committee.LinkLife.Hours())}), nil
}

// MemberChange is what the clerk does about one member of the committee.
type MemberChange struct {
	Name   string `json:"name" minLength:"1" maxLength:"30"`
	Action string `json:"action" enum:"revoke,ask,replace,reinstate" doc:"the change: revoke the link; ask to look at the marks again; replace the member; take that back"`
	Why    string `json:"why,omitempty" maxLength:"300" doc:"the reason for the change; needed except to revoke"`
}

// changeMember revokes a member's link, asks the member to review the marks, or replaces or reinstates the member.
func (s *Service) changeMember(ctx context.Context, in *rest.CaseBody[MemberChange]) (*struct{}, error) {
	m, typed, err := s.loadTypedReport(ctx, in.Number, json.RawMessage("{}"))
	if err != nil {
		return nil, err
	}

	name := strings.TrimSpace(in.Body.Name)
	if name == "" {
		return nil, procedure.Invalidf(committee.CodeMember, "请填写评审人员的姓名。")
	}
	act := committee.Act{By: typed.By, At: s.Clock.Now()}

	_, err = s.Committees.ChangeMember(ctx, m.Meeting, name, func(member *committee.Member) error {
		switch in.Body.Action {
		case "ask":
			return member.AskToReview(act, in.Body.Why)
		case "replace":
			return member.Replace(act, in.Body.Why)
		case "reinstate":
			return member.Reinstate(act, in.Body.Why)
		}
		member.Revoke(act)
		return nil
	})

	return &struct{}{}, err
}
