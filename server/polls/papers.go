package polls

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
)

// Paper is the preview of a vote's notice, shown to the person about to publish it.
type Paper struct {
	Stage  string           `json:"stage" doc:"the name of the stage whose answer publishes it"`
	Answer procedure.Answer `json:"answer" doc:"the answer that publishes it"`
	Title  string           `json:"title" doc:"the title that the notice would have"`
	Text   string           `json:"text" doc:"the notice's body as plain text"`
	Body   blocks.Body      `json:"body" doc:"the text as it is laid out"`
	Signed string           `json:"signed,omitempty" doc:"the name with which the notice would be signed"`
	Day    string           `json:"day" doc:"the day on which the notice would be published, as YYYY-MM-DD"`
}

// previewNotice returns the notice that the next answer of an open task would publish, or nil if there is none. It uses
// the same sources of texts and dates as the case. versions are those of the roll, newest first.
func (h *Handlers) previewNotice(
	ctx context.Context, kind procedure.Kind, p ballot.Poll, tasks []cases.OpenTask, versions []ballot.RollVersion,
) (*Paper, error) {
	hooks := h.Hooks[kind]
	if hooks.Paper == nil || len(tasks) == 0 {
		return nil, nil
	}

	f, err := h.Cases.FiledAsCorrected(ctx, p.Number)
	if err != nil || len(f.Facts) == 0 {
		return nil, err
	}
	published, err := h.loadPublished(ctx, p.Number)
	if err != nil {
		return nil, err
	}

	on := hook.NoticeInputs{Now: h.Clock.Now(), Frozen: published.Frozen}
	if on.Calendar, err = h.Reader.Calendar(ctx, ""); err != nil {
		return nil, err
	}
	if on.Days, err = h.daysForNotice(ctx, kind, p); err != nil {
		return nil, err
	}
	if len(versions) > 0 {
		on.Roll = new(versions[0].Head())
	}
	if p.Result != nil {
		on.Tally = p.PublicResult().Tally().ForNotice()
	}

	office, err := h.loadOffice(ctx, p.Number)
	if err != nil {
		return nil, err
	}

	for _, t := range tasks {
		posted, answer, err := hooks.Paper(f, t.Stage, on, p.DisclosureInNotice())
		if err != nil {
			return nil, err
		}
		if posted != nil {
			whole := posted.WithBody(posted.Blocks(), office.NoticeRows())
			shown := record.Notice{
				Title:  posted.Title,
				Text:   whole.Text,
				Body:   whole.Body,
				Signed: posted.Signed,
			}.Masked()
			return &Paper{
				Stage:  t.Stage,
				Answer: answer,
				Title:  shown.Title,
				Text:   shown.Text,
				Body:   shown.Body.Layout(),
				Signed: shown.Signed,
				Day:    h.Clock.Today(),
			}, nil
		}
	}

	return nil, nil
}

// daysForNotice returns the voting days that a notice published today would name. They are zero if it names none.
func (h *Handlers) daysForNotice(
	ctx context.Context,
	kind procedure.Kind,
	p ballot.Poll,
) (voting.VotingDays, error) {
	days, err := h.previewVotingDays(ctx, kind, p)
	if err != nil || days == nil {
		return voting.VotingDays{}, err
	}
	return voting.VotingDays{First: days.First, Last: days.Last}, nil
}

// withVotingWindow returns p with Opens and Closes computed, if its notice was published before notices named the
// voting days; such a poll opens when the notice's period ends. It returns any other poll unchanged.
func (h *Handlers) withVotingWindow(ctx context.Context, kind procedure.Kind, p ballot.Poll) (ballot.Poll, error) {
	if p.Opens != nil || !p.Frozen || p.State != ballot.Preparing || p.Platform != "" {
		return p, nil
	}

	deadlines, err := h.Reader.CaseDeadlines(ctx, p.Number)
	i := slices.IndexFunc(deadlines, func(d record.Deadline) bool {
		return d.Clock == "notice" && d.State == "running"
	})
	if err != nil || i < 0 {
		return p, err
	}

	schedule, cal, err := h.loadSchedule(ctx, kind, p.Number)
	if err != nil || cal == nil {
		return p, err
	}
	opens := deadlines[i].Deadline.Due
	window, err := cal.Deadline(opens, calendar.Within(schedule.Voting), nil)
	if err != nil {
		return p, err
	}

	p.Opens, p.Closes = &opens, &window.Due
	return p, nil
}

// signalRoll signals a new version of the roll to the case. A failure is only logged: the case still refuses to freeze
// a roll that was not displayed.
func (h *Handlers) signalRoll(ctx context.Context, number string) {
	if h.Signal == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	if err := h.Signal(ctx, []string{number}, procedure.RollSignal, nil); err != nil {
		h.Logger.WarnContext(ctx, "the case does not know of its new roll", "case", number, "error", err)
	}
}
