package election

import (
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file deals with a candidate who withdraws (stands down) or dies before the polling day. For later ones, see
// leave.go.

// StandDownFigure is the key of the setting for how many days before the vote a withdrawal still leaves time to print
// the ballot papers. An election that was filed without it has no such stage.
const StandDownFigure = "stand_down"

// StandDown is the optional step that records such a withdrawal or death. Its form says who has left, and why.
var StandDown = procedure.Stage{
	Name:     "stand_down",
	Title:    "候选人退出",
	Segment:  "投票",
	Does:     "登记书面退出或去世的候选人及递补人员",
	Optional: true,
	Undated:  "有候选人退出时办理，至投票日自动结束",
	Basis: procedure.Basis{
		Text: "系统默认：候选人书面退出的，由得票次多者递补，人数不足的补充提名；候选人仍须多于应选名额（" +
			elections.LawCommittee + "第十八条）",
		Tag: rules.Default,
	},
	Seat:       organisers,
	EscalateTo: street,
	Editing: procedure.Editing{
		EditsForm: true,
		Asks:      []string{"withdrawn", "deceased"},
		Writes:    []string{"people", "reinstated"},
	},
	RecusalRule: candidatesRecuse,
	Binding:     true,
	Options:     withoutOpinion(procedure.AmendmentOptions("公布候选人变动")),
	Amends: &procedure.Amendment{
		During: []string{Place.Name, WaitPlace, Proxies.Name, WaitProxies, Meeting.Name, WaitPolling, WaitNextBallot},
		Unless: []string{Renomination.Name, Revetting.Name, Preselection.Name, Final.Name},
		Closed: "仅可在正式候选人公布后、投票日前办理。尚未公布或正在补充提名的，请在相应待办中勾选；已到投票日的，请办理「" +
			EarlyLeave.Title + "」或「" + LateLeave.Title + "」",
	},
}

// withoutOpinion lets the official choose the first of the options without writing a comment.
func withoutOpinion(options []procedure.Option) []procedure.Option {
	options[0].Opinion = false
	return options
}

// refuseDuringTieBreak blocks a withdrawal before a ballot among those with equal votes, where nobody can step in.
func (ch *checker) refuseDuringTieBreak(h *history) {
	if !ch.form.Has(WithdrawalsByTask) && h.voting && h.last != nil && h.last.Result.Next == rules.NextRevote {
		ch.Block("election.withdrawn", "withdrawn", "本次仅对得票相同的人员投票，不再递补：请办理「%s」",
			LateLeave.Title)
	}
}

// checkRemainingCandidates blocks a form in which nobody leaves or is reinstated, and runs checkContests, allowing
// too few candidates.
func (ch *checker) checkRemainingCandidates() {
	ch.checkNames("withdrawn", "退出的候选人", ch.form.Withdrawn, 0, 60)
	if len(ch.form.Withdrawn)+len(ch.form.Reinstated) == 0 {
		ch.Block("election.count", "withdrawn", "请填写退出或去世的人员")
	}
	ch.checkContests(anyFewer)
}

// checkWithdrawals compares the form with the previous candidates: each missing one must be withdrawn, each new one a
// vetted nominee for the office. It also blocks a winner or non-candidate as leaver, calls checkShortage, and warns of
// reprinting ballots.
func (ch *checker) checkWithdrawals(history *history) {
	form, free := ch.form, map[rules.Office]int{}
	for _, p := range history.standing {
		switch {
		case !p.isAmong(form.Withdrawn):
			if indexOfPerson(form.People, p) < 0 {
				ch.Block("election.withdrawn", "people", "%s仍为候选人。该人员已书面退出的，请列入“退出的候选人”", p.Name)
			}
		case elections.HasName(history.last.winners(), p.Name):
			ch.Block("election.withdrawn", "withdrawn", "%s已当选：去世或不愿任职的，请办理「%s」",
				p.Name, LateLeave.Title)
			return
		default:
			free[p.Office]++
		}
	}

	writtenIn := func(name string) bool { // stands in a second ballot by the votes of the first
		return history.last != nil && !elections.HasName(history.withdrawn, name) &&
			(slices.ContainsFunc(history.last.Open, func(c rules.Contest) bool {
				return elections.HasName(c.Candidates, name)
			}) ||
				slices.ContainsFunc(history.last.listRunnersUp(nil), func(r Runner) bool {
					return elections.HasName([]string{r.Name}, name)
				}))
	}

	unknown := slices.DeleteFunc(slices.Clone(form.Withdrawn), func(name string) bool {
		return elections.HasName(history.withdrawn, name) || writtenIn(name) ||
			slices.ContainsFunc(slices.Concat(history.standing, history.vetted), func(p Person) bool {
				return p.isAmong([]string{name})
			})
	})
	if len(free) == 0 && len(unknown) == 0 && len(form.Reinstated) == 0 &&
		!slices.ContainsFunc(form.Withdrawn, writtenIn) {
		if unknown = except(form.Withdrawn, history.withdrawn); len(unknown) == 0 && len(form.Withdrawn) > 0 {
			ch.Block("election.withdrawn", "withdrawn",
				"无新增变动：%s此前已登记。另有人员退出或去世的，请勾选",
				strings.Join(form.Withdrawn, "、"))
		}
	}

	if len(unknown) > 0 {
		ch.Block("election.withdrawn", "withdrawn", "%s当前不是候选人，请按候选人名单填写：%s",
			strings.Join(unknown, "、"),
			strings.TrimSuffix(joinNames(history.standing)+"。"+history.restoreHint(), "。"))
	}

	for _, p := range form.People {
		if at := indexOfPerson(history.standing, p); at >= 0 {
			ch.checkUnchanged(p, history.standing[at], "此处不可更改")
			continue
		}
		free[p.Office]--
		ch.checkSuccessor(history, p, free[p.Office] >= 0)
	}

	ch.checkShortage(history)
	if ch.stage == EarlyLeave.Name {
		ch.Warn("election.reprint", "withdrawn",
			"提交后选票和计票单随即更改：须重印，或在每张选票上划去姓名、补填递补人员后再发放")
		return
	}

	poll, move := form.Day, MoveDay.Title
	if history.voting {
		poll, move = form.Next, MoveNext.Title
	}
	if days := ch.figures[StandDownFigure]; int64(ch.today.DaysUntil(poll)) < days {
		ch.Warn("election.reprint", "withdrawn", "距投票日不足 %d 日：选票已印制的须重印，无法按期重印的请办理「%s」",
			days, move)
	}
}

// checkSuccessor blocks p as a replacement unless p is vetted for the office, has not left, and a withdrawal has
// left a place (free).
func (ch *checker) checkSuccessor(h *history, p Person, free bool) {
	switch at := indexOfPerson(h.vetted, p); {
	case at < 0 || h.vetted[at].Office != p.Office:
		ch.Block("election.successor", "people",
			"%s不是通过资格审查的%s人选，不得递补（%s第十八条）。无人可递补的，请直接提交，随后补充提名",
			p.Name, p.Office.Label(), elections.LawCommittee)
	case p.isAmong(h.withdrawn):
		ch.Block("election.successor", "people", "%s已退出，不得递补。登记有误的，请在“撤销误登记”中选择该人员", p.Name)
	case !free:
		ch.Block("election.successor", "people", "%s候选人的递补人数不得多于退出人数", p.Office.Label())
	case !ch.form.isOnNextBallot(h.last, p):
		ch.Block("election.successor", "people",
			"再次投票沿用上一次的候选人，仅在人数不足时递补：%s不会列入选票，请将其从候选人中移除", p.Name)
	default:
		ch.checkUnchanged(p, h.vetted[at], "此处不可更改")
		ch.checkNotStaffOrProxy(p, "请将其一并列入“退出的候选人”，由下一位递补或补充提名")
		if _, ranked := ch.form.rankOf(p); !ranked {
			ch.Warn("election.successor", "people", "由%s递补，请核对其是否为预选得票次多者", p.Name)
		}
	}
}

// isOnNextBallot reports whether a person on the form's list stands in the ballot that follows a count.
func (f Form) isOnNextBallot(last *tally, p Person) bool {
	return last.nextBallotHasAllCandidates() ||
		slices.ContainsFunc(last.nextContests(f), func(c rules.Contest) bool { return p.isAmong(c.Candidates) })
}

// checkShortage blocks a list with too few candidates for an office while a reserve could be promoted. Without a
// reserve, or after a valid ballot, it only warns that a further nomination follows (四川 art. 23).
func (ch *checker) checkShortage(h *history) {
	limit := ""
	if choice, set := h.figures[ShortageFigure]; set && choice != SameDay { // elections of earlier releases lack it
		limit = "。投票日前未办结的，当日不举行投票，另定日期"
	}

	if h.decided {
		ch.warnOfFewCandidates(h)
		if h.leavesTooFew(ch.form) {
			ch.Warn("election.renomination", "withdrawn", "提交后随即补充提名；无人可提名的，请在该环节直接提交%s",
				limit)
		}
		return
	}

	for _, c := range ch.form.contests() {
		if !c.Short() {
			continue
		}
		if next := ch.reserves(h, c.Office); len(next) > 0 {
			ch.Block(rules.CodeElection, "people",
				"%s应选 %d 人，候选人仅剩 %d 人：候选人须多于应选名额（%s第十八条）。请由%s按得票递补；该人员不愿递补的，请一并列入“退出的候选人”",
				c.Office.Label(), c.Seats, len(c.Candidates), elections.LawCommittee, joinNames(next))
			continue
		}
		ch.Warn("election.renomination", "people",
			"%s应选 %d 人，候选人仅剩 %d 人，且无可递补人员：提交后须补充提名，经街道审查后方可投票（%s）%s",
			c.Office.Label(), c.Seats, len(c.Candidates), ch.sources.Citation(provisionRenomination), limit)
	}
}
