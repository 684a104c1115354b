package party

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Notice returns the notice with the code what, or the result notice if the code is unknown. WriteNotice
// adds the names later.
func (f Facts) Notice(what string) procedure.Posted {
	p := procedure.Posted{
		What:   what,
		Title:  f.Title + "：选举结果",
		Signed: f.Host,
		Text:   "经党员大会选举、街道党工委批准，新一届党组织已产生。",
	}

	if what == NoticeCandidates {
		p.Title, p.Text = f.Title+"：候选人预备人选公示", "候选人预备人选如下。有意见的，请在公示期内向街道党工委反映。"
	}
	if what == NoticeMoved {
		p.Title, p.Text = f.Title+"：党员大会改期", "经街道党工委同意，党员大会改期举行。"
	}
	if what == NoticeLeavers {
		p.Title, p.Text = f.Title+"：候选人变动公告", "经街道党工委决定，候选人预备人选变动如下。"
	}

	return p
}

// PaperDisplay is a display of the candidates that began on paper. It is stored with their notice.
type PaperDisplay struct {
	Posted calendar.Date `json:"posted"`
	Last   calendar.Date `json:"last"`
}

// readPaperDisplay returns what PaperNotice has stored with a notice, and whether it is such a notice.
func readPaperDisplay(notice procedure.Posted) (display PaperDisplay, isOnPaper bool) {
	err := json.Unmarshal(notice.Facts, &display)
	return display, err == nil && !display.Last.IsZero()
}

// PaperNotice returns the notice of candidates who have been on display in the community since an earlier day.
// isOver says that the display had ended when it was entered.
func (f Facts) PaperNotice(display PaperDisplay, isOver bool) procedure.Posted {
	p := f.Notice(NoticeCandidates).WithFacts(display)
	days := fmt.Sprintf("下列候选人预备人选已于%s在社区张贴公示，公示期至%s止。", display.Posted.Long(), display.Last.Long())
	if isOver {
		p.Text = days
		return p
	}

	p.Text, p.Until = days+"有意见的，请在公示期内向街道党工委反映。", display.Last.String()
	return p
}

// redraftNotice returns the published notice as it reads with these facts.
func (f Facts) redraftNotice(notice procedure.Posted) procedure.Posted {
	if notice.What == elections.NoticeEnded {
		return notice
	}
	if display, isOnPaper := readPaperDisplay(notice); isOnPaper {
		return f.PaperNotice(display, notice.Until == "")
	}
	return f.Notice(notice.What)
}

// announce returns the notice that an answer publishes, if any: of a new day, of the candidates, of their
// change or of the result.
func (f Facts) announce(stage string, answer procedure.Answer, _ hook.NoticeInputs) []procedure.Posted {
	switch {
	case stage == MoveDay.Name && answer == procedure.Submit:
		return []procedure.Posted{f.Notice(NoticeMoved)}
	case stage == Disqualify.Name && answer == procedure.Submit:
		return []procedure.Posted{f.Notice(NoticeLeavers)}
	case stage == Approve.Name && answer == procedure.Agree:
		return []procedure.Posted{f.Notice(NoticeCandidates)}
	case stage == Approval.Name && answer == procedure.Agree:
		return []procedure.Posted{f.Notice(NoticeResult)}
	}
	return nil
}

// describeMeetings returns the attendance and the votes for the result notice.
func (f Form) describeMeetings() (body blocks.Body) {
	if f.Has(ResultWithoutVotes) {
		return nil
	}
	for _, m := range f.meetings() {
		attendance := fmt.Sprintf("%s开会，应到会 %d 人，实到会 %d 人，发出选票 %d 张，收回 %d 张。",
			m.Held.Long(), m.Due, m.Present, m.Issued, m.Returned)
		body = blocks.Join(body, blocks.Text(attendance))
		for _, round := range m.Rounds {
			votes := slicex.Map(sortEachVote(round.Votes), func(v rules.Votes) string {
				return fmt.Sprintf("%s %d 票", v.Name, v.For)
			})
			body = blocks.Join(body, blocks.NamesRow(round.Title, votes))
		}
	}
	return body
}

// sortEachVote puts those with more votes first, in place. The rows of tie-breaks may hold several votes, of which the
// next begins where a name recurs; these keep their order.
func sortEachVote(rows []rules.Votes) []rules.Votes {
	for rest := rows; len(rest) > 0; {
		n := 1
		isNext := func(v rules.Votes) bool { return v.Name == rest[n].Name }
		for n < len(rest) && !slices.ContainsFunc(rest[:n], isNext) {
			n++
		}
		slices.SortStableFunc(rest[:n], func(a, b rules.Votes) int { return cmp.Compare(b.For, a.For) })
		rest = rest[n:]
	}
	return rows
}

// markNotices implements hook.Intake.MarkNotices.
func markNotices(b *hook.NoticeBoard) error {
	b.ReplaceRepeated(NoticeCandidates, NoticeMoved, NoticeResult)
	b.Amend(NoticeCandidates, "人选有变动", NoticeLeavers)
	b.EndsWith(elections.NoticeEnded)
	if b.Has(NoticeResult) {
		b.IsCalledOff = false
	}
	return nil
}
