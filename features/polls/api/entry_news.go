package api

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/features/polls/ballot"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

const maxSheetsInMessage = 10

// entryPage returns the console path of the page on which a poll's paper ballots are entered.
func entryPage(number string) string { return "/polls/" + number + "?tab=ballots" }

// hasLateEntry reports whether p is taking entries after its close, and has a deadline for them (EntryUntil) later than the close.
func hasLateEntry(p ballot.Poll) bool {
	return p.Entering && p.EntryUntil != nil && p.EntryUntil.After(*p.Closes)
}

// notifyLateEntry notifies the organiser and the people named, once, of the last day for entering ballots after the close.
func (h *Handlers) notifyLateEntry(ctx context.Context, kase record.Case, p ballot.Poll) error {
	if !hasLateEntry(p) || !h.Clock.Now().Before(*p.EntryUntil) {
		return nil
	}
	compose := func(occasion string, to procedure.Holder, page string) notify.Message {
		message := h.newMessage(kase, occasion, to)
		message.Subject = "已收到的票还可以录入"
		message.Remark = "表决已经截止，不再收票。截止以前收到的纸质票和入户票，可以录到" + formatLastDay(*p.EntryUntil) + " 24:00。" +
			"提前开票的，开票以后不能再录，请尽快录完。"
		message.Page = page
		return message
	}
	messages := []notify.Message{compose("entry", organiserOf(kase), entryPage(p.Number))}
	for _, c := range p.Canvassers {
		to := procedure.Holder{Unit: p.Unit, User: c.User, UserName: c.Name}
		messages = append(messages, compose("entry."+c.User, to, doorPage(p.Number)))
	}
	for _, c := range p.Enterers {
		to := procedure.Holder{Unit: p.Unit, User: c.User, UserName: c.Name}
		messages = append(messages, compose("entry."+c.User, to, paperPage(p.Number)))
	}
	return h.Messages.QueueMessages(ctx, messages)
}

// entryRequest is a person with the sheets whose next entry he is asked for.
type entryRequest struct {
	of     enterer
	sheets []ballot.Sheet
}

// page returns the console path on which the person enters the sheets of a poll.
func (r entryRequest) page(number string) string {
	switch {
	case !slices.ContainsFunc(r.sheets, func(s ballot.Sheet) bool { return s.Channel != ballot.Door }):
		return doorPage(number)
	case len(r.of.posts) == 0:
		return paperPage(number)
	}
	return entryPage(number)
}

// listEntryRequests returns who is asked for the sheets that wait for their second entry.
func (h *Handlers) listEntryRequests(ctx context.Context, kase record.Case, p ballot.Poll) ([]entryRequest, error) {
	if !p.TakesSheets() {
		return nil, nil
	}
	sheets, err := h.Store.WaitingSheets(ctx, p.Number, maxSearchedSheets)
	if err != nil || len(sheets) == 0 {
		return nil, err
	}
	staff, err := h.loadEntryStaff(ctx, kase, p)
	if err != nil {
		return nil, err
	}
	waiting := map[string][]ballot.Sheet{}
	for _, s := range sheets {
		for _, e := range staff.chooseEnterers(s.Sheet) {
			waiting[e.ID] = append(waiting[e.ID], s.Sheet)
		}
	}
	return procedure.FilterMap(staff.people, func(e enterer) (entryRequest, bool) {
		return entryRequest{e, waiting[e.ID]}, len(waiting[e.ID]) > 0
	}), nil
}

// notifyWaitingSheets tells named enterers and canvassers, who get no task, of a new ballot that waits for their second entry, and
// once more in the next hour.
func (h *Handlers) notifyWaitingSheets(ctx context.Context, kase record.Case, p ballot.Poll) error {
	requests, err := h.listEntryRequests(ctx, kase, p)
	if err != nil {
		return err
	}
	var messages []notify.Message
	for _, r := range requests {
		r.sheets = slices.DeleteFunc(r.sheets, func(s ballot.Sheet) bool { return wasAskedToWitness(s, r.of.ID) })
		if len(r.of.posts) > 0 || len(r.sheets) == 0 {
			continue
		}
		occasion := "second." + r.of.ID + "." + reminderHour(r.sheets, h.Clock.Now())
		message := h.newMessage(kase, occasion, procedure.Holder{Unit: p.Unit, User: r.of.ID, UserName: r.of.Name})
		message.Subject = "请录第二遍"
		message.Remark = formatSheetNumbers(r.sheets) + "等您对照原票再录一遍，录完才能开票。" + describeLastDay(p)
		message.Page = r.page(p.Number)
		messages = append(messages, message)
	}
	return h.Messages.QueueMessages(ctx, messages)
}

// wasAskedToWitness reports whether a sheet was taken at the door with user as its witness, so that notifyWitness has told him.
func wasAskedToWitness(s ballot.Sheet, user string) bool {
	return s.WitnessUser == user && s.Second == nil && len(s.Past) == 0
}

// reminderHour returns the hour that keys a message about new sheets: that of the latest entry, and the next one once
// that is over. So there is at most one an hour, and a sheet entered after the message of its hour is in the next.
func reminderHour(sheets []ballot.Sheet, now time.Time) string {
	latest := slices.MaxFunc(procedure.Map(sheets, lastEntryTime), time.Time.Compare)
	return fmt.Sprint(min(now.Unix(), latest.Add(time.Hour).Unix()) / 3600)
}

func lastEntryTime(s ballot.Sheet) time.Time { return cmp.Or(s.Second, s.First).At }

func formatSheetNumbers(sheets []ballot.Sheet) string {
	numbers := procedure.Map(sheets[:min(len(sheets), maxSheetsInMessage)], func(s ballot.Sheet) string { return s.Voter })
	list := strings.Join(numbers, "、")
	if len(sheets) > maxSheetsInMessage {
		return fmt.Sprintf("%s 号等 %d 张票", list, len(sheets))
	}
	return list + " 号票"
}

// describeLastDay returns a Chinese sentence with the last day for entering ballots after the close, or else the last voting day.
func describeLastDay(p ballot.Poll) string {
	switch {
	case hasLateEntry(p):
		return "计票的最后一天是" + formatLastDay(*p.EntryUntil) + "。"
	case p.Entering:
		return "表决已在" + formatLastDay(*p.Closes) + "截止，请今天录完。"
	}
	return "表决" + formatLastDay(*p.Closes) + " 24:00 截止，随后计票。"
}
