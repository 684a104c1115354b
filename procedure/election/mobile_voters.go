package election

import (
	"context"
	"slices"

	"gongzhi/procedure/election/electing"
	"gongzhi/rules/identity"
)

const codeMobileVoter = "election.mobile_voter"

// checkStationVoters checks who votes where: the residents' groups of the stations, and the voters of the mobile boxes.
func (k *checker) checkStationVoters(ctx context.Context, r Records, h *history) error {
	if err := k.checkMobileVoters(ctx, r); err != nil {
		return err
	}
	return k.checkStationGroups(ctx, r, h)
}

// checkMobileVoters holds that each named voter of a mobile box is one person of an imported roll, and has one box.
func (k *checker) checkMobileVoters(ctx context.Context, r Records) error {
	var names []string
	for _, s := range k.form.Stations {
		names = append(names, s.Voters...)
		if unnamed := s.Mobile - int64(len(s.Voters)); unnamed > 0 && len(s.Voters) > 0 {
			k.Warn(codeMobileVoter, "stations", "%s公布 %d 人，还有 %d 人没有选", s.Name, s.Mobile, unnamed)
		}
	}
	if len(names) == 0 {
		return nil
	}
	if !slices.ContainsFunc(k.form.Stations, func(s Station) bool { return s.Mobile == 0 }) {
		k.Block(codeMobileVoter, "stations", "选了选民的是流动票箱。请至少留一个投票站给其他选民")
	}
	voters, err := r.VotersOn(ctx, k.number)
	if err != nil {
		return err
	}
	lines, err := r.Namesakes(ctx, k.number, names)
	if err != nil {
		return err
	}
	roll, seen := electing.IndexRoll(lines), map[string]bool{}
	for _, name := range names {
		key := identity.FoldName(name)
		switch found := roll.Find(name, ""); {
		case len(found) > 1:
			k.Block(codeMobileVoter, "stations", "选民名单上有 %d 位%s，请在姓名后面用括号写明名单编号%s",
				len(found), name, describeLines("：", found))
		case len(found) == 1 && electing.Place{Voters: []string{name}}.Names(found[0]):
			key = found[0].No
		case voters > 0:
			k.Block(codeMobileVoter, "stations", "选民名单上没有%s，不能在流动票箱投票", name)
		}
		if seen[key] {
			k.Block(codeMobileVoter, "stations", "%s选了两次：一位选民只在一个流动票箱投票", name)
		}
		seen[key] = true
	}
	return nil
}
