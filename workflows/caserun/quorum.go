package caserun

import (
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
)

// voteCount is the tally of a stage that passes when enough of its assignees agree. Each original assignment (seat) has
// one vote, even if its task was handed to somebody else. Co-signers who were added later have none.
type voteCount struct {
	seats, needed, yes, no int64
}

// countVotes counts the round's seats and the votes needed, for and against. An answer that awaits a later
// signer is no vote yet.
func (r *Round) countVotes() voteCount {
	var v voteCount
	for _, t := range r.tasks {
		if t.added != "" || t.seat.IsMissing() {
			continue
		}
		v.seats++
		switch {
		case t.state != taskDone || t.answer == procedure.Return || r.hasPendingSignerAfter(t):
			// a signer after it may still have it decided again
		case t.answer == procedure.Object:
			v.no++
		default:
			v.yes++
		}
	}

	v.needed = r.stage.Quorum.Needed(v.seats)
	if !r.stage.Seat.CanGrow() { // units have merged, or fewer were chosen: all of them must agree
		v.needed = min(v.needed, max(v.seats, 1))
	}
	return v
}

func (v voteCount) hasTooFewSeats() bool { return v.seats < v.needed }

func (v voteCount) hasEnoughYesVotes() bool { return v.yes >= v.needed }

// hasFailed reports whether so many have objected that the quorum can no longer be reached. Too few
// seats are no failure.
func (v voteCount) hasFailed() bool { return !v.hasTooFewSeats() && v.seats-v.no < v.needed }

func (r *Round) hasQuorumRule() bool { return r.stage.Sign == procedure.ByQuorum }

// isResultCertain reports whether no further answer can change the result of a round with a quorum.
func (r *Round) isResultCertain() bool {
	v := r.countVotes()
	return v.hasEnoughYesVotes() || v.hasFailed()
}

// concludeCount sets r.text to the tally, and r.answer to the first agreeing answer if the quorum is met, to Silent if
// the count is undecided and a task has lapsed, and otherwise to Object. It leaves returned rounds and undecided
// cancelled ones unchanged.
func (r *Round) concludeCount() {
	v := r.countVotes()
	switch {
	case r.answer == procedure.Return || (r.isCancelled() && !r.isResultCertain()):
		return
	case v.hasEnoughYesVotes():
		r.answer = r.tasks[slices.IndexFunc(r.tasks, func(t *task) bool {
			return t.added == "" && t.state == taskDone && t.answer != procedure.Object
		})].answer
	case !v.hasFailed() && slices.ContainsFunc(r.tasks, func(t *task) bool { return t.state == taskSilent }):
		r.answer = procedure.Silent
	default:
		r.answer = procedure.Object
	}
	r.text = fmt.Sprintf("共 %d 票，须 %d 票同意：同意 %d，不同意 %d", v.seats, v.needed, v.yes, v.no)
}

// openMissingSeat opens a vacant task while a round has too few seats for its quorum. It is an incident until
// more are appointed.
func (c Case) openMissingSeat(r *Round, command string) {
	if r.hasQuorumRule() && r.countVotes().hasTooFewSeats() &&
		!slices.ContainsFunc(r.tasks, func(t *task) bool { return t.isLive() && t.holder.IsMissing() }) {
		c.openSeatTask(r, assignment{
			Holder: procedure.NoPost(c.filing.District, r.stage.Seat.Role),
			Vacant: true,
		}, command)
	}
}
