package workflows

import (
	"fmt"
	"slices"

	"gongzhi/procedure"
)

// voteCount is the count of a round that passes by a quorum. Each seat has one vote, even after a transfer. Added signers have
// none.
type votes struct {
	seats, needed, yes, no int64
}

func (r *round) votes() votes {
	var v votes
	for _, t := range r.tasks {
		if t.added != "" || t.seat.Missing() {
			continue
		}
		v.seats++
		switch {
		case t.state != done || t.answer == procedure.Return || r.pendingAfter(t): // a signer after it may still have it decided again
		case t.answer == procedure.Object:
			v.no++
		default:
			v.yes++
		}
	}
	v.needed = r.stage.Quorum.Needed(v.seats)
	if !r.stage.Seat.Growing() { // units have merged, or fewer were chosen: all of them must agree
		v.needed = min(v.needed, max(v.seats, 1))
	}
	return v
}

func (v votes) short() bool { return v.seats < v.needed }

func (v votes) passed() bool { return v.yes >= v.needed }

func (v votes) failed() bool { return !v.short() && v.seats-v.no < v.needed }

func (r *round) counted() bool { return r.stage.Sign == procedure.ByQuorum }

// isResultCertain reports whether no further answer can change the result of a round with a quorum.
func (r *round) certain() bool {
	v := r.votes()
	return v.passed() || v.failed()
}

// concludeCount sets the answer of a round with a quorum. Silence is neither consent nor refusal.
func (r *round) concludeCount() {
	v := r.votes()
	switch {
	case r.answer == procedure.Return || r.dead() && !r.certain():
		return
	case v.passed():
		r.answer = r.tasks[slices.IndexFunc(r.tasks, func(t *task) bool {
			return t.added == "" && t.state == done && t.answer != procedure.Object
		})].answer
	case !v.failed() && slices.ContainsFunc(r.tasks, func(t *task) bool { return t.state == silent }):
		r.answer = procedure.Silent
	default:
		r.answer = procedure.Object
	}
	r.text = fmt.Sprintf("共 %d 票，须 %d 票同意：同意 %d，不同意 %d", v.seats, v.needed, v.yes, v.no)
}

// openMissingSeat opens a vacant task while a round has too few seats for its quorum. It is an incident until more are appointed.
func (c Case) awaitVoters(r *round, command string) {
	if r.counted() && r.votes().short() && !slices.ContainsFunc(r.tasks, func(t *task) bool { return t.live() && t.holder.Missing() }) {
		c.seat(r, assignment{Holder: procedure.NoPost(c.filing.District, r.stage.Seat.Role), Vacant: true}, command)
	}
}
