package election

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Disqualify is the step in which the street (the subdistrict office) removes a person whom it had accepted as
// eligible and now finds unfit, or revokes such a decision. It is an amendment: an optional step that is started on
// demand while the election runs.
var Disqualify = procedure.Stage{
	Name:        "disqualify",
	Title:       "取消候选人资格",
	Segment:     "候选人",
	Does:        "取消审查后发现不合格人员的资格，或恢复被误取消的资格",
	Shows:       []string{"disqualified"},
	Undated:     "备案前发现问题时办理",
	Seat:        street,
	RecusalRule: communityRecuses,
	Basis: procedure.Basis{
		Text: "系统默认：审查后发现不具备资格的，由街道取消资格并公布",
		Tag:  rules.Default,
	},
	Editing:  procedure.Editing{EditsForm: true, Asks: []string{"checks"}, Anew: true},
	Optional: true,
	Binding:  true,
	Options:  procedure.AmendmentOptions("写明依据的文书，公布决定"),
	Amends: &procedure.Amendment{
		During: []string{
			Nominees.Name, WaitObjections, WaitRollAnswers, Objections.Name, Preselection.Name, Final.Name,
			StandDown.Name, Place.Name, WaitPlace, Proxies.Name, WaitProxies, Meeting.Name, WaitPolling, Count.Name,
			PollRuling.Name, WaitStationPoll, Witnessing.Name, Arrange.Name, WaitNextBallot, WriteInVetting.Name,
			Review.Name,
		},
		Unless: []string{
			procedure.WaitChild, Nomination.Name, WaitNominations, Vetting.Name, Renomination.Name, Revetting.Name,
			NewDay.Name,
		},
		Closed: "仅可在资格审查后、备案前取消资格。正在提名、补充提名或另定选举日的，请在该环节完成后办理；已备案的，请发起「认定选举无效」",
	},
}

// disqualify records whom the street finds unfit and whom it restores. If such a person has won a seat, that win
// becomes void. While no ballot is in use or valid, reserve candidates fill the list up.
func (ch *checker) disqualify(h *history) {
	revocable := slices.DeleteFunc(slices.Clone(h.vetted), func(p Person) bool { return !p.isAmong(h.revocable) })
	changed, rows := ch.findChangedDecisions(h.standing, revocable)
	failed := ch.recordVetting(h, changed)
	ch.propose("checks", rows)
	ch.derive("checks", nil)
	if len(changed) == 0 {
		ch.Block("election.check", "checks",
			"请将拟取消资格人员的结论改为不合格，并选择情形、填写理由。此前误取消的，请改为合格")
	}

	for _, p := range changed {
		if indexOfPerson(failed, p) >= 0 {
			ch.removeDisqualified(h, p)
		} else if indexOfPerson(revocable, p) >= 0 {
			ch.restoreDisqualified(h, p)
		}
	}

	deriveList(ch, "disqualified", ch.form.Disqualified)
	deriveList(ch, "barred", ch.form.Barred)
	switch {
	case len(failed) == 0 || h.isBallotOpen():
	case !h.decided:
		ch.replaceDisqualified(h)
	case !h.isRevisedBy(ch.form) && h.leavesTooFew(ch.form):
		ch.Warn("election.renomination", "checks",
			"再次投票的候选人不多于应选名额：选举委员会须补充提名，经街道审查后方可投票")
	}
}

// findChangedDecisions returns the people whose verdict the form changes, and a row for everybody with the
// verdict in force. It leaves only the changed rows in ch.form.Checks, and those with an unknown name, which
// recordVetting refuses.
func (ch *checker) findChangedDecisions(standing, disqualified []Person) (changed []Person, rows []Decision) {
	ch.form.Checks = slices.Clone(ch.form.Checks)
	for i, p := range slices.Concat(standing, disqualified) {
		row := Decision{Name: p.Name, Office: p.Office, Result: fit}
		if i >= len(standing) {
			row.Result = unfit
		}
		rows = append(rows, row)
		isOwn := func(d Decision) bool { return p.isAmong([]string{d.Name}) }
		ch.form.Checks = slices.DeleteFunc(ch.form.Checks, func(d Decision) bool {
			return isOwn(d) && cmp.Or(d.Result, row.Result) == row.Result && (d.Ground == "" || row.Result == unfit)
		})
		if slices.ContainsFunc(ch.form.Checks, isOwn) {
			changed = append(changed, p)
		}
	}
	return changed, rows
}

// removeDisqualified takes p off ch.form's list, voids the election of a winner, and warns of what follows.
func (ch *checker) removeDisqualified(h *history, p Person) {
	ch.form.Disqualified = union(ch.form.Disqualified, p.Name)
	ch.form.People = slices.Clone(ch.form.entered)
	ch.form.Normalize()
	then := "不再是候选人"
	switch {
	case elections.HasName(h.last.winners(), p.Name):
		ch.form.Barred = union(ch.form.Barred, p.Name)
		ch.warnOfQuotaSeat(h, "checks", p.Name)
		then = "当选无效，名额另行选举，结果随即重新公布"
	case h.isBallotOpen():
		then = "选票不作修改，得票照常记录，但不作为当选依据"
	}
	ch.Warn("election.unfit", "checks", "%s取消资格后，%s。公告不载明情形和理由", p.Name, then)
}

