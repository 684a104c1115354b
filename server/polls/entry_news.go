package polls

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A paper ballot counts only after two people have entered it. This file sends the messages that ask for
// the second entry, and that announce the last day for entering ballots.

const maxListedSheets = 10

// entryPage returns the console path of the page on which a poll's paper ballots are entered.
func entryPage(number string) string { return "/polls/" + number + "?tab=ballots" }

// hasLateEntry reports whether p is taking entries after its close, and has a deadline for them (EntryUntil)
// later than the close.
func hasLateEntry(p ballot.Poll) bool {
	return p.Entering && p.EntryUntil != nil && p.EntryUntil.After(*p.Closes)
}

// notifyLateEntry notifies the clerks, or else the organiser, and the people named, once, of the last day for entering
// ballots after the close.
func (h *Handlers) notifyLateEntry(ctx context.Context, kase record.Case, p ballot.Poll) error {
	if !hasLateEntry(p) || !h.Clock.Now().Before(*p.EntryUntil) {
		return nil
	}

	compose := func(occasion string, to procedure.Holder, page string) notify.Message {
		message := h.newMessage(kase, occasion, to)
		message.Subject = "请录入截止前收到的表决票"
		message.Remark = "表决已截止，不再收票。截止前收到的纸质票和入户票，录入期限为" +
			formatLastDay(*p.EntryUntil) + " 24:00。" + "如提前开票，开票后将无法录入，请尽快完成录入。"
		message.Page = page
		return message
	}

	messages, err := h.leaveToClerks(ctx, kase, p, compose("entry", organiserOf(kase), entryPage(p.Number)))
	if err != nil {
		return err
	}

	for _, to := range holdersOf(p, p.Canvassers) {
		messages = append(messages, compose("entry."+to.User, to, doorPage(p.Number)))
	}

	for _, to := range holdersOf(p, p.Enterers) {
		messages = append(messages, compose("entry."+to.User, to, paperPage(p.Number)))
	}
	return h.Messages.QueueMessages(ctx, messages)
}

// entryRequest is a person together with the paper ballots that this person is asked to enter next.
type entryRequest struct {
	of     enterer
	sheets []ballot.PaperBallot
}

// page returns the console path on which the person enters the paper ballots of a poll.
func (r entryRequest) page(number string) string {
	switch {
	case !slices.ContainsFunc(r.sheets, func(s ballot.PaperBallot) bool { return s.Channel != ballot.Door }):
		return doorPage(number)
	case !r.of.opensBoard():
		return paperPage(number)
	}
	return entryPage(number)
}

// listEntryRequests returns who is asked for the paper ballots that wait for their second entry.
func (h *Handlers) listEntryRequests(ctx context.Context, kase record.Case, p ballot.Poll) ([]entryRequest, error) {
	if !p.TakesPapers() {
		return nil, nil
	}

	sheets, err := h.Store.WaitingPapers(ctx, p.Number, maxSearchedSheets)
	if err != nil || len(sheets) == 0 {
		return nil, err
	}
	staff, err := h.loadEntryStaff(ctx, kase, p)
	if err != nil {
		return nil, err
	}

	waiting := map[string][]ballot.PaperBallot{}
	for _, s := range sheets {
		for _, e := range staff.chooseEnterers(s.PaperBallot) {
			waiting[e.ID] = append(waiting[e.ID], s.PaperBallot)
		}
	}

	return slicex.FilterMap(staff.people, func(e enterer) (entryRequest, bool) {
		return entryRequest{e, waiting[e.ID]}, len(waiting[e.ID]) > 0
	}), nil
}

// isAnnounced reports whether the person learns of the waiting paper ballots anyway, so that the duty needs no message
// of its
// own. That is so if the person can get the task, or was asked to witness all of the paper ballots.
func (r entryRequest) isAnnounced() bool {
	isNews := func(s ballot.PaperBallot) bool { return !wasAskedToWitness(s, r.of.ID) }
	return r.of.opensBoard() || !slices.ContainsFunc(r.sheets, isNews)
}

// wasAskedToWitness reports whether notifyWitness has already told user about a paper ballot, as the witness of a
// ballot that
// was taken at the door.
func wasAskedToWitness(s ballot.PaperBallot, user string) bool {
	return s.WitnessUser == user && s.Second == nil && len(s.Past) == 0
}

func lastEntryTime(s ballot.PaperBallot) time.Time { return cmp.Or(s.Second, s.First).At }

func formatPaperNumbers(sheets []ballot.PaperBallot) string {
	numbers := slicex.Map(
		sheets[:min(len(sheets), maxListedSheets)],
		func(s ballot.PaperBallot) string { return s.Voter },
	)
	list := strings.Join(numbers, "、")
	if len(sheets) > maxListedSheets {
		return fmt.Sprintf("%s 号等 %d 张票", list, len(sheets))
	}
	return list + " 号票"
}
