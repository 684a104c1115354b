package caseapi

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/lists"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/slicex"
)

// This file adds emergency work to the answer of the list search. Communities do such work before it is on the list.

// ListEmergency is emergency work that matches a search, and whose case the caller may see.
type ListEmergency struct {
	Case string `json:"case" doc:"the number of the application"`
	Text string `json:"text" doc:"the work, who has ordered it and until when, in Chinese"`
}

// emergencies is the emergency work that matches a search and concerns the caller.
type emergencies struct {
	shown []ListEmergency
	// isFound is also set for work of the caller's community whose case the caller may not see.
	isFound bool
	// isSame is set if the search describes one of them, and does not merely resemble it.
	isSame bool
	// isOwn is set if the caller belongs to a community, which has then been told to do the work.
	isOwn bool
}

// findEmergencies returns the matching emergency work of the caller's community or, for a caller outside a community,
// that whose case he may see.
func (s *Service) findEmergencies(ctx context.Context, in *searchInput) (found emergencies, err error) {
	all, err := worklist.FindEmergencyWork(ctx, s.Reader, in.District, calendar.DateOf(s.Clock.Now()), in.Q)
	if err != nil {
		return found, err
	}

	caller := access.From(ctx)
	numbers := slicex.Map(all, func(w worklist.EmergencyWork) string { return w.Case })
	visible, err := s.Reader.Visible(ctx, caller.Scope, numbers)
	if err != nil {
		return found, err
	}

	units := caller.Units()
	own := units[caller.Active.Unit]
	found.isOwn = own.Level == procedure.Community
	for _, work := range all {
		concernsCaller := visible[work.Case]
		if found.isOwn {
			concernsCaller = slices.Contains(units.Successors(work.Communities), units.Successor(own.Code))
		}
		if !concernsCaller {
			continue
		}

		found.isFound = true
		found.isSame = found.isSame || (!work.Hit.Near && lists.Describes(work.Hit, in.Q))
		if visible[work.Case] {
			found.shown = append(found.shown, ListEmergency{Case: work.Case, Text: work.Sentence()})
		}
	}

	return found, nil
}

// amend returns the list's answer a with the emergency work. What the list forbids or permits keeps its verdict.
func (e emergencies) amend(a ListAnswer) ListAnswer {
	a.Emergencies = e.shown
	if !e.isFound || a.Is != "ask" {
		return a
	}

	switch {
	case e.isSame && e.isOwn:
		a.Is = "yes"
		a.Title = "紧急事项，本社区先行开展"
		a.Text = "该项工作已按紧急通道交办，正在补办准入。请按交办的起止日期开展，无需等待准入和经费。"
	case e.isSame:
		a.Title = "紧急事项，正在补办准入"
		a.Text = "已接到交办的社区先行开展，无需等待准入和经费。如需交由其他社区办理，须另行申请准入。"
	case len(a.Hits) > 0:
		a.Text = "有相近的紧急事项正在补办准入，如属同一事项，接到交办的社区应先行开展。如不属于该紧急事项，请对照清单中的相近事项：" + a.Text
	default:
		a.Title = "与正在补办准入的紧急事项相近，请核对"
		a.Text = "如属同一事项，接到交办的社区应先行开展；否则，部门须先申请准入。"
	}
	return a
}
