package polls

import (
	"slices"
	"strings"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file finds the rows of the table of households that an upheld objection concerns. The table leaves the office,
// so it quotes no objection.

// markObjections returns, by voter number, the remark on a denied ballot or another upheld objection. unplaced is the
// number of upheld objections that name no single household.
func markObjections(p ballot.Poll, review ballot.Review, voters []ballot.Voter) (_ map[string]string, unplaced int) {
	remarks := map[string]string{}
	for _, o := range review.Upheld {
		switch concerned := findConcernedVoters(o, voters); {
		case o.IsDispute():
		case len(concerned) == 1:
			remarks[concerned[0].No] = "涉及本户的异议成立，见表后注"
		default:
			unplaced++
		}
	}
	if p.SpotCheck == nil {
		return remarks, unplaced
	}

	for _, call := range p.SpotCheck.Calls {
		if call.Answer == ballot.CallDenied {
			remarks[call.Voter] = "本人否认曾投票，见表后注"
			unplaced-- // the objection that records a denial has no Line
		}
	}
	return remarks, unplaced
}

// findConcernedVoters returns the voters whose home or ballot number an objection gives, which is typed freely. The
// objector's name says nothing, because he may object to a neighbour's ballot.
func findConcernedVoters(o ballot.Objection, voters []ballot.Voter) []ballot.Voter {
	line := foldPlace(o.Line)
	if line == "" {
		return nil
	}

	// 402 may be a ballot's number, or a room without its building. 0402 is only the former.
	mayBeRoom := !strings.HasPrefix(o.Line, "0")
	isLine := func(place string) bool {
		return foldPlace(place) == line || (mayBeRoom && strings.HasSuffix(foldPlace(place), " "+line))
	}
	return slicex.Filter(voters, func(v ballot.Voter) bool {
		return isLine(v.No) || isLine(v.Address) || slices.ContainsFunc(v.Units, isLine)
	})
}

// foldPlace returns the words of an address or a number, separated by spaces: 5 2 402 for 5号楼2单元402室, 44 for 0044.
func foldPlace(text string) string { return identity.Place{Room: text}.Key() }
