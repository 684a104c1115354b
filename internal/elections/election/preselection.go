package election

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// If too many people are nominated for an office, a preliminary vote reduces the list to the allowed number of
// candidates. This file handles that vote, the pre-selection (预选).

// PreVotes are a nominee's votes in a pre-selection (预选), and in up to two re-votes among those with equal votes.
type PreVotes struct {
	Name   string       `json:"name"`
	Office rules.Office `json:"office,omitempty"`
	Votes  *int64       `json:"votes,omitempty"` // nil: not entered
	Again  *int64       `json:"again,omitempty"` // votes in the first tie-break
	Last   *int64       `json:"last,omitempty"`  // votes in the second tie-break
}

func (v PreVotes) votesBeforeTieBreaks() int64 { return *cmp.Or(v.Votes, new(int64)) }
func (v PreVotes) votesAgain() int64           { return *cmp.Or(v.Again, new(int64)) }
func (v PreVotes) votesLast() int64            { return *cmp.Or(v.Last, new(int64)) }

// compareVotes is the sort order that puts more votes first, and decides equal votes by the first and then the
// second tie-break.
func compareVotes(a, b PreVotes) int {
	return cmp.Or(
		cmp.Compare(b.votesBeforeTieBreaks(), a.votesBeforeTieBreaks()),
		cmp.Compare(b.votesAgain(), a.votesAgain()),
		cmp.Compare(b.votesLast(), a.votesLast()),
	)
}

func (v PreVotes) String() string {
	text := fmt.Sprintf("%s %d 票", v.Name, v.votesBeforeTieBreaks())
	switch {
	case v.votesLast() > 0:
		text += fmt.Sprintf("（再次投票 %d 票，第三次 %d 票）", v.votesAgain(), v.votesLast())
	case v.votesAgain() > 0:
		text += fmt.Sprintf("（再次投票 %d 票）", v.votesAgain())
	}
	return text
}

// Preselected reports whether the candidates for an office stand in the order of a pre-selection's votes.
func (f Form) Preselected(o rules.Office) bool {
	return slices.ContainsFunc(f.Ranking, func(v PreVotes) bool { return v.Office == o })
}

// rankOf returns a person's votes in the pre-selection for that person's office. ok is false if the person was in none.
func (f Form) rankOf(p Person) (v PreVotes, ok bool) {
	at := slices.IndexFunc(f.Ranking, func(v PreVotes) bool {
		return v.Office == p.Office && p.isAmong([]string{v.Name})
	})
	if at < 0 {
		return PreVotes{Votes: new(int64(-1))}, false
	}
	return f.Ranking[at], true
}

// compareRanks puts people with more votes in a pre-selection first, and those who were in none last.
func (f Form) compareRanks(a, b Person) int {
	x, _ := f.rankOf(a)
	y, _ := f.rankOf(b)
	return compareVotes(x, y)
}

// sortByPreselection sorts names stably in place by their votes in a pre-selection, and returns them. Those without
// any come last (Sichuan's election rules, art. 22).
func (f Form) sortByPreselection(names []string) []string {
	person := func(name string) (p Person) {
		if at := slices.IndexFunc(f.People, func(p Person) bool { return p.Name == name }); at >= 0 {
			p = f.People[at]
		}
		return p
	}
	slices.SortStableFunc(names, func(a, b string) int { return f.compareRanks(person(a), person(b)) })
	return names
}

