package polls

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// urgentDays is how many days before a vote opens or closes its reminders become urgent.
const urgentDays = 3

// sendReminders sends the messages of running votes about turnout and late entry, and updates the tasks of second
// entries. It is idempotent.
func (h *Handlers) sendReminders(ctx context.Context) error {
	numbers, err := h.Store.OpenPolls(ctx)
	if err != nil {
		return err
	}
	return each.Do(ctx, numbers, each.Named("表决"), func(number string) error {
		return h.sendPollReminders(ctx, number)
	})
}

// sendPollReminders queues the due messages of one running poll, and updates its task for second entries.
func (h *Handlers) sendPollReminders(ctx context.Context, number string) error {
	p, err := h.Store.Poll(ctx, number)
	if err != nil || !isRunning(p) {
		return err
	}

	kase, err := h.Reader.Case(ctx, access.Everything, number)
	if err != nil {
		return err
	}
	runs, err := h.Store.LetterRuns(ctx, number, 1)
	if err != nil {
		return err
	}

	noLetters := len(runs) == 0
	if err := h.notifyTurnout(ctx, kase, p, noLetters); err != nil {
		return err
	}
	return errors.Join(h.notifyLateEntry(ctx, kase, p), h.signalSecondEntryTask(ctx, kase, p, false))
}

// notifyTurnout sends the organiser of an open vote one message when turnout meets the rule. Until then it reports the
// shortfall, halfway through the voting window and on each of the last urgentDays. With noLetters, the report adds that
// no letters with codes were printed.
func (h *Handlers) notifyTurnout(ctx context.Context, kase record.Case, p ballot.Poll, noLetters bool) error {
	now := h.Clock.Now()
	if p.State != ballot.Open || !now.Before(*p.Closes) {
		return nil
	}

	totals, err := h.Store.Totals(ctx, p.Number)
	if err != nil {
		return err
	}
	text, enough, err := describeTurnout(p, totals)
	if err != nil || text == "" {
		return err
	}

	occasion, subject := "half", "请继续走访"
	text += "。" + formatLastDay(*p.Closes) + " 24:00 截止。"
	switch {
	case enough:
		occasion, subject = "enough", "参与比例已达标"
	case now.Sub(*p.Opens) < p.Closes.Sub(now):
		return nil
	case calendar.DateOf(now).DaysUntil(calendar.DateOf(voting.LastMoment(*p.Closes))) < urgentDays:
		occasion = h.Clock.Today()
	}

	message := h.newMessage(kase, "turnout."+occasion, organiserOf(kase))
	message.Subject, message.Remark = subject, text
	message.Page = "/polls/" + p.Number
	if !enough {
		message.Remark += "请走访尚未表决的住户；已收到的纸质票，经两人录入后方计为参与。"
		message.Page += "?tab=visits"
		if noLetters {
			message.Remark += "表决通知信尚未打印，居民无法在网上表决。"
		}
		if p.MayBeExtended() && !p.CountsReceivedPaper {
			message.Remark += "是否延长表决期，以截止时已完成录入的表决票为准。"
		}
	}

	messages, err := h.copyToClerks(ctx, kase, p, message)
	if err != nil {
		return err
	}
	return h.Messages.QueueMessages(ctx, messages)
}

// turnoutRule returns the rule by which turnout is shown during the vote. Silent voters follow no majority in it,
// because that would reveal whether there is one.
func turnoutRule(p ballot.Poll) rules.ConsentRule {
	rule := p.Rule
	if rule.Silent == rules.SilentFollows {
		rule.Silent = rules.SilentAbsent
	}
	return rule
}

// describeTurnout returns a text that compares turnout with each of the rule's thresholds on the whole roll.
// enough reports that all are met; it is always false if one of them counts votes in favour, because the answer
// would reveal choices.
func describeTurnout(p ballot.Poll, totals rules.Totals) (text string, enough bool, _ error) {
	verdict, err := rules.Judge(turnoutRule(p), totals)
	if err != nil {
		return "", false, err
	}

	var turnout Turnout
	turnout.fill(p, totals)
	var parts []string
	enough = true
	for _, t := range verdict.Tests {
		if t.Whole != rules.Everybody {
			continue
		}

		amount := rules.Thousands
		unit := headUnit(p.Options.Counting)
		present := turnout.Cast.Heads
		if t.Measure == rules.Area {
			amount = formatArea
			unit = "平方米"
			present = turnout.Cast.Area
		}
		if t.Quorum() {
			present = t.Left // with those whom the rule counts because they have signed
		}

		least := t.Ratio.Least(t.Right)
		part := fmt.Sprintf("已参与 %s/%s %s，至少须 %s %s",
			amount(present), amount(t.Right), unit, amount(least), unit)
		if !t.Quorum() {
			part += "同意"
			enough = false
		}
		if present < least {
			part += fmt.Sprintf("，参与尚差 %s %s", amount(least-present), unit)
			enough = false
		}

		parts = append(parts, part)
	}

	return strings.Join(parts, "；"), enough, nil
}

// newMessage returns a message about a vote, without its text. A recipient gets only one message for each occasion.
func (h *Handlers) newMessage(kase record.Case, occasion string, to procedure.Holder) notify.Message {
	return notify.Message{
		Source:    "vote." + kase.Number + "." + occasion,
		Kind:      notify.VoteNews,
		To:        to,
		At:        h.Clock.Now(),
		Case:      kase.Number,
		Title:     kase.Title,
		Procedure: kase.Kind,
	}
}
