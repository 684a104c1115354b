package ruling

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file corrects an election's result after the subdistrict office has officially recorded it (备案), which the
// code calls "filed" or "on file". Until then, mistakes in the count are corrected within the election's own case.
//
// Afterwards the subdistrict office or the district corrects the result, following a complaint or on its own
// initiative. It can give a seat to the true winner ("reseat"), or correct a number such as that of the voters.

// Reseat is the answer with which the authority reports that a recount has shown the recorded result to be wrong.
const Reseat procedure.Answer = "reseat"

// newReseatStage returns the stage in which an authority corrects a recorded result. seat is the rule that finds the
// responsible official, and is not a seat on the committee. See newLevel for suffix and prefix.
func newReseatStage(seat procedure.Seat, suffix, prefix string) procedure.Stage {
	return procedure.Stage{
		Name:        "reseat" + suffix,
		Title:       prefix + "更正结果",
		Segment:     "处理",
		Does:        "写明更正的当选人、名单人数或其他内容并公布",
		Seat:        seat,
		EscalateTo:  district,
		Undated:     "在处理申诉的期限内办结",
		RecusalRule: interestedRecuse,
		Basis:       procedure.Basis{Text: "系统默认：备案后查明结果有误的，由街道或区级机关更正", Tag: rules.Default},
		Editing: procedure.Editing{
			EditsForm:   true,
			Asks:        []string{"reseated", "voters", "erratum"},
			Irrevocable: true,
		},
		Options: []procedure.Option{
			{
				Answer:     procedure.Submit,
				Label:      "附上清点或者核对的记录，公布更正",
				Said:       "更正结果",
				Effect:     procedure.Forward,
				Attachment: true,
				Last:       true,
				After:      "立即生效，须重新打印备案表；当选人有变更的，须重新打印当选证书并收回原证书",
			},
			{
				Answer:  procedure.Abandon,
				Label:   "不更正",
				Said:    "不更正",
				Effect:  procedure.Stop,
				Opinion: true,
				After:   "结果不变；有申诉的，返回处理申诉环节",
			},
		},
	}
}

// checkBallot blocks a complaint about a round of voting (a ballot) whose result was never announced or has been
// discarded. If the complaint names no ballot, it proposes the last one.
func (ch *checker) checkBallot(held election.Held) {
	s := held.State()
	switch {
	case ch.Ballot == 0:
		ch.proposed["ballot"] = s.LastCount().Ballot
	case ch.Ballot != s.Reopened &&
		!slices.ContainsFunc(s.Standing(), func(c elections.Count) bool { return c.Ballot == ch.Ballot }):
		ch.Block("ruling.ballot", "ballot", "第 %d 次投票未公布结果或已作废", ch.Ballot)
	}
}

// checkReseating checks that the result is on file, and that each seat goes from a winner to a person who can hold it.
func (ch *checker) checkReseating(ctx context.Context) error {
	held, rulings, err := ch.findElection(ctx)
	if err != nil || held == nil {
		return err
	}

	switch {
	case !held.State().IsOnFile():
		ch.Block("ruling.not_filed", "reseated",
			"选举尚未备案：请点击「不更正」，在选举的计票页点击「更正计票单」，由系统重新判定当选")
		return nil
	case len(ch.Reseated) == 0 && ch.Voters == 0 && isBlank(ch.Erratum):
		ch.Block("form.required", "reseated", "请填写更正前后的当选人；当选人不变的，请填写名单人数或其他更正")
	}

	ch.checkRollSize(*held)
	seated := slices.DeleteFunc(slices.Clone(held.Winners), func(m election.Member) bool {
		return rulings.Unseats(m.Name)
	})

	everybody := namesWhere(seated, func(election.Member) bool { return true })
	var named []string
	for _, row := range ch.Reseated {
		at := slices.IndexFunc(seated, func(m election.Member) bool { return m.Name == row.Announced })
		switch {
		case elections.HasName(named, row.Announced) || elections.HasName(named, row.Winner):
			ch.Block("ruling.reseated", "reseated", "%.30s或%.30s重复填写", row.Announced, row.Winner)
		case at < 0:
			ch.Block("ruling.reseated", "reseated", "%.30s不是当前的当选人。当选人为：%s",
				row.Announced, strings.Join(everybody, "、"))
		default:
			ch.checkTrueWinner(*held, row, seated[at].Office, everybody)
		}
		named = append(named, row.Announced, row.Winner)
	}

	ch.checkReseatedCommittee(*held, everybody)
	return ch.checkNotSuperseded(ctx)
}

// checkRollSize blocks a corrected number of voters with which a ballot would be impossible, or short of its quorum.
func (ch *checker) checkRollSize(held election.Held) {
	for _, c := range held.State().Standing() {
		if ch.Voters == 0 || c.Tally == nil || c.State != rules.ElectionValid {
			continue
		}
		switch t, tested := c.Tally.Result.Turnout(); {
		case ch.Voters < c.Issued:
			ch.Block("ruling.voters", "voters", "第 %d 次投票发出 %d 张选票，名单人数不得少于该数量", c.Ballot, c.Issued)
		case tested && !t.OK(t.Part, ch.Voters):
			ch.Block("ruling.voters", "voters",
				"名单为 %d 人时，须有 %d 人投票，而第 %d 次投票仅有 %d 人，选举不成立。请点击「不更正」，改为「认定选举无效」",
				ch.Voters, t.Least(ch.Voters), c.Ballot, t.Part)
		}
	}
}