// applyPreselection checks a pre-selection's count, stores the ranking, and removes the nominees who do not advance.
// It sets ch.unsettled if the votes are refused.
func (ch *checker) applyPreselection(h *history) {
	f := ch.form
	f.People, f.Ranking = h.standing, nil
	crowded := f.preselectionContests(ch.figures) // a ballot may name as many as go on
	if ch.past && len(f.PreVotes) > 0 {
		crowded = ch.keepVotedContests(h, crowded)
	}

	var rows []PreVotes
	for _, c := range crowded {
		for _, name := range c.Candidates {
			rows = append(rows, PreVotes{Name: name, Office: c.Office})
		}
	}

	ch.propose("pre_votes", rows)
	if len(f.PreVotes) == 0 ||
		(slices.EqualFunc(f.PreVotes, h.recorded.PreVotes, func(a, b PreVotes) bool {
			return a.Name == b.Name && compareVotes(a, b) == 0
		}) &&
			!ch.form.needsPreselection(ch.figures)) {
		ch.checkListWithoutVotes(crowded)
		return
	}

	ch.setPeople(h.recorded.entered)
	found := len(ch.Findings)
	rows = ch.collectPreVotes(rows)
	if len(ch.Findings) == found {
		ch.checkPreCount(crowded, rows)
	}

	if ch.unsettled = len(ch.Findings) > found; ch.unsettled {
		return
	}

	var out []string
	for _, c := range crowded {
		ranked := slices.DeleteFunc(slices.Clone(rows), func(v PreVotes) bool { return v.Office != c.Office })
		slices.SortStableFunc(ranked, compareVotes)
		ch.unsettled = !ch.checkPreTies(ranked, int(c.Seats)) || !ch.checkRevotes(ranked, int(c.Seats)) || ch.unsettled
		ch.warnOfUnmarkedBallots(ranked)
		for _, v := range ranked[c.Seats:] {
			out = append(out, v.Name)
		}
		ch.form.Ranking = append(slices.DeleteFunc(slices.Clone(ch.form.Ranking), func(v PreVotes) bool {
			return v.Office == c.Office
		}), ranked...)
	}

	if ch.unsettled {
		return
	}
	deriveList(ch, "pre_votes", rows)
	ch.derive("pre_voters", ch.form.Voters)
	deriveList(ch, "ranking", ch.form.Ranking)
	ch.filterPeople(func(p Person) bool { return !p.isAmong(out) })
	ch.Fine("election.preselected", "pre_votes", "按得票确定的正式候选人：%s",
		strings.ReplaceAll(ch.form.candidateList().String(), "\n", "；"))
}

// keepVotedContests returns those of crowded in which the pre-selection was held, and removes the votes for
// other offices from ch.form. After the number of seats has been corrected, other offices may have too many
// nominees than at that time.
func (ch *checker) keepVotedContests(h *history, crowded []rules.Contest) []rules.Contest {
	ch.form.Ranking = h.recorded.Ranking
	ch.form.PreVotes = slices.DeleteFunc(slices.Clone(ch.form.PreVotes), func(v PreVotes) bool {
		return v.Office != "" &&
			!slices.ContainsFunc(crowded, func(c rules.Contest) bool { return c.Office == v.Office })
	})
	return slices.DeleteFunc(crowded, func(c rules.Contest) bool {
		return !slices.ContainsFunc(ch.form.PreVotes, func(v PreVotes) bool {
			return elections.HasName(c.Candidates, v.Name)
		})
	})
}

// checkListWithoutVotes checks a form with people but no votes. It blocks a new answer and sets ch.unsettled if an
// office is crowded. Earlier releases have stored such answers, which pass a correction unless too many nominees
// remain. They clear the stored votes and the ranking of the offices in crowded.
func (ch *checker) checkListWithoutVotes(crowded []rules.Contest) {
	for _, c := range crowded {
		if ch.form.Preselected(c.Office) {
			ch.form.Ranking = slices.DeleteFunc(slices.Clone(ch.form.Ranking), func(v PreVotes) bool {
				return v.Office == c.Office
			})
			ch.derive("ranking", ch.form.Ranking)
		}
	}

	for _, field := range []string{"pre_votes", "pre_issued", "pre_returned"} {
		ch.derive(field, nil)
	}

	ch.unsettled = ch.form.needsPreselection(ch.figures) || (!ch.past && len(crowded) > 0)
	if ch.unsettled {
		ch.Block(rules.CodeElection, "pre_votes", "被提名人过多，须先预选：请填写各被提名人的得票")
		return
	}

	ch.Warn("election.pre_votes", "pre_votes", "未登记得票：公告中不含票数，选票不按得票排列，递补人员须人工核对")
}

// collectPreVotes returns a copy of wanted, one row per nominee, with the form's votes. It blocks missing, unknown
// and repeated names.
func (ch *checker) collectPreVotes(wanted []PreVotes) []PreVotes {
	rows := slices.Clone(wanted)
	for _, v := range ch.form.PreVotes {
		at := slices.IndexFunc(rows, func(w PreVotes) bool { return elections.HasName([]string{w.Name}, v.Name) })
		if at < 0 || rows[at].Votes != nil {
			ch.Block("election.pre_votes", "pre_votes", "%.30s不是参加预选的被提名人，或重复填写", v.Name)
			continue
		}
		rows[at].Votes = v.Votes
		rows[at].Again = v.Again
		rows[at].Last = v.Last
	}
	missing := slicex.FilterMap(rows, func(v PreVotes) (string, bool) { return v.Name, v.Votes == nil })
	if len(missing) > 0 {
		ch.Block("election.pre_votes", "pre_votes", "请填写%s的得票，如无请填 0", strings.Join(missing, "、"))
	}
	return rows
}

