package polls

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// On the last day of a vote that would be extended, the organiser is asked to enter the paper ballots that have come,
// or to state their number: see ballot.ReceivedPaper. The witness later sees that number beside what was entered.

// StatedPaperInput states how many paper ballots have come and are not entered yet.
type StatedPaperInput struct {
	Ballots int64 `json:"ballots" minimum:"0" doc:"the number of valid paper ballots that have come and that nobody has entered, without those of voters who have voted on the web"`
}

// ReceivedView says what the paper ballots that have come mean for the extension.
type ReceivedView struct {
	Text   string `json:"text" doc:"a Chinese text on whether the vote would be extended now, and what to do"`
	Stated string `json:"stated,omitempty" doc:"a Chinese sentence on the last statement, and what was entered since"`
	Owed   bool   `json:"owed,omitempty" doc:"whether the organiser has yet to enter the ballots or state their number"`

	since time.Time
}

// StatePaper stores how many paper ballots have come and are not entered yet.
func (h *Handlers) StatePaper(ctx context.Context, in *rest.CaseBody[StatedPaperInput]) (*rest.Done, error) {
	m, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	ctx = record.ActingAs(ctx, m.actor)
	return &rest.Done{}, h.Store.StatePaper(ctx, in.Number, in.Body.Ballots, m.actor, h.Clock.Mapping().Case)
}

// askForReceivedPaper returns the request for the paper ballots that have come. It is nil before the vote's last
// working day, after the close, and if the counted ballots are enough.
func (h *Handlers) askForReceivedPaper(ctx context.Context, p ballot.Poll) (*ReceivedView, error) {
	now := h.Clock.Now()
	if !p.CountsReceivedPaper || !p.MayBeExtended() || !now.Before(*p.Closes) {
		return nil, nil
	}
	since, err := h.findLastWorkingDay(ctx, p)
	if err != nil || now.Before(since) {
		return nil, err
	}

	totals, err := h.Store.Totals(ctx, p.Number)
	if err != nil {
		return nil, err
	}
	rule := turnoutRule(p)
	if isEnough, err := rule.HasEnoughTurnout(totals, rules.Weight{}); isEnough || err != nil {
		return nil, err
	}

	received, err := h.Store.ReceivedPaper(ctx, p)
	if err != nil {
		return nil, err
	}
	isEnough, err := rule.HasEnoughTurnout(totals, received.Least)
	if err != nil {
		return nil, err
	}
	mayBeEnough, err := rule.HasEnoughTurnout(totals, received.Most)
	if err != nil {
		return nil, err
	}

	view := ReceivedView{Stated: describeStatedPaper(p, received), since: since}
	switch {
	case isEnough:
		view.Text = "连同已收到的表决票，参与已经足够，表决期不再延长。这些票须经两人录入后方可计票。"
	case mayBeEnough:
		view.Text, view.Owed = "参与是否足够取决于是哪些住户的票，仅凭张数无法确定。请在截止前逐张录入，一人录入即可。", true
	case p.StatedPaper == nil || p.StatedPaper.At.Before(since):
		view.Text, view.Owed = "参与不足。请在截止前录入已收到的纸质票（一人录入即可），或登记其张数；没有的请登记 0 张。", true
	case p.StatedPaper.Ballots > 0 && received.EnteredSince > 0:
		view.Text, view.Owed = "参与不足。登记后录入的票已从登记的张数中扣减，请重新登记现在未录入的张数；没有的请登记 0 张。", true
	default:
		view.Text = "连同已收到的表决票，参与仍然不足。截止前又收到纸质票的，请重新登记未录入的总张数，或将其全部录入。"
	}

	if p.Rule.Silent == rules.SilentFollows && !isEnough { // whether an option leads must not be disclosed
		view.Text = "截止时有选项得票领先的，未表决的计入该选项，表决期不延长。如无选项领先，" + view.Text
	}
	return &view, nil
}

// findLastWorkingDay returns when the last working day of a poll's voting begins, or else when the voting does.
func (h *Handlers) findLastWorkingDay(ctx context.Context, p ballot.Poll) (time.Time, error) {
	cal, err := h.Reader.Calendar(ctx, "")
	if err != nil {
		return time.Time{}, err
	}

	day := calendar.DateOf(voting.LastMoment(*p.Closes))
	for !cal.IsWorkday(day) && day.Start().After(*p.Opens) {
		day = day.AddDays(-1)
	}
	return day.Start(), nil
}

// describeStatedPaper returns a sentence on the stated number and what was entered since, or "" without a statement.
func describeStatedPaper(p ballot.Poll, received ballot.ReceivedPaper) string {
	stated := p.StatedPaper
	if stated == nil {
		return ""
	}
	return fmt.Sprintf("%s于%s %s 登记已收到、未录入的纸质票 %d 张；此后录入 %d 张（均不含登记时已表决的住户）。",
		stated.By, calendar.DateOf(stated.At).Long(), stated.At.In(calendar.Zone).Format("15:04"),
		stated.Ballots, received.EnteredSince)
}

// listReceivedPaperDuties returns the duty of the clerks and the organiser to enter the paper ballots that have come,
// or to state their number.
func (h *Handlers) listReceivedPaperDuties(
	ctx context.Context, kase record.Case, p ballot.Poll,
) ([]awaited.Duty, error) {
	asked, err := h.askForReceivedPaper(ctx, p)
	if err != nil || asked == nil || !asked.Owed {
		return nil, err
	}
	clerks, err := h.loadClerks(ctx, kase, p)
	if err != nil {
		return nil, err
	}

	return []awaited.Duty{{
		Key:        "poll/" + p.Number + "/received",
		Title:      "录入或登记已收到的纸质票",
		Note:       asked.Text,
		Case:       kase,
		Page:       entryPage(p.Number),
		Holders:    append(holdersOf(p, clerks), organiserOf(kase)),
		Since:      asked.since,
		Day:        calendar.DateOf(voting.LastMoment(*p.Closes)),
		Unreported: true, // it ends with its day
	}}, nil
}

// addReceivedPaper shows those who count, witness or rule the stated number beside what was entered later. It warns
// them if uncounted ballots decided against an extension that the count would have needed.
func (h *Handlers) addReceivedPaper(ctx context.Context, p ballot.Poll, stage string, b *hook.Brief) error {
	if !slices.Contains([]string{"count", witnessStage, polls.SettleStage, polls.RulingStage}, stage) {
		return nil
	}

	if r := p.Result; r != nil && r.WeighedPaper > 0 {
		isEnough, err := p.Rule.HasEnoughTurnout(r.Totals, rules.Weight{})
		if err != nil {
			return err
		}
		if !isEnough {
			b.Findings.Warn("poll.weighed_paper", "",
				"截止时因有 %d 张表决票已收到、尚未计入，未延长表决期，但计票时参与不足。请核对原票，以及不计入和撤销录入的记录。", r.WeighedPaper)
		}
	}

	if p.StatedPaper == nil {
		return nil
	}
	received, err := h.Store.ReceivedPaper(ctx, p)
	if err != nil {
		return err
	}

	text := describeStatedPaper(p, received)
	if received.EnteredSince < p.StatedPaper.Ballots {
		text += "少于登记的张数，而该张数已用于判断是否延长表决期，请核对原票。"
	}
	b.Findings.Warn("poll.stated_paper", "", "%s", text)
	return nil
}
