package election

import (
	"cmp"
	"slices"
	"strings"
)

// This file undoes a withdrawal or death that was recorded by mistake after ballot papers were issued. The step
// LateLeave both records and undoes it. Undoing is possible while the person is a candidate in the latest round of
// voting, because computing that result again then gives the true one.

// reinstate removes the people in ch.form.Reinstated from the lists of the dead and the retired and, if they are on
// the ballot, of the withdrawn. If one of them is in neither h.reinstatable nor h.struck, it blocks the form and
// reinstates nobody.
func (ch *checker) reinstate(h *history) {
	ch.derive("reinstated", nil)
	back := ch.form.Reinstated
	if len(back) == 0 {
		return
	}

	possible := union(h.reinstatable, h.struck...)
	if wrong := except(back, possible); len(wrong) > 0 {
		ch.Block(
			"election.reinstated",
			"reinstated",
			"%s的登记无法在此撤销。可撤销的人员：%s。尚未发放选票的，请办理「发票前候选人变动」；投票日前登记退出的人员，其作为另选人的得票仍作为当选依据，无需撤销。"+
				"登记错误影响结果的，请发起「选举结果申诉」，重新选举时该人员可再次被提名",
			strings.Join(wrong, "、"),
			cmp.Or(strings.Join(possible, "、"), "无"),
		)
		return
	}

	offBallot := except(back, h.reinstatable) // they stay withdrawn, which keeps the ballot as it was printed
	onBallot := except(back, offBallot)
	ch.form.Died = except(ch.form.Died, back)
	ch.setLeavers(except(ch.form.Withdrawn, slices.Concat(onBallot, ch.form.Died)))
	retired := except(union(ch.form.Retired, except(ch.form.Withdrawn, h.withdrawn)...), back)
	deriveList(ch, "retired", retired)
	if len(onBallot) > 0 {
		ch.Warn("election.reinstated", "reinstated",
			"%s的登记撤销后，得票仍作为当选依据；已公布的结果因此改变的，随即重新公布", strings.Join(onBallot, "、"))
	}
	if len(offBallot) > 0 {
		ch.Warn("election.reinstated", "reinstated",
			"%s不在选票上，撤销后也不再列为候选人，其在最近一次投票中作为另选人的得票仍作为当选依据。尚未发放选票的，请改办「发票前候选人变动」；影响结果的，请发起「选举结果申诉」",
			strings.Join(offBallot, "、"))
	}
}