// checkPreCount checks that the votes are possible, and that as many took part as an election needs (四川 art. 22).
func (ch *checker) checkPreCount(contests []rules.Contest, rows []PreVotes) {
	f, law := ch.form, ch.sources.Citation(timetable.ProvisionPreselection)
	enough, least := rules.Election{Mode: f.Mode, Voters: f.Voters}.Quorate(f.PreReturned)
	switch {
	case f.PreIssued < 1:
		ch.Block("form.required", "pre_issued", "请填写预选发出的选票数")
	case f.PreIssued > f.Voters:
		ch.Block(rules.CodeSheetIssued, "pre_issued", "发出选票 %d 张，名单仅有 %d 人：每人限领一张",
			f.PreIssued, f.Voters)
	case f.PreReturned < 1:
		ch.Block("form.required", "pre_returned", "请填写预选收回的选票数")
	case f.PreReturned > f.PreIssued:
		ch.Block(rules.CodeSheetReturned, "pre_returned",
			"收回选票 %d 张，多于发出的 %d 张：数字无误的，预选无效，请重新预选后再登记", f.PreReturned, f.PreIssued)
	case !enough:
		ch.Block("election.pre_turnout", "pre_returned",
			"名单共 %d 人，须有 %d 人以上参加，实际仅收回 %d 张：预选不成立（%s）。请重新预选后再登记；无法按期完成的，请办理「%s」",
			f.Voters, least, f.PreReturned, law, MoveDay.Title)
	default:
		for _, c := range contests {
			ch.checkPreMarks(c, rows)
		}
	}
}

// checkPreMarks blocks pre-selection votes for c's office that are negative, or more than the returned ballot papers or
// the voters allow.
func (ch *checker) checkPreMarks(c rules.Contest, rows []PreVotes) {
	marks, returned := int64(0), ch.form.PreReturned
	for _, v := range rows {
		if v.Office != c.Office {
			continue
		}
		if min(v.votesBeforeTieBreaks(), v.votesAgain(), v.votesLast()) < 0 || v.votesBeforeTieBreaks() > returned ||
			max(v.votesAgain(), v.votesLast()) > ch.form.Voters {
			ch.Block(rules.CodeSheetVotes, "pre_votes", "%s的数据有误：收回选票 %d 张，名单共 %d 人",
				v, returned, ch.form.Voters)
			return
		}
		marks += v.votesBeforeTieBreaks()
	}
	if marks > c.Seats*returned {
		ch.Block(rules.CodeSheetMarks, "pre_votes", "%s共 %d 票：收回 %d 张，每张最多选 %d 人，合计不得超过 %d 票",
			c.Office.Label(), marks, returned, c.Seats, c.Seats*returned)
	}
}

// checkPreTies blocks a tie for the last place, tie-break votes of anybody not tied there, and a tie-break that lacks
// the votes of somebody who is. It returns true if it blocks nothing.
func (ch *checker) checkPreTies(ranked []PreVotes, places int) bool {
	last, next := ranked[places-1], ranked[places]
	var tied []string
	for _, v := range ranked {
		voted := v.votesBeforeTieBreaks() == last.votesBeforeTieBreaks() &&
			v.votesBeforeTieBreaks() == next.votesBeforeTieBreaks()
		isTiedAgain := voted && v.votesAgain() == last.votesAgain() && v.votesAgain() == next.votesAgain()
		if (v.votesAgain() > 0 && !voted) || (v.votesLast() > 0 && !isTiedAgain) {
			ch.Block("election.pre_tie", "pre_votes",
				"%s不属于末位得票相同的人员，无需再次投票，请清空其再次投票的票数", v.Name)
			return false
		}
		lacksVotes := (voted && last.votesAgain() > 0 && v.Again == nil) ||
			(isTiedAgain && last.votesLast() > 0 && v.Last == nil)
		if lacksVotes && !ch.past { // earlier releases have not stored a 0
			ch.Block("election.pre_votes", "pre_votes", "请填写%s再次投票的得票，如无请填 0", v.Name)
			return false
		}
		if compareVotes(v, last) == 0 {
			tied = append(tied, v.Name)
		}
	}

	if compareVotes(last, next) != 0 {
		return true
	}
	column := "再次投票"
	if last.votesAgain() > 0 {
		column = "第三次投票"
	}

	ch.Block("election.pre_tie", "pre_votes", "%s得票相同，无法同时列为%s候选人：请对上述人员再次投票，票数填入「%s」",
		strings.Join(tied, "、"), last.Office.Label(), column)
	return false
}