// restoreDisqualified puts p back on ch.form's list. If the office then has too many candidates, the last one to
// step in leaves again.
func (ch *checker) restoreDisqualified(h *history, p Person) {
	ch.form.Disqualified, ch.form.Barred =
		except(ch.form.Disqualified, []string{p.Name}), except(ch.form.Barred, []string{p.Name})
	people := ch.form.entered
	if indexOfPerson(people, p) < 0 {
		people = append(slices.Clone(people), p)
	}

	isSettled := h.HasEntered(Final.Name) && !h.IsUnfinished(Preselection.Name) // otherwise a pre-selection decides
	wasCrowded := ch.form.needsPreselection(ch.figures)
	ch.setPeople(people)
	others := slices.DeleteFunc(slices.Clone(ch.form.People), func(o Person) bool {
		return o.Office != p.Office || o.Name == p.Name
	})
	slices.SortStableFunc(others, ch.form.compareRanks)

	then := ""
	if isSettled && !wasCrowded && ch.form.needsPreselection(ch.figures) {
		out := others[len(others)-1]
		ch.filterPeople(func(o Person) bool { return o.Name != out.Name })
		then = "，递补的" + out.Name + "不再是候选人"
	}

	ch.Warn("election.reinstated", "checks", "%s的资格恢复后，仍为候选人%s", p.Name, then)
}

// replaceDisqualified promotes reserves. It warns of one who works at the poll or holds a proxy, and if too few
// candidates remain.
func (ch *checker) replaceDisqualified(h *history) {
	ch.promoteReserves(h)
	for _, p := range ch.form.People {
		conflicts := checker{form: ch.form, sources: ch.sources}
		if indexOfPerson(h.standing, p) < 0 {
			conflicts.checkNotStaffOrProxy(p,
				"该人员为递补候选人：请选举委员会更换工作人员或受托人；该人员不愿递补的，请办理「"+StandDown.Title+"」")
		}
		for _, found := range conflicts.Findings { // the street's decision does not wait for that
			ch.Doubt(found.Code, "", "%s", found.Message)
		}
	}

	if slices.ContainsFunc(ch.form.contests(), rules.Contest.Short) {
		ch.Warn("election.renomination", "checks",
			"剩余候选人不多于应选名额：选举委员会须补充提名，经街道审查后方可投票。无法按期完成的，请办理「%s」", MoveDay.Title)
	}
	ch.warnIfNoWoman(h)
}

// isBallotOpen reports whether people are voting, or their votes are being counted.
func (h *history) isBallotOpen() bool { return h.counting && !h.called }

// isRevisedBy reports whether the disqualifications that f adds or revokes can change a result that is
// announced or being counted.
func (h *history) isRevisedBy(f Form) bool {
	switch {
	case h.isBallotOpen():
		return true
	case !h.voting || !h.decided:
		return false
	}
	isRestoring := len(except(h.recorded.Disqualified, f.Disqualified)) > 0
	return isRestoring || len(f.Barred) > len(h.recorded.Barred) || h.last.Result.Next == rules.NextRevote
}

// disqualificationNotice returns the notice of an answer to Disqualify, without names. It never gives the ground,
// which is private.
func (f Facts) disqualificationNotice() procedure.Posted {
	const subject, text = "候选人资格变动公告", "经街道复核，下列人员的候选人资格有变动。"
	if !f.Revises {
		return f.Heading().streetNotice(NoticeDisqualified, subject, text)
	}
	return f.Heading().streetNotice(
		NoticeDisqualifiedLate,
		subject,
		text+
			"已发出的选票仍然有效；取消资格的，得票照常记录，不计入当选。结果因此改变的，另行公告；已公布日期但尚未开始的再次投票取消，仍需举行的另行公告。",
	)
}

// disqualificationBody returns who has lost or regained the right to stand and, unless what is
// NoticeDisqualifiedLate, who stands now.
func (f Form) disqualificationBody(what string, s State) blocks.Body {
	before := s.formBefore(Disqualify)
	body := blocks.Join(
		blocks.NamesRow("不具备候选人资格，予以取消", except(f.Disqualified, before.Disqualified)),
		blocks.NamesRow("当选无效", except(f.Barred, before.Barred)),
		blocks.NamesRow("取消资格的决定有误，予以撤销", except(before.Disqualified, f.Disqualified)))
	if what == NoticeDisqualifiedLate {
		return body
	}

	listed := func(of Form) []string { return slicex.Map(of.People, func(p Person) string { return p.Name }) }
	body = blocks.Join(body,
		blocks.NamesRow("不再递补", except(listed(before), slices.Concat(listed(f), f.Disqualified))))
	body = blocks.Join(body, f.nextBallotRows(what, s.last))
	if s.last.nextBallotHasAllCandidates() && slices.ContainsFunc(f.contests(), rules.Contest.Short) {
		body = blocks.Join(body, blocks.Text("候选人不多于应选名额，随即补充提名，名单另行公布。"))
	}

	return body
}

// warnOfDisqualified warns that a disqualified person does not become a candidate by being nominated again.
func (ch *checker) warnOfDisqualified(*history) {
	if names := ch.form.Disqualified; len(names) > 0 {
		ch.Warn("election.unfit", "people", "%s已被取消资格，即使列入名单也不作为候选人", strings.Join(names, "、"))
	}
}
