package polls

import (
	"context"
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/procedure/wording"
	"gongzhi/rules"
)

// Prospects states in one sentence whether, and until when, a vote can still pass.
type Prospects struct {
	Chance    string     `json:"chance" enum:"waiting,open,passes,fails,over" doc:"the vote's chance. passes and fails: as things stand; over: no ballot changes it any more"`
	Certain   bool       `json:"certain" doc:"whether nothing that may still happen changes the chance"`
	Text      string     `json:"text" doc:"one Chinese sentence on whether, and until when, the vote can still pass"`
	Until     *time.Time `json:"until,omitempty" doc:"the time from which the vote cannot pass, unless it has passed or is extended"`
	Latest    *time.Time `json:"latest,omitempty" doc:"the same, should the window be extended as the notice allows"`
	Postponed bool       `json:"postponed,omitempty" doc:"whether voting cannot begin because the roll is not frozen or a correction awaits its confirmation, which text then explains"`
}

// pollStanding is a poll with everything that its prospects depend on.
type pollStanding struct {
	poll     ballot.Poll
	outcome  ballot.PollOutcome
	totals   rules.Totals
	channels map[ballot.Channel]int64
}

// forecast predicts from the ballots so far whether the vote will pass. It returns nil while choices are secret or the
// roll is not frozen.
func (v pollStanding) forecast() (*rules.Forecast, error) {
	p := v.poll
	if areChoicesSecret(p) || p.All.Heads == 0 {
		return nil, nil
	}
	// A paper ballot may replace a web ballot, so ballots are final only if none came from the web, or after the close.
	final := !isRunning(p) || (!p.Revisable && v.channels[ballot.Web] == 0)
	f, err := rules.Predict(p.Rule, v.totals, final)
	return &f, err
}

// assessProspects returns whether, and until when, a vote can still pass.
func (h *Handlers) assessProspects(ctx context.Context, v pollStanding) (Prospects, error) {
	p := v.poll
	postponed, err := h.describePostponement(ctx, p)
	switch {
	case err != nil:
		return Prospects{}, err
	case postponed != "":
		return Prospects{Chance: "waiting", Text: postponed, Postponed: true}, nil
	case p.State != ballot.Open:
		return prospectsWhenNotOpen(p, v.outcome), nil
	case p.Closes == nil:
		return Prospects{}, fmt.Errorf("the poll %s is open without end", p.Number)
	}

	f, err := v.forecast()
	if err != nil {
		return Prospects{}, err
	}
	o := Prospects{Chance: "open", Until: p.Closes}
	end := formatLastDay(*p.Closes)
	if f != nil && f.Prospect != rules.Open {
		return prospectsWhenDecided(o, *f, end), nil
	}

	o.Text = "在" + end + "截止前仍有可能通过；截止时未达到规定比例的，表决不通过。"
	more, err := p.Rule.MayLackTurnout(v.totals)
	if err != nil || !more || !p.MayBeExtended() {
		return o, err
	}

	cal, err := h.Reader.Calendar(ctx, "")
	if err != nil {
		return o, err
	}
	d, err := voting.ExtendedDeadline(cal, *p.Closes, p.Extension)
	if err != nil {
		return o, err
	}

	o.Latest = &d.Due
	o.Text = fmt.Sprintf(
		"在%s截止前仍有可能通过；截止时%s的，按公告延长一次，共 %d 日，至%s最终截止。",
		end, polls.DescribeLowTurnout(p.Rule), p.Extension, formatLastDay(d.Due),
	)
	return o, nil
}

func prospectsWhenNotOpen(p ballot.Poll, outcome ballot.PollOutcome) Prospects {
	o := Prospects{Chance: "over", Certain: true, Text: outcome.Text}
	switch p.State {
	case ballot.Preparing:
		o = Prospects{Chance: "waiting", Text: "表决尚未开始，时间以表决公告为准。"}
		if p.Opens != nil && p.Closes != nil {
			o.Text = "表决尚未开始，" + calendar.DateOf(*p.Opens).Long() + "开始，" + formatLastDay(*p.Closes) +
				"截止。"
		}
		if p.Platform != "" {
			o.Text = "在" + p.Platform + "表决，结果以该平台认证为准。"
		}
	case ballot.Closed:
		o.Text = "表决已截止，表决票不再变动，是否通过以计票结果为准。"
		if p.Entering {
			o.Text = "表决已截止，纸质票录入完毕后开票，开票前不显示票数。"
		}
	case ballot.Counted:
		o.Certain = false // until 异议期 is over the vote may be voided
	default:
	}
	return o
}

// prospectsWhenDecided returns o with the chance and text of an open vote that f says will pass or fail. end is
// the last voting day.
func prospectsWhenDecided(o Prospects, f rules.Forecast, end string) Prospects {
	o.Certain = f.Certain
	switch {
	case f.Prospect == rules.WillFail && f.Certain:
		o.Chance, o.Text = "fails", "已确定无法通过：已投表决票不可更改，即使其余表决人全部同意或延长表决期，也无法达到规定比例。"
	case f.Prospect == rules.WillFail:
		o.Chance, o.Text = "fails", "按当前票数无法通过；表决票仍可更改，结果于"+end+"截止时确定。"
	case f.Certain:
		o.Chance, o.Text = "passes", "同意票已达到规定比例，后续投票不影响表决结果。"
	default:
		o.Chance, o.Text = "passes", "按当前票数预计通过；表决票仍可更改，结果于"+end+"截止时确定。"
	}
	return o
}

// windowLeft returns the time until an open vote closes, or nil if it is not open.
func windowLeft(p ballot.Poll, now time.Time) *wording.TimeLeft {
	if p.State != ballot.Open || p.Closes == nil {
		return nil
	}
	return wording.DaysLeft(*p.Closes, now)
}

// formatLastDay formats the day at whose end a period closes.
func formatLastDay(closes time.Time) string {
	return calendar.DateOf(voting.LastMoment(closes)).Long()
}
