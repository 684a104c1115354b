package election

import (
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

// This file checks the form against changes of the roll, the official list of voters, since its publication. A person
// who is "struck off" has been removed from the roll.

// isRollResized reports whether f's number of voters differs from the one last published. It is false if
// none was published.
func (h *history) isRollResized(f Form) bool { return h.roll.Voters > 0 && f.Voters != h.roll.Voters }

// checkRollSize warns of a voter count changed since publication; it blocks one that differs from imported, the roll's
// size (0: no roll).
func (ch *checker) checkRollSize(h *history, imported int64) {
	switch f := ch.form; {
	case !h.isRollResized(f), imported > 0 && f.Voters == imported:
	case imported > 0:
		ch.Block("election.voters", "voters", "选民名单共 %d 人，当前填写为 %d 人", imported, f.Voters)
	case f.Voters < 1 || f.Voters > maxVoters:
		ch.checkVoterCount()
	case !h.corrected && strings.TrimSpace(f.RollNote) == "":
		ch.Doubt("election.voters", "voters",
			"公布的名单为 %d 人，当前填写为 %d 人，且未填写「人数变动原因」。更正公告随即公布，选举是否有效按 %[2]d 人计算（%[3]s第十七条、第十九条）",
			h.roll.Voters, f.Voters, elections.LawCommittee)
	case f.Voters < h.roll.Voters:
		ch.Doubt("election.voters", "voters",
			"名单人数由 %d 人减为 %d 人，未写明除名人员。选举是否有效按 %[2]d 人计算；除名人员应当在「%[3]s」中逐人写明",
			h.roll.Voters, f.Voters, CorrectRoll.Title)
	default:
		ch.Warn("election.voters", "voters",
			"名单人数由 %d 人改为 %d 人：提交后公布更正公告，选举是否有效按 %[2]d 人计算", h.roll.Voters, f.Voters)
	}
}

// resizeReason returns f.RollNote, the reason for a changed number of voters, if the final list came after the
// objections, or "".
func (f Form) resizeReason(s State) string {
	if !s.finalAfterObjections {
		return ""
	}
	return strings.TrimSpace(f.RollNote)
}

// reportStruckNominees adds a finding for each nominee struck off the roll, deletes those from mentions in place, and
// returns the rest. Where all voters vote, the finding blocks a list of candidates, because such a person is no longer
// a voter; otherwise it warns.
func (ch *checker) reportStruckNominees(h *history, mentions []mention, roll, struck elections.RollIndex) []mention {
	return slices.DeleteFunc(mentions, func(m mention) bool {
		if m.field != "people" || len(roll.Find(m.name, *m.no)) > 0 || len(struck.Find(m.name, *m.no)) == 0 {
			return false
		}

		const code = "election.struck"
		switch name := elections.WithRollNumber(m.name, *m.no); {
		case ch.form.Mode == rules.AllVoters && ch.stage == Final.Name:
			ch.Block(code, "people",
				"%s已从选民名单上除名，不得列为候选人（%s第十六条）。请将其从候选人中移除；人数不足的，请点击「补充提名」",
				name, elections.LawCommittee)
		case ch.form.Mode == rules.AllVoters && (ch.stage == StandDown.Name || ch.stage == EarlyLeave.Name):
			ch.Block(code, "people",
				"%s已从选民名单上除名，不得列为候选人（%s第十六条）。请街道办理「%s」；该人员退出或去世的，请予勾选",
				name, elections.LawCommittee, Disqualify.Title)
		case ch.form.Mode == rules.AllVoters && ch.stage == Renomination.Name &&
			!(Form{People: h.standing}).isNominee(m.name, *m.no):
			ch.Block(code, "people", "%s已从选民名单上除名，不得列为候选人（%s第十六条）。请提名其他人选",
				name, elections.LawCommittee)
		default:
			ch.Warn(code, "people", "%s已从名单上除名，请核对是否仍有被选举权", name)
		}

		return true
	})
}
