package ruling

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/procedure"
	"gongzhi/procedure/blocks"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
)

// Until a result is filed (备案), its count sheets are corrected in the election itself. Afterwards a complaint seats the true winner.

// Reseat is the answer that a recount has shown other people to be elected than those on file.
const Reseat procedure.Answer = "reseat"

// newReseatStage returns the stage in which the authority in seat names the true winners. See newLevel for suffix and prefix.
func newReseatStage(seat procedure.Seat, suffix, prefix string) procedure.Stage {
	return procedure.Stage{Name: "reseat" + suffix, Title: prefix + "更正当选人", Segment: "处理", Does: "按清点的结果写明谁当选，公布",
		Seat: seat, EscalateTo: district, Undated: "在处理申诉的期限内办完", RecusalRule: interestedRecuse,
		Basis:   procedure.Basis{Text: "本平台设定：备案以后清点出当选人有误的，由处理申诉的机关更正", Tag: "D"},
		Editing: procedure.Editing{Corrects: true, Asks: []string{"reseated"}, Irrevocable: true},
		Options: []procedure.Option{
			{Answer: procedure.Submit, Label: "附上清点记录，公布更正", Said: "更正当选人", Effect: procedure.Forward, Attachment: true, Last: true,
				After: "立即生效；当选证书和备案表按更正后的名单重新打印，原来的证书须收回"},
			{Answer: procedure.Abandon, Label: "不更正", Said: "不更正", Effect: procedure.Stop, Opinion: true, After: "回到处理申诉"},
		}}
}

// checkBallot blocks a complaint about a ballot whose result does not stand, and proposes the last ballot if it names none.
func (k *checker) checkBallot(held election.Held) {
	s := held.State()
	switch {
	case k.Ballot == 0:
		k.proposed["ballot"] = s.LastCount().Ballot
	case k.Ballot != s.Reopened && !slices.ContainsFunc(s.Standing(), func(c electing.Count) bool { return c.Ballot == k.Ballot }):
		k.Block("ruling.ballot", "ballot", "第 %d 次投票没有公布过结果，或者已经作废", k.Ballot)
	}
}

// checkReseating checks that the result is on file, and that each seat goes from a winner to a person who can hold it.
func (k *checker) checkReseating(ctx context.Context) error {
	held, rulings, err := k.findElection(ctx)
	if err != nil || held == nil {
		return err
	}
	switch {
	case !held.State().IsOnFile():
		k.Block("ruling.not_filed", "reseated", "选举还没有备案：请点「不更正」，在选举的计票页点「更正计票单」，由系统重新判定当选")
		return nil
	case len(k.Reseated) == 0:
		k.Block("form.required", "reseated", "请写明谁没有当选，谁当选")
	}
	seated := slices.DeleteFunc(slices.Clone(held.Winners), func(m election.Member) bool { return rulings.Unseats(m.Name) })
	everybody := namesWhere(seated, func(election.Member) bool { return true })
	var named []string
	for _, row := range k.Reseated {
		at := slices.IndexFunc(seated, func(m election.Member) bool { return m.Name == row.Announced })
		switch {
		case electing.HasName(named, row.Announced) || electing.HasName(named, row.Winner):
			k.Block("ruling.reseated", "reseated", "%.30s或者%.30s写了两次", row.Announced, row.Winner)
		case at < 0:
			k.Block("ruling.reseated", "reseated", "%.30s不是现在的当选人。当选的是：%s", row.Announced, strings.Join(everybody, "、"))
		default:
			k.checkTrueWinner(*held, row, seated[at].Office, everybody)
		}
		named = append(named, row.Announced, row.Winner)
	}
	k.checkReseatedCommittee(*held, everybody)
	return k.checkNotSuperseded(ctx)
}

// checkTrueWinner blocks a row unless its winner stood or was written in for the office, can be elected, and has enough votes.
// everybody are the present winners.
func (k *checker) checkTrueWinner(held election.Held, row electing.Reseat, office rules.Office, everybody []string) {
	barred := slices.Concat(everybody, held.Asked.Barred, held.Asked.Retired, held.Asked.Died)
	for _, c := range slices.Backward(held.State().Standing()) {
		if c.Tally == nil || k.Ballot != 0 && c.Ballot != k.Ballot || !wasVotedFor(c.Tally.Sheet, office, row.Winner) {
			continue
		}
		need := int64(1)
		for _, o := range c.Tally.Result.Offices {
			if o.Office == office && o.Need != rules.Unreachable {
				need = max(need, o.Need)
			}
		}
		if electing.HasName(barred, row.Winner) {
			k.Block("ruling.reseated", "reseated", "%s已经当选，或者不能当选", row.Winner)
		} else if row.Votes < need || row.Votes > c.Returned {
			k.Block("ruling.reseated", "reseated", "%s得 %d 票：当选至少要 %d 票，收回的选票是 %d 张。没有人当选的，请改为认定无效", row.Winner, row.Votes, need, c.Returned)
		}
		return
	}
	k.Block("ruling.reseated", "reseated", "计票单上%s一栏没有%.30s，请照选举结果公告填写姓名", office.Label(), row.Winner)
}

func wasVotedFor(sheet rules.CountSheet, office rules.Office, name string) bool {
	return slices.ContainsFunc(sheet.Offices, func(o rules.OfficeCount) bool {
		isOffice := o.Office == office || o.Office == rules.WomanMember && office == rules.Member
		return isOffice && slices.ContainsFunc(o.Votes, func(v rules.Votes) bool { return v.Name == name })
	})
}

// checkReseatedCommittee blocks a correction that seats close relatives together, or unseats the last woman (art. 8). everybody are
// the present winners.
func (k *checker) checkReseatedCommittee(held election.Held, everybody []string) {
	terms, _ := held.Asked.Election(k.pack.Values()) // the rule plays no part
	after := procedure.Map(everybody, electing.Rulings{{Reseated: k.Reseated}}.TrueWinner)
	for _, pair := range terms.Relatives {
		if electing.HasName(after, pair[0]) && electing.HasName(after, pair[1]) {
			k.Block("ruling.reseated", "reseated", "%s和%s是近亲属，不能同时任职（居民委员会组织法第八条）。请改为认定无效", pair[0], pair[1])
		}
	}
	isWoman := func(name string) bool { return electing.HasName(terms.Women, name) }
	if !held.Asked.Partial && slices.ContainsFunc(everybody, isWoman) && !slices.ContainsFunc(after, isWoman) {
		k.Warn("ruling.woman", "reseated", "更正以后，当选的候选人里没有妇女（居民委员会组织法第八条）。另选的人里也没有的，请改为认定无效")
	}
}

// reseatingNotice returns the notice of the true winners. Their names are added when it is recorded.
func (f Facts) reseatingNotice() procedure.Posted {
	return procedure.Posted{What: electing.NoticeReseated, Title: f.Name + "：当选人更正公告", Signed: f.Host,
		Text: "经重新清点，" + f.Name + "的当选人更正如下，其他人的当选有效："}
}

// reseatingRows returns the part of that notice which names people.
func (f Form) reseatingRows() (body blocks.Body) {
	for _, row := range f.Reseated {
		body = blocks.Join(body, blocks.Text(fmt.Sprintf("%s得 %d 票，当选；原来公布的%s没有当选。", row.Winner, row.Votes, row.Announced)))
	}
	return body
}
