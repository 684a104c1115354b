package election

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/procedure"
	"gongzhi/procedure/blocks"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
)

// Duty is what somebody does on the election day.
type Duty string

// The duties, in the order in which notices name them.
const (
	Scrutineer Duty = "scrutineer"
	Issuer     Duty = "issuer"
	Caller     Duty = "caller"
	Counter    Duty = "counter"
	MobileBox  Duty = "mobile"
	WriterFor  Duty = "writer"
)

var duties = []struct {
	duty  Duty
	label string
}{{Scrutineer, "监票人"}, {Issuer, "发票人"}, {Caller, "唱票人"}, {Counter, "计票人"}, {MobileBox, "流动票箱工作人员"}, {WriterFor, "代写人"}}

// WriteNotice is part of procedure.Intake: who is on a list, and who was elected.
func (intake) WriteNotice(n procedure.Posted, raw []byte, before []procedure.Event) (procedure.Content, error) {
	f, err := Parse(raw)
	if err != nil {
		return procedure.Content{}, err
	}
	body, err := f.NoticeBody(n, before)
	return procedure.Content{Body: body}, err
}

// NoticeBody returns the part of an election's or by-election's notice that names people: see Intake.WriteNotice.
func (f Form) NoticeBody(n procedure.Posted, before []procedure.Event) (blocks.Body, error) {
	if IsIncident(n.What) {
		return f.Polling().NoticeBody(n, before), nil
	}
	switch n.What {
	case PaperAudit:
		return blocks.Text(Audit.LastOpinion(before)), nil
	case PaperCorrected:
		return blocks.Text(cmp.Or(f.resizedWhy(before), Objections.LastOpinion(before))), nil
	case PaperCommittee:
		return blocks.Names(f.Organisers), nil
	case PaperDelegates:
		return blocks.Names(f.Representatives), nil
	case PaperReplaced:
		if next := f.successors(); len(next) > 0 {
			return blocks.Join(blocks.NamesRow("不再担任", f.stepping()), blocks.NamesRow("递补", next)), nil
		}
		return blocks.Names(f.stepping()), nil
	case PaperNominees:
		f.Ranking = nil // this notice says stroke order, also in a repeated election that has inherited a pre-selection
		return blocks.Join(f.listed(), blocks.Text(f.quota())), nil
	case PaperFinal:
		return blocks.Join(f.listed(), blocks.Text(f.orderNote()+f.quota())), nil
	case PaperPreselected:
		return blocks.Join(f.listed(), blocks.Text(f.quota()), f.preselectionResult()), nil
	case PaperDay:
		return blocks.Text(f.quota()), nil
	case PaperNewDay:
		seats, err := f.openSeats(before)
		return blocks.Join(reason(before), seats), err
	case PaperRenominated:
		list, err := f.nextBallot(n.What, before)
		return blocks.Join(f.alsoChanged(before), list), err
	case PaperAgain:
		return f.again(before)
	case PaperStoodDown, PaperReprinted:
		return f.changedBallot(n.What, before)
	case PaperRetired:
		return blocks.Join(f.departures(before), blocks.Text(f.calledOff(before))), nil
	case PaperPlace:
		return Places(f.Hours, f.Stations), nil
	case PaperStaff:
		return f.serving(), nil
	case PaperMobile:
		return f.boxes(), nil
	case PaperWriters:
		return blocks.Names(f.with(WriterFor)), nil
	case PaperProxies:
		if len(f.Proxies) == 0 {
			return blocks.Text("没有人委托他人投票。"), nil
		}
		rows := []blocks.Row{{Head: "委托人", Text: "受托人"}}
		for _, p := range f.Proxies {
			rows = append(rows, blocks.Row{Head: electing.WithRollNumber(p.Voter, p.VoterNo), Text: electing.WithRollNumber(p.Agent, p.AgentNo)})
		}
		return blocks.Table("", rows...), nil
	case PaperBarred:
		return f.newlyBarred(before)
	case PaperLeaders:
		return blocks.Names(f.Supervisors), nil
	case PaperResult:
		return Result(before)
	}
	return nil, nil
}

// listed are the people of the ballot, by office.
func (f Form) listed() blocks.Body {
	return blocks.Join(listed(f.contests()), blocks.Text(f.namesakeNote()))
}

