package api

import (
	"slices"
	"strings"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure/slicex"
	"gongzhi/rules/identity"
)

// This file finds the rows of the table of households that an upheld objection concerns. The table leaves the office,
// so it quotes no objection.

// markObjections returns, by voter number, the remark on a denied ballot or another upheld objection.
func markObjections(p ballot.Poll, review ballot.Review, voters []ballot.Voter) map[string]string {
	remarks := map[string]string{}
	for _, o := range review.Upheld {
		if concerned := findConcernedVoters(o, voters); len(concerned) == 1 && !o.IsDispute() {
			remarks[concerned[0].No] = "涉及本户的异议成立，见表后注"
		}
	}
	if p.SpotCheck == nil {
		return remarks
	}

	for _, call := range p.SpotCheck.Calls {
		if call.Answer == ballot.CallDenied {
			remarks[call.Voter] = "本人否认曾投票，见表后注"
		}
	}
	return remarks
}

// findConcernedVoters returns the voters whose home or ballot number an objection gives. If it gives neither, they are
// those who have the objector's name. Both are typed freely.
func findConcernedVoters(o ballot.Objection, voters []ballot.Voter) []ballot.Voter {
	if line := foldPlace(o.Line); line != "" {
		// 402 may be a ballot's number, or a room without its building. 0402 is only the former.
		mayBeRoom := !strings.HasPrefix(o.Line, "0")
		isLine := func(place string) bool {
			return foldPlace(place) == line || (mayBeRoom && strings.HasSuffix(foldPlace(place), " "+line))
		}
		return slicex.Filter(voters, func(v ballot.Voter) bool {
			return isLine(v.No) || isLine(v.Address) || slices.ContainsFunc(v.Units, isLine)
		})
	}

	who := identity.FoldName(o.Who)
	isObjector := func(name string) bool { return identity.FoldName(name) == who }
	return slicex.Filter(voters, func(v ballot.Voter) bool {
		return isObjector(v.Speaker) || slices.ContainsFunc(v.Names, isObjector)
	})
}

// foldPlace returns the words of an address or a number, separated by spaces: 5 2 402 for 5号楼2单元402室, 44 for 0044.
func foldPlace(text string) string { return identity.Place{Room: text}.Key() }
