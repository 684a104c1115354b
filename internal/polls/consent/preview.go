package consent

import (
	"encoding/json"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/voting"
)

// Hooks returns the functions with which the polls module previews a vote's notices and periods.
func Hooks(r polls.Reads) polls.Hooks {
	i := intake{r}
	return polls.Hooks{Paper: i.PreviewNotice, Schedule: i.Schedule, KeepsRollDisplay: keepsRollDisplay}
}

// PreviewNotice returns the notice that answering a stage now would publish, and the answer that publishes it. The
// notice is nil if the stage publishes none, or its roll or tally is missing.
func (intake) PreviewNotice(
	filed procedure.Filing, stage string, on hook.NoticeInputs, reveals string,
) (*procedure.Posted, procedure.Answer, error) {
	f, err := decodeFacts(filed)
	if err != nil {
		return nil, "", err
	}

	last := func(span procedure.Span, _ procedure.Basis) (calendar.Date, error) {
		period, err := span.Period(filed.Figures)
		if err != nil {
			return calendar.Date{}, err
		}
		d, err := on.Calendar.Deadline(on.Now, calendar.Within(period), nil)
		return d.Day, err
	}

	var posted procedure.Posted
	answer := procedure.Submit
	switch {
	case (stage == Roll.Name || stage == RollObjections.Name) && on.Roll != nil:
		until, err := last(f.RollDisplay())
		if err != nil {
			return nil, "", err
		}
		answer = procedure.Publish
		if stage == RollObjections.Name {
			answer = Renew
		}
		posted = f.RollNotice(*on.Roll, until)
	case stage == Scheme.Name:
		schedule, err := f.Schedule(filed.Figures)
		if err != nil {
			return nil, "", err
		}
		schedule.Days = on.Days
		dates, err := schedule.From(on.Calendar, on.Now)
		if err != nil {
			return nil, "", err
		}
		if posted, err = f.VoteNotice(dates, on.Frozen, reveals); err != nil {
			return nil, "", err
		}
	case stage == Witnessing.Name && on.Tally != "":
		until, err := last(f.Opinions())
		if err != nil {
			return nil, "", err
		}
		answer, posted = procedure.Agree, f.ProvisionalResultNotice(on.Tally, until.String())
	case stage == Settle.Name && on.Tally != "":
		until, err := last(f.ResultDisplay())
		if err != nil {
			return nil, "", err
		}
		posted = f.ResultNotice(on.Tally, until.String())
	default:
		return nil, "", nil
	}

	return &posted, answer, nil
}

// Schedule returns the lengths of a filed vote's notice period and voting period.
func (intake) Schedule(filed procedure.Filing) (voting.Schedule, error) {
	f, err := decodeFacts(filed)
	if err != nil {
		return voting.Schedule{}, err
	}
	return f.Schedule(filed.Figures)
}

func decodeFacts(filed procedure.Filing) (f Facts, err error) {
	if err := json.Unmarshal(filed.Facts, &f); err != nil {
		return f, fmt.Errorf("facts of %s: %w", filed.Case, err)
	}
	return f, nil
}