func listed(contests []rules.Contest) (rows blocks.Body) {
	for _, c := range contests {
		candidates := cmp.Or(strings.Join(c.Candidates, "、"), "没有候选人，选民可以另选他人")
		rows = blocks.Join(rows, blocks.Pair(fmt.Sprintf("%s（应选 %d 人）", c.Office.Label(), c.Seats), candidates))
	}
	return rows
}

// nextBallot lists the seats and the candidates of the coming ballot.
func (f Form) nextBallot(what string, before []procedure.Event) (blocks.Body, error) {
	last, err := lastCount(before)
	if err != nil || what != PaperAgain && last.wholeList() {
		return f.listed(), err
	}
	list, _ := f.Election(nil) // the rule plays no part
	return listed(last.next(list)), nil
}

// again is the part of a notice that says what a further ballot is about, and how people vote in it.
func (f Form) again(before []procedure.Event) (blocks.Body, error) {
	last, err := lastCount(before)
	if err != nil {
		return nil, err
	}
	list, err := f.nextBallot(PaperAgain, before)
	var scope, proxies string
	switch {
	case last == nil:
	case last.Result.Next == rules.NextRevote:
		scope = "这次只在得票相同的人之间投票。"
	case len(last.elected()) > 0:
		scope = "这次是另行选举，只选缺额，已经当选的不受影响。"
	}
	if len(f.Proxies) > 0 {
		proxies = "已经公布的委托仍然有效，不办理新的委托。"
	}
	return blocks.Join(reason(before), blocks.Text(scope), list, Places(f.Hours, f.Stations), blocks.Text(proxies)), err
}

// openSeats says what is voted on, once there has been a ballot.
func (f Form) openSeats(before []procedure.Event) (blocks.Body, error) {
	last, err := lastCount(before)
	if err != nil || last == nil {
		return nil, err
	}
	scope := ""
	if len(last.elected()) > 0 {
		scope = "已经当选的不受影响，这次只选缺额。"
	}
	list, err := f.nextBallot(PaperNewDay, before)
	return blocks.Join(blocks.Text(scope), list), err
}

// newlyBarred are those whose election the latest ruling voids.
func (f Form) newlyBarred(before []procedure.Event) (blocks.Body, error) {
	last, err := lastCount(before)
	names := slices.DeleteFunc(slices.Clone(f.Barred), func(name string) bool { return !hasName(last.elected(), name) })
	if len(names) == 0 {
		names = f.Barred
	}
	return blocks.Names(names), err
}

// reason is why the day of a ballot was moved by an amendment; empty: it was set after a vote.
func reason(before []procedure.Event) (row blocks.Body) {
	for _, e := range before {
		var a procedure.Answered
		if e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &a) != nil || a.Answer != procedure.Submit {
			continue
		}
		switch a.Stage {
		case MoveDay.Name:
			row = blocks.Pair("理由", e.Note)
		case MoveNext.Name:
			row = blocks.Pair("改期理由", e.Note)
		case NewDay.Name, Arrange.Name:
			row = nil
		}
	}
	return row
}

// with are those who have a duty.
func (f Form) with(d Duty) (names []string) {
	for _, s := range f.Staff {
		if s.Duty == d {
			names = append(names, f.staffName(s.Name, s.No))
		}
	}
	return names
}

// serving is who does what on the election day. Those who write for others have a notice of their own.
func (f Form) serving() (rows blocks.Body) {
	for _, d := range duties {
		if d.duty != WriterFor {
			rows = blocks.Join(rows, blocks.NamesRow(d.label, f.with(d.duty)))
		}
	}
	return rows
}

// boxes are the mobile boxes, each with its way and the reason for it, and who goes with them.
func (f Form) boxes() (rows blocks.Body) {
	for _, s := range f.Stations {
		if s.Mobile > 0 {
			why := cmp.Or(s.Why, "行动不便，不能到投票站投票")
			rows = blocks.Join(rows, blocks.Pair(s.Name, fmt.Sprintf("%s；%d 人；理由：%s", s.Place, s.Mobile, why)))
		}
	}
	return blocks.Join(rows, blocks.NamesRow("工作人员", f.with(MobileBox)))
}

// Places returns the table of the polling hours and stations for a notice.
func Places(hours string, stations []Station) blocks.Body {
	rows := []blocks.Row{{Head: "投票时间", Text: hours}}
	for _, s := range stations {
		rows = append(rows, blocks.Row{Head: s.Name, Text: s.Place})
	}
	return blocks.Table(electing.BlockPolling, rows...)
}

