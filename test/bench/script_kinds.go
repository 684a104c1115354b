package main

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/sampleform"
	"gongzhi/rules"
)

// inventForm returns the form and the facts of a vote, an election or a purchase.
func (s *script) inventForm(by procedure.Actor, community procedure.Holder) (form, facts any, err error) {
	today := calendar.DateOf(s.at)
	switch s.kind {
	case consent.Kind:
		vote := sampleform.HouseholdsVote("更新楼道照明", "更新楼道照明")
		vote.Version = consent.Procedure().Versions().Latest()
		facts, err = vote.Facts(by, 0)
		return vote, facts, err
	case election.Kind:
		poll := newElectionForm(community.Unit, today.AddDays(90))
		facts, err = poll.Facts(rules.District{}, s.cal, community.UnitName, "示例街道")
		return poll, facts, err
	}
	order := sampleform.Purchase(today, community.Unit)
	order.Version = purchase.Procedure().Versions().Latest()
	facts, err = order.Facts(rules.District{}, "示例街道")
	return order, facts, err
}

func newElectionForm(community string, day calendar.Date) election.Form {
	return election.Form{
		Version:   election.Procedure().Versions().Latest(),
		Community: community,
		Term:      7,
		Day:       day,
		Chooser:   election.Representatives,
		Mode:      rules.AllVoters,
		Chairs:    1,
		Vices:     1,
		Members:   3,
		Hours:     "8:00 至 17:00",
		Stations:  []election.Station{{Name: "第一投票站", Place: "党群服务中心"}},
	}
}

// atCommunity is a case of any procedure, reduced to the notices that it must display and one of its
// stages at a community.
func (s *script) atCommunity() {
	p, _ := catalog.Find(s.kind)
	for _, d := range p.Displays {
		s.add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{
			Notice: s.id("n"),
			What:   d.What,
			Title:  d.Title,
			Text:   d.Basis.Text,
			From:   s.at,
			Until:  calendar.DateOf(s.at).AddDays(7).String(),
			Least:  &calendar.Period{N: 7, Unit: calendar.Day},
		})
	}

	stages := slices.DeleteFunc(slices.Clone(p.Stages), func(stage procedure.Stage) bool {
		return len(stage.Options) == 0
	})
	if !s.stepOn(nil, stages[s.random.IntN(len(stages))], s.open, s.area.community(s.random)) {
		s.add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{
			Outcome: procedure.Outcome{State: procedure.Completed},
		})
	}
}
