package election

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/slicex"
)

// This file writes the public notices of decisions about polling stations, such as a suspended or repeated vote at
// one of them.

// IncidentReads is the read access needed to word a decision about polling stations.
type IncidentReads interface {
	Records
	procedure.Units
}

// Heading is what the notices of a case are headed and signed with.
type Heading struct {
	Title     string // the case's title
	Community string // the community's name
	Street    string // the name under which the street signs
}

// Heading returns what the notices of an election or a by-election are headed and signed with.
func (f Facts) Heading() Heading {
	return Heading{Title: f.Title, Community: f.Name, Street: f.issuer("street")}
}

// SetAsideNotice returns the notice that the later ballots are void, because a recount has changed the
// result of ballot.
func (h Heading) SetAsideNotice(ballot int, later []int) procedure.Posted {
	text := fmt.Sprintf("计票单重新录入后，第 %d 次投票的结果已改变。经街道决定，按原结果举行的第 %s 次投票作废，其中的选票不计入结果。",
		ballot, strings.Join(slicex.Map(later, strconv.Itoa), "、"))
	return h.streetNotice(elections.NoticeSetAside, "投票作废公告", text)
}

func (h Heading) streetNotice(what, subject, text string) procedure.Posted {
	return procedure.Posted{
		What:    what,
		Title:   h.Title + "：" + subject,
		Series:  h.Title + "公告",
		Subject: subject,
		Signed:  h.Street,
		Text:    text,
	}
}

func (h Heading) organisersNotice(what, subject, text string) procedure.Posted {
	notice := h.streetNotice(what, subject, text)
	notice.Signed = h.Community + "居民选举委员会"
	return notice
}

// Decide returns the decision about polling stations that an answer to who.Stage makes, with its notice; it
// stores nothing. It returns nil if the stage is not one of IncidentStages or, except at AddStation, if the
// form names no valid station.
func (p Polling) Decide(
	ctx context.Context, r IncidentReads, who procedure.Filer, now time.Time, h Heading,
) (*Decided, error) {
	if !IsIncident(who.Stage) {
		return nil, nil
	}

	k, err := p.validateDecision(ctx, r, who, now)
	if err != nil || (len(k.boxes) == 0 && who.Stage != AddStation.Name) {
		return nil, err
	}
	decider := k.stage
	if who.Stage == PollRuling.Name {
		decider = VoidBox
	}

	signed := h.Street
	switch decider.Decider(k.pack.Values()) {
	case organisers:
		signed = h.Community + "居民选举委员会"
	case districtOffice:
		names, err := r.UnitNames(ctx, who.District)
		if err != nil {
			return nil, err
		}
		signed = names[0] + "人民政府"
	}

	subject, text := k.noticeText()
	return &Decided{
		Decision: k.decision,
		Notice: procedure.Posted{
			What:    who.Stage,
			Title:   h.Title + "：" + subject,
			Series:  h.Title + "公告",
			Subject: subject,
			Signed:  signed,
			Text:    text,
		},
	}, nil
}

func (k *incidentChecker) noticeText() (subject, text string) {
	d := k.decision
	which := fmt.Sprintf("第 %d 次投票中，%s", k.poll.Ballot, strings.Join(d.Stations, "、"))
	when := d.Day.Long() + " " + d.Hours
	switch d.Measure {
	case elections.AddStation:
		return k.addedStationsText()
	case elections.Suspend:
		return "中止投票公告", which + "自" + k.now.In(k.today().Start().Location()).Format("1月2日 15:04") +
			"起中止投票，票箱已封存。已投入的选票是否有效、何时继续投票，待作出处理决定后另行公告；在此之前不公布结果。"
	case elections.Resume:
		if d.Day.IsZero() {
			return "恢复投票公告", which + "解除封存，按原定的时间继续投票和计票。已投入的选票有效。"
		}
		return "恢复投票公告", which + "解除封存，于" + when +
			"继续投票。已投入的选票有效，已领票的选民不再投票。"
	case elections.VoidBox:
		return "票箱作废公告", elections.JoinBoxName(which, "的票箱作废，其中的选票不计票；") +
			elections.DescribeVoidVoters(k.countVotersInBoxes(), d.TakePart) + "。" + k.countDisclosure() +
			k.effect.Text() + "。"
	case elections.Repoll:
		who := "仅限原在该站领票的选民参加，其他选民不再投票。"
		if d.Open {
			who = "原在该站领票的选民和尚未领票的选民参加，已在其他投票站领票的不再投票。"
		}
		return "投票站重新投票公告", which + "原投票作废，定于" + when + "重新投票。" + who + k.countDisclosure() +
			"全部票箱计票完毕后，一并公布结果。"
	}

	for _, b := range k.boxes {
		what := "票箱作废"
		if b.State == elections.BoxRepolled {
			what = "重新投票"
		}
		text += fmt.Sprintf("%s作出的%s的决定，予以撤销。", b.Decided.Long(), elections.JoinBoxName(b.Name, what))
	}

	return "撤销票箱决定公告", text + "恢复到作出该决定前的状态。" + k.countDisclosure()
}

// countDisclosure returns the sentence that discloses which figures were known at the decision, or "" if none were.
func (k *incidentChecker) countDisclosure() string {
	if k.published {
		return "作出决定时，已有计票单录入，结果也曾公布。"
	}
	entered := func(b elections.BallotBox) bool { return b.Entered }
	if k.submitted || slices.ContainsFunc(k.boxes, entered) {
		return "作出决定时，已有计票单录入。"
	}
	if slices.ContainsFunc(k.poll.Boxes, entered) {
		return "作出决定时，其他投票站已有计票单录入。"
	}
	return ""
}

func (k *incidentChecker) addedStationsText() (subject, text string) {
	subject = "投票站变动公告"
	if removed := stationsExcept(k.addedBefore, k.Added); len(removed) > 0 {
		text = "撤销原增设的" + strings.Join(stationNames(removed), "、") + "。"
	}

	if added := stationsExcept(k.Added, k.addedBefore); len(added) > 0 {
		if text == "" {
			subject = "增设投票站公告"
		}
		for _, s := range added {
			text += "增设" + s.Name
			if s.Mobile > 0 {
				text += fmt.Sprintf("（流动票箱，%d 人）", s.Mobile)
			}
			text += "。"
		}
	}

	return subject, text + "每位选民只能在一处领票。"
}

// NoticeBody returns the text appended to the notice of a station decision: its reason, and the polling places or
// how a box was sealed.
func (p Polling) NoticeBody(notice procedure.Posted, state elections.State) blocks.Body {
	body := blocks.Pair("理由", state.LastOpinion(findIncidentStage(notice.What)))
	switch {
	case notice.What == AddStation.Name:
		body = blocks.Join(body, Places(p.Hours, p.Stations))
	case notice.What == SuspendPoll.Name:
		body = blocks.Join(body, blocks.Pair("封存情况", p.Seal))
	case notice.What == Repoll.Name, notice.What == PollRuling.Name && p.Outcome != elections.VoidBox:
		for _, s := range p.Stations {
			if elections.HasName(p.Boxes, s.Name) && !p.EveryBox {
				body = blocks.Join(body, blocks.Pair(s.Name, s.Place))
			}
		}
	}
	return body
}
