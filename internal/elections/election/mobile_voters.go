package election

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file checks the voters who are assigned to a mobile box (流动票箱), a ballot box that is carried to people who
// cannot come to a polling station. The roll is the official list of voters.

const codeMobileVoter = "election.mobile_voter"

// checkStationVoters checks who votes where: the residents' groups of the stations, and the voters of the mobile boxes.
func (ch *checker) checkStationVoters(ctx context.Context, r Records, h *history) error {
	if err := ch.checkMobileVoters(ctx, r, h); err != nil {
		return err
	}
	if err := ch.checkMobileProxies(ctx, r, h); err != nil {
		return err
	}
	return ch.checkStationGroups(ctx, r, h)
}

// checkMobileVoters checks that each named voter of a mobile box matches exactly one person on an imported roll, and
// is assigned to only one box.
func (ch *checker) checkMobileVoters(ctx context.Context, r Records, h *history) error {
	var names []string
	for _, s := range ch.form.Stations {
		names = append(names, s.Voters...)
		unnamed := s.Mobile - int64(len(s.Voters))
		if unnamed > 0 && len(s.Voters) > 0 && ch.stage != AddMobileVoters.Name {
			ch.Warn(codeMobileVoter, "stations", "%s的流动投票人数为 %d 人，其中 %d 人尚未登记姓名", s.Name, s.Mobile, unnamed)
		}
	}

	if len(names) == 0 {
		return nil
	}
	if !slices.ContainsFunc(ch.form.Stations, func(s Station) bool { return s.Mobile == 0 }) {
		ch.Block(codeMobileVoter, "stations", "已指定选民的投票点视为流动票箱。请至少保留一个投票站供其他选民投票")
	}

	voters, err := r.VotersOn(ctx, ch.number)
	if err != nil {
		return err
	}
	lines, err := r.Namesakes(ctx, ch.number, names)
	if err != nil {
		return err
	}

	roll, seen := elections.IndexRoll(lines), map[string]bool{}
	var kept []string // they stay in the form even if they have left the roll
	if ch.stage == AddMobileVoters.Name {
		kept = slicex.FlatMap(h.recorded.Stations, func(s Station) []string { return s.Voters })
	}

	for _, name := range names {
		key := identity.FoldName(name)
		switch found := roll.Find(name, ""); {
		case len(found) > 1 && !slices.Contains(kept, name):
			ch.Block(codeMobileVoter, "stations", "选民名单上有 %d 位%s，请在姓名后用括号写明名单编号%s",
				len(found), name, describeLines("：", found))
		case len(found) == 1 && elections.Place{Voters: []string{name}}.Names(found[0]):
			key = found[0].No
		case voters > 0 && !slices.Contains(kept, name):
			ch.Block(codeMobileVoter, "stations", "选民名单中未找到%s，该人员不得在流动票箱投票", name)
		}
		if seen[key] {
			ch.Block(codeMobileVoter, "stations", "%s重复选择，每位选民只能在一个流动票箱投票", name)
		}
		seen[key] = true
	}

	return nil
}

// checkMobileProxies refuses a voter who is named for a mobile box and has a proxy too, and so could get two ballots.
func (ch *checker) checkMobileProxies(ctx context.Context, r Records, _ *history) error {
	places := PlacesOf(ch.form.Stations)
	if len(ch.form.Proxies) == 0 ||
		!slices.ContainsFunc(places, func(p elections.Place) bool { return len(p.Voters) > 0 }) {
		return nil
	}

	lines, err := r.Namesakes(ctx, ch.number, slicex.Map(ch.form.Proxies, func(p Proxy) string { return p.Voter }))
	roll := elections.IndexRoll(lines)
	for i, p := range ch.form.Proxies {
		voter := elections.RollLine{No: elections.RollNumber(p.VoterNo), Name: p.Voter}
		if found := roll.Find(p.Voter, p.VoterNo); len(found) == 1 {
			voter = found[0]
		}
		field := "stations"
		if ch.stage == Proxies.Name {
			field = rowField("proxies", i)
		}
		if box := elections.MobileBoxOf(places, voter); box != "" {
			ch.Block(codeMobileVoter, field, "%s既在%s投票，又委托%s：每位选民仅有一张选票，请仅保留一种方式",
				p.Voter, box, p.Agent)
		}
	}

	return err
}

// WitnessingDroppedBox adapts s, the stage that confirms a count, for a result that may depend on a mobile box which
// was left out of the count. The answer Agree is then recorded as the decision to leave the box out, and every client
// must send a reason with it.
func WitnessingDroppedBox(s procedure.Stage) procedure.Stage {
	s = s.WithReason(procedure.Agree, "该票箱不计入，写明理由，确认并公布")
	s.Does = "流动票箱的选票多于公布人数，请决定该票箱选票是否计入结果（可能影响结果）；需重新投票的，请在办件页面办理「" + Repoll.Title +
		"」"
	for i, o := range s.Options {
		if o.Answer == procedure.Agree {
			s.Options[i].Said = "决定不计入"
		}
	}
	return s
}

// droppedBoxDecision returns the sentence that says who has decided to drop a mobile box on which the result may
// depend, or "". Nobody has decided on a count of an earlier release, which has no day, or on a recomputed result.
func (t tally) droppedBoxDecision(figures map[string]int64) string {
	if len(t.Void) == 0 || t.Voided == elections.VoidHarmless || t.Day.IsZero() || t.Announced != nil {
		return ""
	}
	return "经" + VoidBox.Decider(figures).Role.Title() + "决定，" + strings.Join(t.Void, "、") + "不予计入，结果据此公布。"
}
