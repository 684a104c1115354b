package polls

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file lets the organiser of an open vote send one text message to the voters who have handed in no ballot.

// ReminderStore keeps the reminders by text message.
type ReminderStore interface {
	// SentReminder returns the reminder of a poll, or nil if none was sent.
	SentReminder(ctx context.Context, number string) (*ballot.SentReminder, error)
	// QueueReminder queues m for each group of voters, unless the poll has had its reminder.
	QueueReminder(ctx context.Context, m notify.Message, groups [][]string) error
}

// TextReminder is the reminder by text message of a vote: what sending it now would do, or that it was sent.
type TextReminder struct {
	Offered       bool                 `json:"offered" doc:"whether the installation can send text messages to voters"`
	Sent          *ballot.SentReminder `json:"sent,omitempty" doc:"the reminder that was sent; a vote has only one"`
	Refusal       string               `json:"refusal,omitempty" doc:"the reason why the reminder cannot be sent now"`
	Text          string               `json:"text,omitempty" doc:"the text that would be sent"`
	Voters        int                  `json:"voters" doc:"the number of voters who have neither voted nor handed in a ballot; 0 with sent or refusal"`
	WithoutMobile int                  `json:"without_mobile" doc:"the number of those voters who get no text, because the roll has only a landline or no full mobile number"`
	Texts         int                  `json:"texts" doc:"the number of texts that would be sent, one for each mobile number"`
	HeldUntil     *time.Time           `json:"held_until,omitempty" doc:"the end of the quiet hours, for which the texts wait"`
}

// reminderPlan is a reminder that can be sent now.
type reminderPlan struct {
	message       notify.Message
	groups        [][]string // for each mobile number, the ballot numbers of its voters
	voters        int
	withoutMobile int
}

// reminderPage is how many voters are read at a time.
const reminderPage = 5000

// TextReminder returns the reminder that was sent, or else what sending it now would do. It names no voter.
func (h *Handlers) TextReminder(ctx context.Context, in *PollPath) (*rest.Reply[TextReminder], error) {
	m, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	out, err := h.loadSentReminder(ctx, in.Number)
	if err != nil || out.Sent != nil {
		return rest.Answer(out), err
	}

	plan, err := h.planReminder(ctx, m)
	if refusal := procedure.AsError(err); refusal != nil {
		out.Refusal = refusal.Message
		return rest.Answer(out), nil
	}
	if err != nil {
		return nil, err
	}

	out.Text = plan.message.Reminder.Brief().Text()
	out.Voters = plan.voters
	out.WithoutMobile = plan.withoutMobile
	out.Texts = len(plan.groups)
	out.HeldUntil = h.findHold(plan.message.At)
	return rest.Answer(out), nil
}

// SendTextReminder queues the vote's reminder. A repeated request sends nothing, and returns the first reminder.
func (h *Handlers) SendTextReminder(ctx context.Context, in *PollPath) (*rest.Reply[TextReminder], error) {
	m, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if out, err := h.loadSentReminder(ctx, in.Number); err != nil || out.Sent != nil {
		return rest.Answer(out), err
	}

	plan, err := h.planReminder(ctx, m)
	if err != nil {
		return nil, err
	}
	if err := h.Store.QueueReminder(record.ActingAs(ctx, m.actor), plan.message, plan.groups); err != nil {
		return nil, err
	}

	out, err := h.loadSentReminder(ctx, in.Number)
	return rest.Answer(out), err
}

// loadSentReminder returns what a TextReminder says without reading the roll.
func (h *Handlers) loadSentReminder(ctx context.Context, number string) (TextReminder, error) {
	sent, err := h.Store.SentReminder(ctx, number)
	out := TextReminder{Offered: h.TextsVoters, Sent: sent}
	if sent != nil {
		out.HeldUntil = h.findHold(sent.At)
	}
	return out, err
}

// findHold returns until when the texts that are queued at a moment still wait, or nil if they do not.
func (h *Handlers) findHold(queued time.Time) *time.Time {
	if until := notify.ResidentSendTime(queued); until.After(h.Clock.Now()) {
		return &until
	}
	return nil
}

// planReminder returns the reminder that would be sent now. It refuses one that may not be sent or would reach nobody.
func (h *Handlers) planReminder(ctx context.Context, m loadedPoll) (reminderPlan, error) {
	if !h.TextsVoters {
		return reminderPlan{}, procedure.Conflictf(ballot.CodeReminder, "本平台未开通向住户发送短信的渠道。")
	}

	now := h.Clock.Now()
	if err := m.poll.CheckReminder(now, notify.ResidentSendTime(now)); err != nil {
		return reminderPlan{}, err
	}

	plan, err := h.groupByMobile(ctx, m.poll.Number)
	switch {
	case err != nil:
		return plan, err
	case plan.voters == 0:
		return plan, procedure.Conflictf(ballot.CodeReminder, "各户均已表决或已交票，无需提醒。")
	case len(plan.groups) == 0:
		return plan, procedure.Conflictf(ballot.CodeReminder,
			"尚未交票的 %d 户在清册中均无完整的手机号，无法发送短信，请电话联系或上门走访。", plan.voters)
	}

	plan.message, err = h.composeReminder(ctx, m, now)
	return plan, err
}

// groupByMobile returns a plan without its message: the voters to remind, by their mobile numbers.
func (h *Handlers) groupByMobile(ctx context.Context, number string) (reminderPlan, error) {
	var plan reminderPlan
	places := map[string]int{} // each mobile number's index in plan.groups
	add := func(v ballot.Voter) {
		plan.voters++
		mobile := v.Mobile()
		if mobile == "" {
			plan.withoutMobile++
			return
		}

		if _, isKnown := places[mobile]; !isKnown {
			places[mobile] = len(plan.groups)
			plan.groups = append(plan.groups, nil)
		}
		plan.groups[places[mobile]] = append(plan.groups[places[mobile]], v.No)
	}

	for after := ""; ; {
		page, err := h.loadVoterPage(ctx, number, ballot.VoterFilter{Silent: true}, after, reminderPage)
		for _, v := range page.Items {
			if v.NeedsReminder() {
				add(v)
			}
		}
		if err != nil || page.Next == "" {
			return plan, err
		}
		after = page.Next
	}
}

// composeReminder returns the reminder's message, without its voters.
func (h *Handlers) composeReminder(ctx context.Context, m loadedPoll, now time.Time) (notify.Message, error) {
	office, err := h.loadOffice(ctx, m.poll.Number)
	if err != nil {
		return notify.Message{}, err
	}

	head, err := h.buildPollHead(ctx, m.poll)
	return notify.Message{
		To:        procedure.Holder{Unit: m.kase.Unit, UnitName: m.kase.UnitName, Role: procedure.Resident},
		Kind:      notify.RemindVoter,
		At:        now,
		Case:      m.poll.Number,
		Title:     head.Title,
		Procedure: m.kase.Kind,
		From:      m.actor.Title(),
		Reminder: &notify.VoterReminder{
			Organiser: head.Organiser,
			Title:     head.Title,
			LastDay:   calendar.DateOf(voting.LastMoment(*m.poll.Closes)),
			Phone:     office.OfficePhone,
		},
	}, err
}
