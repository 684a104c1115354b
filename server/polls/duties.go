package polls

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A duty is an item on a user's to-do list that is computed from stored data, whereas a task is created by a
// workflow. This file lists the duties of polls, such as printing the letters with the voters' personal codes.

// listDuties returns the duties of the polls that are not over, and those of the clerks until the result is final.
func (h *Handlers) listDuties(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	polls, err := h.Store.RunningPolls(ctx)
	if err != nil {
		return nil, err
	}
	settling, err := h.Store.SettlingPolls(ctx)
	if err != nil {
		return nil, err
	}

	name := func(p ballot.Poll) string { return "表决 " + p.Number }
	return each.Collect(ctx, append(polls, settling...), name, func(p ballot.Poll) ([]awaited.Duty, error) {
		isNamed := isCanvasser(p, f.User) || isNamedEnterer(p, f.User)
		if !isNamed && !f.Includes(p.Unit) {
			return nil, nil
		}
		kase, err := h.Reader.Case(ctx, access.Everything, p.Number)
		if procedure.IsNotFound(err) || (err == nil && !kase.State.Open()) {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		if !isRunning(p) {
			return h.listClerkDuties(ctx, kase, p)
		}

		letters, lettersErr := h.listLetterDuties(ctx, kase, p)
		resumption, resumptionErr := h.listResumptionDuties(ctx, kase, p)
		entries, entriesErr := h.listEntryDuties(ctx, kase, p)
		certificate, certificateErr := h.listCertificateDuties(ctx, kase, p)
		clerical, clericalErr := h.listClerkDuties(ctx, kase, p)
		received, receivedErr := h.listReceivedPaperDuties(ctx, kase, p)
		helpers := listHelperDuties(kase, p, entries)
		duties := slices.Concat(letters, resumption, entries, certificate, clerical, received, helpers)
		return duties, errors.Join(lettersErr, resumptionErr, entriesErr, certificateErr, clericalErr, receivedErr)
	})
}

// listCaseDuties returns the duties without which the residents of a case's poll cannot vote.
func (h *Handlers) listCaseDuties(ctx context.Context, kase record.Case) ([]awaited.Duty, error) {
	if of, _ := h.Cases.Procedure(kase.Kind); of.Board != voting.Polls || !kase.State.Open() {
		return nil, nil
	}

	p, err := h.Store.Poll(ctx, kase.Number)
	if procedure.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	letters, err := h.listLetterDuties(ctx, kase, p)
	if err != nil {
		return nil, err
	}
	resumption, err := h.listResumptionDuties(ctx, kase, p)
	return append(letters, resumption...), err
}

func boardPage(number string) string { return "/polls/" + url.PathEscape(number) }

// rollPage returns the console path of the page on which a poll's roll is imported.
func rollPage(number string) string { return boardPage(number) + "?tab=roll" }

func casePage(number string) string { return "/cases/" + url.PathEscape(number) }

func draftPage(number, task string) string {
	return casePage(number) + "?prepare=" + url.QueryEscape(task)
}

// listLetterDuties returns the duty of the clerks and the organiser to print the voters' letters before an announced
// poll opens, until all are printed.
func (h *Handlers) listLetterDuties(ctx context.Context, kase record.Case, p ballot.Poll) ([]awaited.Duty, error) {
	if !isPrintable(p) || p.Opens == nil {
		return nil, nil
	}

	notices, err := h.Reader.CaseNotices(ctx, p.Number)
	if err != nil {
		return nil, err
	}
	validSince := lettersValidSince(notices)
	unprinted, err := h.Store.CountUnprinted(ctx, p.Number, validSince)
	if err != nil || unprinted == 0 {
		return nil, err
	}

	since, err := h.findPrintableSince(ctx, kase, p, notices)
	if err != nil {
		return nil, err
	}
	printer, err := h.findPrinter(ctx, kase)
	if err != nil {
		return nil, err
	}
	clerks, err := h.loadClerks(ctx, kase, p)
	if err != nil {
		return nil, err
	}

	first := calendar.DateOf(*p.Opens)
	note := fmt.Sprintf("尚有 %d 封通知信未打印。表决自%s开始，网上表决须凭通知信", unprinted, first.Long())
	if !validSince.IsZero() {
		note = fmt.Sprintf("表决公告已重新发布，有 %d 封通知信须按新公告打印。表决自%s开始，已发出的投票码仍然有效",
			unprinted, first.Long())
	}

	return []awaited.Duty{{
		Key:         "poll/" + p.Number + "/letters",
		Title:       "打印表决通知信",
		Note:        note,
		Case:        kase,
		Page:        boardPage(p.Number),
		Holders:     append(holdersOf(p, clerks), printer),
		Since:       since,
		HasGraceDay: true,
		Day:         calendar.DateOf(voting.LastMoment(*p.Opens)),
		HasDeadline: true,
		RemindOn:    first.AddDays(-urgentDays),
	}}, nil
}

// findPrintableSince returns when a poll's letters became printable: with its last notice, or when its roll was frozen.
func (h *Handlers) findPrintableSince(
	ctx context.Context, kase record.Case, p ballot.Poll, notices []record.Notice,
) (time.Time, error) {
	since := kase.StartedAt
	for _, n := range notices {
		if n.From.After(since) && !n.From.After(*p.Opens) {
			since = n.From
		}
	}

	tasks, err := h.Reader.CaseTasks(ctx, p.Number)
	for _, t := range tasks {
		if t.Stage == polls.RollObjectionsStage && t.ClosedAt != nil && t.ClosedAt.After(since) {
			since = *t.ClosedAt
		}
	}
	return since, err
}

// lettersValidSince returns when the notice of a vote was last replaced, or the zero time. Letters that were printed
// earlier state what the void notice did. notices are those of the case, oldest first.
func lettersValidSince(notices []record.Notice) time.Time {
	announcements := slicex.Filter(notices, func(n record.Notice) bool { return n.What == polls.NoticeVote })
	if len(announcements) < 2 {
		return time.Time{}
	}
	return announcements[len(announcements)-1].From
}

// findPrinter returns the post that prints the letters: the organiser's or, while only that is vacant,
// the street's office.
func (h *Handlers) findPrinter(ctx context.Context, kase record.Case) (procedure.Holder, error) {
	organiser := organiserOf(kase)
	units, err := h.Access.Units(ctx)
	if err != nil {
		return organiser, err
	}
	organiser.Unit = record.Tree(units).Successor(organiser.Unit)
	street := procedure.Holder{Unit: units[organiser.Unit].Parent, Role: procedure.StreetOffice}
	for _, post := range []procedure.Holder{organiser, street} {
		people, err := h.Cases.Incumbents(ctx, post, h.Clock.Today())
		if err != nil || len(people) > 0 {
			return post, err
		}
	}
	return organiser, nil
}

// listResumptionDuties returns the administrators' duty to decide on a poll that takes no ballots because its
// ledger has a gap.
func (h *Handlers) listResumptionDuties(ctx context.Context, kase record.Case, p ballot.Poll) ([]awaited.Duty, error) {
	if !p.Held {
		return nil, nil
	}

	gaps, err := h.Store.Gaps(ctx, p.Number)
	if err != nil || len(gaps) == 0 {
		return nil, err
	}
	admins, err := h.Cases.Duties().FindOfficers(ctx, p.Unit, []procedure.Role{procedure.Admin})
	if err != nil {
		return nil, err
	}

	found := gaps[len(gaps)-1].Found
	return []awaited.Duty{{
		Key:      "poll/" + p.Number + "/gap/" + found.UTC().Format(time.RFC3339),
		Title:    "决定是否继续收票",
		Note:     "投票记录缺失，已暂停收票",
		Case:     kase,
		Page:     boardPage(p.Number),
		Holders:  admins,
		Since:    found,
		Day:      calendar.DateOf(found),
		Pressing: true,
	}}, nil
}

// listEntryDuties returns a duty for each person who is asked to enter ballots a second time. The duty's key
// includes the day of that person's oldest waiting paper ballot. Once those paper ballots are entered, paper ballots of
// a later day thus
// bring a new notification.
func (h *Handlers) listEntryDuties(
	ctx context.Context, kase record.Case, p ballot.Poll,
) (duties []awaited.Duty, _ error) {
	requests, err := h.listEntryRequests(ctx, kase, p)
	if err != nil || len(requests) == 0 {
		return nil, err
	}

	tasks, err := h.Reader.CaseTasks(ctx, p.Number)
	if err != nil {
		return nil, err
	}

	tasks = slicex.Filter(tasks, func(t record.Task) bool {
		return t.Stage == voting.SecondEntryStage && t.Unfinished()
	})
	if err := h.Cases.Lists.FillExpected(ctx, tasks); err != nil {
		return nil, err
	}

	for _, r := range requests {
		asksHim := func(t record.Task) bool { return r.of.holds(t.Holder) }
		since := slices.MinFunc(slicex.Map(r.sheets, lastEntryTime), time.Time.Compare)
		d := awaited.Duty{
			Key:       fmt.Sprintf("poll/%s/second/%s/%s", p.Number, r.of.ID, calendar.DateOf(since)),
			Title:     "复录表决票",
			Matter:    kase.Title,
			Note:      formatPaperNumbers(r.sheets),
			Page:      r.page(p.Number),
			Holders:   []procedure.Holder{{Unit: p.Unit, User: r.of.ID, UserName: r.of.Name}},
			Since:     since,
			Day:       chooseEntryDay(p, since, tasks),
			Announced: r.isAnnounced(),
			Task:      slicex.First(tasks, asksHim).ID,
		}

		d.Unreported = len(tasks) > 0 && d.Task == "" // the delay is reported once, as that of the task
		if slices.ContainsFunc(r.sheets, func(s ballot.PaperBallot) bool { return s.State == ballot.PaperDifferent }) {
			d.Title = "核对并重录不一致的表决票"
		}
		if r.of.opensBoard() { // another helper may not open the case
			d.Case = kase
			d.Holders = []procedure.Holder{r.of.byName}
		}

		duties = append(duties, d)
	}

	return duties, nil
}

// chooseEntryDay returns the day by which a second entry is expected. That is the last day of voting, but at least a
// day after the first entry. If the task for second entries is expected earlier, it returns the task's day, so that the
// reminders of the duty and of the task fall in the same week.
func chooseEntryDay(p ballot.Poll, first time.Time, tasks []record.Task) calendar.Date {
	day := calendar.DateOf(voting.LastMoment(*p.Closes))
	if next := calendar.DateOf(first).AddDays(1); next.After(day) {
		day = next
	}
	for _, t := range tasks {
		if expected, err := calendar.ParseDate(t.Expected); err == nil && expected.Before(day) {
			day = expected
		}
	}
	return day
}

// listCertificateDuties returns the duty of another organiser to enter an official platform's result again, unless one
// of them holds the task that waits for it. It is expected by that task's deadline.
func (h *Handlers) listCertificateDuties(ctx context.Context, kase record.Case, p ballot.Poll) ([]awaited.Duty, error) {
	if p.Imported == nil || p.Imported.Second != "" {
		return nil, nil
	}

	staff, err := h.loadEntryStaff(ctx, kase, p)
	if err != nil {
		return nil, err
	}
	tasks, err := h.Reader.CaseTasks(ctx, p.Number)
	if err != nil {
		return nil, err
	}

	task := slicex.First(tasks, record.Task.Unfinished)
	d := awaited.Duty{
		Key:    "poll/" + p.Number + "/certified",
		Title:  "复录认证结果",
		Case:   kase,
		Page:   boardPage(p.Number),
		Except: []string{p.Imported.By},
		Since:  cmp.Or(task.OpenedAt, kase.ChangedAt),
	}

	if task.Due != nil {
		d.Day = calendar.DateOf(voting.LastMoment(*task.Due))
	}

	of, _ := h.Cases.Procedure(kase.Kind)
	for _, e := range staff.people {
		posts := slicex.Filter(e.posts, func(post procedure.Holder) bool {
			return slices.Contains(of.Organisers, post.Role)
		})
		if e.isClerk {
			posts = append(posts, e.byName)
		}
		if e.ID == p.Imported.By || len(posts) == 0 {
			continue
		}
		if e.holds(task.Holder) {
			return nil, nil
		}
		d.Holders = record.AppendOnce(d.Holders, posts...)
	}

	if len(d.Holders) == 0 {
		d.Holders = []procedure.Holder{staff.organiser}
	}
	return []awaited.Duty{d}, nil
}

// listHelperDuties returns optional duties that link the helpers whom the organiser has named to their pages. It leaves
// out a helper who already has a duty in entries with a link to the same page.
func listHelperDuties(kase record.Case, p ballot.Poll, entries []awaited.Duty) (duties []awaited.Duty) {
	add := func(title, page string, people []ballot.Canvasser) {
		d := awaited.Duty{
			Key:      "helpers" + page,
			Title:    title,
			Matter:   kase.Title,
			Page:     page,
			Since:    kase.StartedAt,
			Optional: true,
		}

		if !p.TakesPapers() {
			d.Note = "表决尚未开始"
		}

		for _, person := range people {
			leadsThere := func(e awaited.Duty) bool { return e.Page == page && e.Holders[0].User == person.User }
			if !slices.ContainsFunc(entries, leadsThere) {
				d.Holders = append(d.Holders, procedure.Holder{Unit: p.Unit, User: person.User, UserName: person.Name})
			}
		}

		if len(d.Holders) > 0 {
			duties = append(duties, d)
		}
	}

	add("入户收票", doorPage(p.Number), p.Canvassers)
	add("录票", paperPage(p.Number), p.Enterers)
	return duties
}