// checkTrueWinner blocks a row unless its winner stood or was written in for the office, can be elected, and has enough
// votes. everybody are the present winners.
func (ch *checker) checkTrueWinner(held election.Held, row elections.Reseat, office rules.Office, everybody []string) {
	barred := slices.Concat(everybody, held.Asked.Barred, held.Asked.Retired, held.Asked.Died, held.Asked.Disqualified)
	for _, c := range slices.Backward(held.State().Standing()) {
		if c.Tally == nil || (ch.Ballot != 0 && c.Ballot != ch.Ballot) ||
			!wasVotedFor(c.Tally.Sheet, office, row.Winner) {
			continue
		}

		need := int64(1)
		for _, o := range c.Tally.Result.Offices {
			if o.Office == office && o.Need != rules.Unreachable {
				need = max(need, o.Need)
			}
		}

		if elections.HasName(barred, row.Winner) {
			ch.Block("ruling.reseated", "reseated", "%s已当选或不符合当选条件", row.Winner)
		} else if row.Votes < need || row.Votes > c.Returned {
			ch.Block("ruling.reseated", "reseated",
				"%s得 %d 票：当选至少须 %d 票，收回的选票为 %d 张。无人当选的，请改为认定无效",
				row.Winner, row.Votes, need, c.Returned)
		}

		return
	}
	ch.Block("ruling.reseated", "reseated", "计票单上%s一栏未找到%.30s，请按选举结果公告填写姓名",
		office.Label(), row.Winner)
}

func wasVotedFor(sheet rules.CountSheet, office rules.Office, name string) bool {
	return slices.ContainsFunc(sheet.Offices, func(o rules.OfficeCount) bool {
		isOffice := o.Office == office || (o.Office == rules.WomanMember && office == rules.Member)
		return isOffice && slices.ContainsFunc(o.Votes, func(v rules.Votes) bool { return v.Name == name })
	})
}

// checkReseatedCommittee blocks a correction that seats close relatives together, or unseats the last woman (art. 8).
// everybody are the present winners.
func (ch *checker) checkReseatedCommittee(held election.Held, everybody []string) {
	terms, _ := held.Asked.Election(ch.pack.Values()) // the rule plays no part
	after := slicex.Map(everybody, elections.Rulings{{Reseated: ch.Reseated}}.TrueWinner)
	for _, pair := range terms.Relatives {
		if elections.HasName(after, pair[0]) && elections.HasName(after, pair[1]) {
			ch.Block("ruling.reseated", "reseated",
				"%s和%s是近亲属，不得同时任职（居民委员会组织法第八条）。请改为认定无效", pair[0], pair[1])
		}
	}
	isWoman := func(name string) bool { return elections.HasName(terms.Women, name) }
	if !held.Asked.Partial && slices.ContainsFunc(everybody, isWoman) && !slices.ContainsFunc(after, isWoman) {
		ch.Warn("ruling.woman", "reseated",
			"更正后，当选的候选人中无妇女（居民委员会组织法第八条）。当选的另选人中也无妇女的，请改为认定无效")
	}
}

// reseatingNotice returns the notice that corrects a filed result. Names and other texts are added when it is recorded.
func (f Facts) reseatingNotice() procedure.Posted {
	notice := procedure.Posted{What: elections.NoticeReseated, Title: f.Name + "：当选人更正公告", Signed: f.Host}
	if f.Voters > 0 {
		notice.Text = fmt.Sprintf("%s的名单人数原为 %d 人，现为 %d 人，选举仍然有效。", f.Name, f.Announced, f.Voters)
	}
	switch {
	case f.SameWinners:
		notice.Title, notice.Text = f.Name+"：选举结果更正公告",
			"经核实，已公布的结果有误，现予更正，当选人不变。"+notice.Text
	case f.Own:
		notice.Text += "经核实，" + f.Name + "的当选人更正如下，其他人的当选有效："
	default:
		notice.Text += "经重新清点，" + f.Name + "的当选人更正如下，其他人的当选有效："
	}
	return notice
}

// reseatingRows returns the part of that notice which names people.
func (f Form) reseatingRows() (body blocks.Body) {
	for _, row := range f.Reseated {
		body = blocks.Join(body,
			blocks.Text(fmt.Sprintf("%s得 %d 票，当选；原公布的%s未当选。", row.Winner, row.Votes, row.Announced)))
	}
	if f.Round == Own { // a complaint's points are the complainant's words, and its decision has a notice of its own
		body = blocks.Join(body, blocks.Pair("理由", f.Points))
	}
	return blocks.Join(body, blocks.Text(f.Erratum))
}
