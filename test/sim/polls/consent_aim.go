package polls

import (
	"maps"
	"slices"

	"gongzhi/test/sim"
)

// voteAim is the side of a threshold on which a vote is drawn to land, with all other thresholds of its rule met.
type voteAim struct{ rule, threshold, side string }

// key is the aim's name in the coverage.
func (a voteAim) key() string {
	return "consent/threshold/" + a.rule + "/" + a.threshold + "/" + a.side
}

// voteAims lists both sides of each threshold of each rule.
func voteAims() (aims []voteAim) {
	for _, rule := range slices.Sorted(maps.Keys(voteRules)) {
		for _, threshold := range slices.Sorted(maps.Keys(voteRules[rule].thresholds)) {
			for _, side := range thresholdSides {
				aims = append(aims, voteAim{rule: rule, threshold: threshold, side: side})
			}
		}
	}
	return aims
}

// nextAim walks through a list of aims, so that consecutive seeds play all of them before one is repeated. The stride
// makes the cases of one seed differ in their rules.
func nextAim[T any](w *sim.World, aims []T) T {
	const rounds = 3
	stride := uint64(11)
	if uint64(len(aims))%stride == 0 { // a prime stride skips aims only if it divides their number
		stride = 1
	}
	return aims[(w.Seed*rounds+uint64(len(w.Cases)))*stride%uint64(len(aims))]
}

// drawnVoter is one head of a roll, with what he is going to do.
type drawnVoter struct {
	home   string // the code of his first unit
	area   int64  // the area of all his units that count
	choice string
}

// The bounds of a voter's area, in 0.01 m².
const (
	leastVoterArea = 30_00
	mostVoterArea  = 600_00
)

// drawVoters draws small rolls with their choices until one lands on the aim.
func (p *consentPoll) drawVoters() []drawnVoter {
	w, aim := p.W, p.aim
	if aim.rule == "" {
		aim = sim.Pick(w, slices.DeleteFunc(voteAims(), func(a voteAim) bool {
			// Consent needs a majority, and where the silent follow it, everybody takes part.
			isUnreachable := isQuorum(a.threshold) && p.form.Silent == silentFollows
			return a.rule != p.form.Rule || (p.popular && a.side != justMet) || isUnreachable
		}))
	}

	measure := func(voters []drawnVoter) voteTests {
		var totals voteTotals
		for _, v := range voters {
			totals.add(v.choice, v.area)
		}
		return p.rule().apply(totals, p.form.Silent)
	}

	margin := func(voters []drawnVoter) int64 {
		t := measure(voters).find(aim.threshold)
		return t.Ratio.margin(t.Left, t.Right)
	}

	// Where the aim allows it, a vote that counts silence has somebody whose silence counts.
	counted := map[string][]string{silentAbstains: {onlySigned}, silentFollows: {onlySigned, staysAway}}[p.form.Silent]
	for try := range 100_000 {
		voters := p.anyVoters()
		if try < 2000 && counted != nil {
			voters[len(voters)-1].choice = sim.Pick(w, counted)
		}

		if aim.threshold == quorumArea || aim.threshold == consentArea {
			// The margin is linear in the area of one voter, so a step of 0.01 m² tells which area puts the
			// vote on the threshold.
			before := margin(voters)
			voters[0].area++
			if slope := margin(voters) - before; slope != 0 {
				voters[0].area -= before/slope + int64(w.Between(0, 2))
			}
			if voters[0].area < leastVoterArea || voters[0].area > mostVoterArea {
				continue
			}
		}

		if measure(voters).decidingSide(aim.threshold) == aim.side {
			return sim.Shuffled(w, voters)
		}
	}

	w.Fatalf("sim.draw", p.Number, "no roll lands on %s", aim.key())
	return nil
}

func (p *consentPoll) anyVoters() []drawnVoter {
	w := p.W
	voters := make([]drawnVoter, w.Between(4, 9))
	for i := range voters {
		voters[i].choice = "yes"
		if w.Chance(45) {
			voters[i].choice = sim.Pick(w, []string{"no", "no", "abstain", onlySigned, staysAway})
		}
		if p.form.Counting == "owner" {
			voters[i].area = int64(w.Between(leastVoterArea, mostVoterArea/3))
		}
	}
	return voters
}