// replacing says that the last result takes the place of an earlier one of the same ballot; empty: it is the first.
func replacing(before []procedure.Event) (note string) {
	var recounted, first int64 // by Seq: the events come grouped by type
	for _, e := range before {
		var a procedure.Answered
		if e.Type == procedure.TaskAnswered && json.Unmarshal(e.Data, &a) == nil && a.Answer == Recount {
			recounted = e.Seq
		}
	}
	ballot := 0
	for _, e := range before {
		var c procedure.Counted
		if e.Type != procedure.BallotCounted || json.Unmarshal(e.Data, &c) != nil {
			continue
		}
		note = ""
		if c.Ballot == ballot {
			note = fmt.Sprintf("本公告代替此前公布的第 %d 次投票的结果，以本公告为准。", ballot)
			if recounted > first {
				note = "按申诉的处理要求，选票已经重新清点。" + note
			}
			continue
		}
		ballot, first = c.Ballot, e.Seq
	}
	return note
}

// Result formats the last result with its names, one office per line, followed by everybody's votes.
func Result(before []procedure.Event) (blocks.Body, error) {
	r, err := lastCount(before)
	if r == nil {
		return nil, err
	}
	text := r.Result.String()
	for _, o := range r.Result.Offices {
		text = strings.Replace(text, o.String(), strings.TrimSuffix(o.String(), "。")+"\n", 1)
	}
	body := blocks.Text(strings.TrimSuffix(text, "\n"))
	elected := 0
	for _, o := range r.Result.Offices {
		elected += len(o.Elected)
	}
	if (len(r.Barred)+len(r.Result.Left) > 0 || len(r.Result.Seated) > elected) && r.Result.State == rules.ElectionValid && r.Result.Revote == nil {
		body = blocks.Join(body, r.standing())
	}
	for _, o := range r.Sheet.Offices {
		var votes []string
		for _, v := range o.Votes {
			votes = append(votes, fmt.Sprintf("%s %d 票", v.Name, v.For))
			if o.Office == rules.Recalled && v.Against+v.Abstain > 0 {
				votes[len(votes)-1] += fmt.Sprintf("（反对 %d 票，弃权 %d 票）", v.Against, v.Abstain)
			}
		}
		body = blocks.Join(body, blocks.NamesRow(o.Office.Label()+"得票", votes))
	}
	for _, o := range r.Result.Offices {
		if o.Office == rules.Recalled && r.Result.State == rules.ElectionValid && o.Need > 0 {
			body = blocks.Join(body, blocks.Pair("罢免通过所需", fmt.Sprintf("至少 %d 票赞成", o.Need)))
		}
		if o.Open > 0 && o.Settled && o.Office != rules.Recalled && o.Need != rules.Unreachable {
			body = blocks.Join(body, blocks.Pair(o.Office.Label()+"当选所需", fmt.Sprintf("至少 %d 票", o.Need)))
		}
	}
	lines := append(slices.Clone(r.Incidents), replacing(before))
	if len(r.Void) > 0 {
		lines = append(lines, strings.Join(r.Void, "、")+"收回的选票多于公布的流动投票人数，没有计入。")
	}
	if len(r.Excess) > 0 && r.Result.State != rules.ElectionVoid {
		lines = append(lines, strings.Join(r.Excess, "、")+"收回的选票多于本站发出的；各站合计没有多于发出的，已经计入。")
	}
	for _, q := range r.Doubts {
		lines = append(lines, q.String())
	}
	return blocks.Join(body, blocks.Text(lines...)), nil
}

// standing says who has a seat and which seats are open. Some have theirs from an earlier ballot, and a ruling or the election to a higher
// office can vacate a seat that was not on the last one.
func (c *counted) standing() blocks.Body {
	var seated, open []string
	for _, s := range c.Result.Seated {
		if s.Office == rules.WomanMember { // the quota is no office
			s.Office = rules.Member
		}
		seated = append(seated, s.Office.Label()+s.Name)
	}
	for _, o := range c.Open {
		open = append(open, fmt.Sprintf("%s缺 %d 人", o.Office.Label(), o.Seats))
	}
	for _, s := range c.Result.Left {
		if s.Sitting {
			open = append(open, fmt.Sprintf("%s缺 1 人（%s改任）", s.Office.Label(), s.Name))
		}
	}
	return blocks.Join(blocks.NamesRow("现有成员", seated), blocks.NamesRow("现有缺额", open))
}