// checkRevotes returns false and blocks if a tie-break has more votes than voters times open places. It warns of votes
// below the quorum.
func (ch *checker) checkRevotes(ranked []PreVotes, places int) bool {
	last := ranked[places-1]
	var again, third, openAgain, openThird int64
	for i, v := range ranked {
		again, third = again+v.votesAgain(), third+v.votesLast()
		if i < places && v.votesBeforeTieBreaks() == last.votesBeforeTieBreaks() {
			openAgain++
			if v.votesAgain() == last.votesAgain() {
				openThird++
			}
		}
	}

	for _, round := range []struct {
		title       string
		marks, open int64
	}{{title: "再次投票", marks: again, open: openAgain}, {title: "第三次投票", marks: third, open: openThird}} {
		enough, least := rules.Election{Mode: ch.form.Mode, Voters: ch.form.Voters}.Quorate(round.marks)
		switch most := round.open * ch.form.Voters; {
		case round.marks > most:
			ch.Block(rules.CodeSheetMarks, "pre_votes",
				"%s的%s共 %d 票：名单上有 %d 人，每张最多选 %d 人，合计不得超过 %d 票",
				last.Office.Label(), round.title, round.marks, ch.form.Voters, round.open, most)
			return false
		case round.marks > 0 && !enough:
			ch.Warn("election.pre_doubt", "pre_votes",
				"%s的%s合计仅 %d 票，而须有 %d 人以上参加：请核对票数和参加人数",
				last.Office.Label(), round.title, round.marks, least)
		}
	}

	return true
}

// warnOfUnmarkedBallots warns if the nominees for one office together have fewer votes than ballot
// papers were returned.
func (ch *checker) warnOfUnmarkedBallots(ranked []PreVotes) {
	left := ch.form.PreReturned
	for _, v := range ranked {
		left -= v.votesBeforeTieBreaks()
	}
	if left > 0 {
		ch.Warn("election.pre_doubt", "pre_votes",
			"收回 %d 张，其中至少 %d 张未选任何%s被提名人：如并非均为弃权票或无效票，请对照计票单更正",
			ch.form.PreReturned, left, ranked[0].Office.Label())
	}
}

// checkVoteOrder refuses a final list that passes over a nominee who had more votes in the pre-selection and
// has not withdrawn.
func (ch *checker) checkVoteOrder(h *history) {
	for _, c := range ch.form.offices() {
		for _, next := range ch.reserves(h, c.Office) {
			at := slices.IndexFunc(ch.form.People, func(p Person) bool {
				_, ranked := ch.form.rankOf(p)
				return ranked && p.Office == c.Office && ch.form.compareRanks(next, p) < 0
			})
			if at >= 0 {
				ch.Block("election.vote_order", "people",
					"预选时%s的得票多于%s，须优先列为候选人（%s）。该人员已退出的，请列入“退出的候选人”",
					next.Name, ch.form.People[at].Name, ch.sources.Citation(timetable.ProvisionPreselection))
				break
			}
		}
	}
}

// preselectionResult returns the part of a notice with the pre-selection's turnout and each nominee's votes.
func (f Form) preselectionResult() blocks.Body {
	if len(f.PreVotes) == 0 {
		return nil
	}
	body := blocks.Text(fmt.Sprintf("预选由%s参加，应参加 %d 人，发出选票 %d 张，收回 %d 张。",
		f.Mode.Label(), f.PreVoters, f.PreIssued, f.PreReturned))
	for _, c := range f.offices() {
		ranked := slices.DeleteFunc(slices.Clone(f.PreVotes), func(v PreVotes) bool { return v.Office != c.Office })
		slices.SortStableFunc(ranked, compareVotes)
		said := slicex.Map(ranked, PreVotes.String)
		body = blocks.Join(body, blocks.NamesRow(c.Office.Label()+"得票", said))
	}
	return body
}
