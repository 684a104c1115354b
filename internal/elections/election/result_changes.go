package election

import (
	"fmt"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file writes the public notices for a result that changes after its announcement, for example by a recount.
// Such a change always needs a notice that says why, which numbers differ, and who gains or loses a seat.

// ReopeningNotice returns the notice that the count sheets of a round of voting (a ballot) are entered again. ordered
// is true if a complaint has led to a recount, and false if typing errors are corrected. used is true if people have
// voted in a later ballot.
func (h Heading) ReopeningNotice(ballot int, ordered, used bool) procedure.Posted {
	subject, text := "计票单更正公告", fmt.Sprintf("第 %d 次投票的计票单退回更正，由两人重新录入，", ballot)
	if ordered {
		subject = "重新清点公告"
		text = fmt.Sprintf("按申诉的处理要求，第 %d 次投票的选票重新清点，计票单由两人重新录入，", ballot)
	}
	text += "经监票人确认后重新公布结果。已公布但尚未开始的再次投票暂不举行，仍需举行的另行公告。"
	if used {
		text += "已举行的后续投票暂时封存：本次结果不变的，后续投票仍然有效；结果改变的，后续投票作废。"
	}
	return h.streetNotice(elections.NoticeReopened, subject, text)
}

// ReopeningBody returns the reason for correcting count sheets, or who loses a seat when later ballots are set aside,
// by the notice's code.
func ReopeningBody(what string, s elections.State) blocks.Body {
	if what == elections.NoticeReopened && s.Reopening.Reason != "" {
		return blocks.Pair("理由", s.Reopening.Reason)
	}
	last := s.LastCount()
	void := findEarlierCount(s, func(c elections.Count) bool { return c.Ballot > last.Ballot && isSettled(c.Tally) })
	if what != elections.NoticeSetAside || void == nil {
		return nil
	}
	return blocks.NamesRow("因投票作废而不再当选的人员",
		except((*tally)(void).winners(), (*tally)(last.Tally).winners()))
}

// findEarlierCount returns the tally of the latest count before the last one that passes a test, or nil.
func findEarlierCount(s elections.State, passes func(elections.Count) bool) *elections.Tally {
	for _, c := range slices.Backward(s.Counts[:max(len(s.Counts)-1, 0)]) {
		if c.Tally != nil && passes(c) {
			return c.Tally
		}
	}
	return nil
}

// isSettled reports whether a count decides who is elected: its ballot is valid, and no tie-break is due.
func isSettled(t *elections.Tally) bool {
	return t.Result.State == rules.ElectionValid && t.Result.Revote == nil
}

// resultChanges returns what a result notice says before the result: that it replaces an earlier one and why, and what
// differs from the earlier results.
func resultChanges(s elections.State) blocks.Body {
	last := s.LastCount()
	if last.Tally == nil {
		return nil
	}

	var body blocks.Body
	replaced := findEarlierCount(s, func(c elections.Count) bool { return c.Ballot == last.Ballot })
	if replaced != nil {
		note := fmt.Sprintf("本公告代替此前公布的第 %d 次投票的结果，以本公告为准。", last.Ballot)
		switch {
		case last.Reopening.Ordered:
			note = "按申诉的处理要求，选票已重新清点。" + note
		case last.Reopening.Reason != "":
			note = "计票单已更正，理由：" + procedure.FullStop(last.Reopening.Reason) + note
		}
		body = blocks.Join(blocks.Text(note), changedFigureRows(*replaced, *last.Tally))
	}

	before := findEarlierCount(s, func(c elections.Count) bool { return c.Ballot <= last.Ballot && isSettled(c.Tally) })
	if before == nil || last.Tally.Result.Revote != nil {
		return body
	}
	return blocks.Join(body, changedSeatRows(readForm(s.Last.Form), before, last, len(body) > 0))
}

// changedFigureRows returns a row with both values for each figure that differs between two counts of a ballot.
func changedFigureRows(was, is elections.Tally) (rows blocks.Body) {
	add := func(what, unit string, was, is int64) {
		if was != is {
			rows = blocks.Join(rows, blocks.Pair(what, fmt.Sprintf("原为 %d %s，现为 %d %[2]s", was, unit, is)))
		}
	}

	wasTurnout, wasTested := was.Result.Turnout()
	if turnout, tested := is.Result.Turnout(); tested && wasTested {
		add("名单人数", "人", wasTurnout.Whole, turnout.Whole)
	}
	add("发出选票", "张", was.Sheet.Issued, is.Sheet.Issued)
	add("收回选票", "张", was.Sheet.Returned, is.Sheet.Returned)
	if was.Result.State != rules.ElectionValid || is.Result.State != rules.ElectionValid {
		return rows // only a valid ballot has its votes published
	}

	for _, o := range was.Sheet.Plus(is.Sheet).Offices { // everybody whom either count names
		before, after := findOfficeCount(was.Sheet, o.Office), findOfficeCount(is.Sheet, o.Office)
		for _, v := range o.Votes {
			add(v.Name+"的"+o.Office.Label()+"得票", "票", findVotesFor(before, v.Name), findVotesFor(after, v.Name))
		}
		add(o.Office.Label()+"的无效票", "张", before.Void, after.Void)
		add(o.Office.Label()+"的弃权票", "张", before.Blank, after.Blank)
	}

	return rows
}

func findOfficeCount(sheet rules.CountSheet, office rules.Office) rules.OfficeCount {
	return slicex.First(sheet.Offices, func(o rules.OfficeCount) bool { return o.Office == office })
}

func findVotesFor(o rules.OfficeCount, name string) int64 {
	return slicex.First(o.Votes, func(v rules.Votes) bool { return v.Name == name }).For
}

// changedSeatRows returns a row for each winner of before who has no seat after the count last. If that count replaces
// an earlier one, it adds a row for each new winner.
func changedSeatRows(f Form, before *elections.Tally, last elections.Count, replaces bool) (rows blocks.Body) {
	was, is := (*tally)(before).winners(), (*tally)(last.Tally).winners()
	for _, name := range except(was, is) {
		rows = blocks.Join(rows,
			blocks.Pair(name, "原公布当选，现不再当选："+f.explainLostSeat(name, before, last)))
	}
	for _, s := range last.Tally.Result.Seated {
		if replaces && elections.HasName(is, s.Name) && !elections.HasName(was, s.Name) {
			rows = blocks.Join(rows,
				blocks.Pair(s.Name, "原未当选，现当选"+SeatedMember(last.Tally, s).Office.Label()))
		}
	}
	return rows
}

// explainLostSeat returns why a winner of before has no seat after the count last.
func (f Form) explainLostSeat(name string, before *elections.Tally, last elections.Count) string {
	now := last.Tally
	gaveWay := func(list func(rules.OfficeResult) []string) bool {
		return slices.ContainsFunc(now.Result.Offices, func(o rules.OfficeResult) bool {
			return elections.HasName(list(o), name)
		})
	}

	isVoidWoman := func(other string) bool {
		return elections.HasName(now.Women, other) && !elections.HasName(before.Barred, other)
	}

	hasLostWoman := func(o rules.OfficeResult) bool {
		return slices.ContainsFunc(o.Retired, func(other string) bool {
			return isVoidWoman(other) && elections.HasName((*tally)(before).winners(), other)
		})
	}

	switch {
	case elections.HasName(now.Barred, name):
		return "当选无效"
	case elections.HasName(f.Died, name):
		return "去世"
	case gaveWay(func(o rules.OfficeResult) []string { return o.Retired }):
		return "已不是候选人"
	case gaveWay(func(o rules.OfficeResult) []string { return o.Related }):
		return "有近亲属当选，须回避（" + elections.LawCommittee + "第八条）"
	case last.Reopening != elections.Reopening{}:
		return "按更正后的计票单未当选"
	case slices.ContainsFunc(now.Result.Left, func(s rules.Seated) bool { return s.Name == name }):
		return "本人已退出、去世，或有近亲属当选更高的职务"
	case slices.ContainsFunc(now.Barred, isVoidWoman), slices.ContainsFunc(now.Result.Offices, hasLostWoman):
		return "妇女的当选无效后，须留出一个妇女名额（" + elections.LawCommittee + "第八条）"
	}

	return "此前登记的退出、去世或当选无效有误，撤销后按得票重新确定"
}

// warnOfQuotaSeat warns, naming the member who is affected, if voiding a winner's election leaves no woman and so
// reserves a seat for one.
func (ch *checker) warnOfQuotaSeat(h *history, field, name string) {
	if !h.last.isOnlyWomanInHigherOffice(name) {
		return
	}
	for _, o := range h.last.Result.Offices {
		if o.Office != rules.Member || o.Open > 0 {
			continue
		}
		votes := findOfficeCount(h.last.Sheet, o.Office)
		last := slices.MinFunc(o.Elected, func(a, b string) int {
			return int(findVotesFor(votes, a) - findVotesFor(votes, b))
		})
		ch.Warn("election.woman", field,
			"%s是唯一当选的妇女。其当选无效后，委员中须留出一个妇女名额（%s第八条）：得票最少的%s不再当选，并在结果公告中载明",
			name, elections.LawCommittee, last)
	}
}

// isOnlyWomanInHigherOffice reports whether a person is the only woman on the committee, and its chair or a vice-chair.
func (c *tally) isOnlyWomanInHigherOffice(name string) bool {
	if c == nil {
		return false
	}
	women := slices.DeleteFunc(slices.Clone(c.Result.Seated), func(s rules.Seated) bool {
		return !elections.HasName(c.Women, s.Name)
	})
	return len(women) == 1 && elections.HasName([]string{name}, women[0].Name) &&
		(women[0].Office == rules.Chair || women[0].Office == rules.ViceChair)
}
