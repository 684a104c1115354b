package ops

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure/plaintext"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// Repeating detects activities that keep failing. The workers record the failures, because the engine
// has no list of them.
type Repeating struct {
	Faults interface {
		// Faults lists the pending activities with at least the given number of consecutive failures.
		Faults(ctx context.Context, attempts int32) ([]record.Fault, error)
		ClearFault(ctx context.Context, number, run, activity string) error
	}
	Inspector interface {
		Inside(ctx context.Context, number string) (in record.Inside, ok bool, err error)
	}
	Titles Titles
	Engine func() time.Time                 // engine time
	Case   func(engine time.Time) time.Time // the case time of a moment of the engine
}

// minFailedAttempts is how often an activity must have failed to be reported. A restart of the database causes
// one or two failures.
const minFailedAttempts = 3

// Kind returns Retrying.
func (Repeating) Kind() Kind { return Retrying }

var activityTitles = map[string]string{
	"Record":          "写入记录",
	"Plan":            "查找办理人和期限",
	"NumberList":      "生成清单编号",
	"FindItems":       "查找清单事项",
	callSystem:        "发送至外部系统",
	"PreparePoll":     "登记表决",
	"ReadyPoll":       "核对办理条件",
	"RollHead":        "读取清册",
	"DatePoll":        "确定表决时间",
	"PostponePoll":    "推迟表决",
	"FreezeRoll":      "确定清册",
	"OpenPoll":        "开始表决",
	"ExtendPoll":      "延长表决期",
	"QuoratePoll":     "核对参与比例",
	"CorrectPoll":     "更正表决设定",
	"ClosePoll":       "截止表决",
	"CountPoll":       "计票",
	"FinishPoll":      "确认结果",
	"VoidPoll":        "表决作废",
	"FinishRuledPoll": "确认结果",
	"DisputePoll":     "登记监票人的异议",

	"HasPaperBallots":     "核对待处理事项",
	"HasResultObjections": "核对待处理事项",
}

// ActivityTitle returns the display name of an activity, or its name if it has none.
func ActivityTitle(name string) string { return cmp.Or(activityTitles[name], name) }

// Detect returns one finding for each type of activity and error that has failed at least minFailedAttempts times. It
// deletes recorded failures whose activities have ended.
func (d Repeating) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	faults, err := d.Faults.Faults(ctx, minFailedAttempts)
	if err != nil {
		return nil, err
	}

	byCause := map[string][]record.Fault{}
	if faults, err = d.dropEnded(ctx, faults); err != nil {
		return nil, err
	}
	for _, f := range faults {
		cause := f.Type + ": " + Fingerprint(f.Error)
		byCause[cause] = append(byCause[cause], f)
	}

	var found []Finding
	for _, cause := range sortedKeys(byCause) {
		same := byCause[cause]
		numbers := make([]string, len(same))
		since, attempts := same[0].First, int32(0)
		for i, f := range same {
			numbers[i] = f.Case
			attempts = max(attempts, f.Attempt)
			if f.First.Before(since) {
				since = f.First
			}
		}

		cases, err := loadAffected(ctx, d.Titles, numbers)
		if err != nil {
			return nil, err
		}

		facts := map[string]string{"activity": same[0].Type, "error": same[0].Error}
		found = append(found, Finding{
			Cause:       cause,
			Since:       d.Case(since),
			Responsible: technicians,
			Cases:       cases,
			Facts:       facts,
			Sentence: plainSentence(
				fmt.Sprintf("「%s」第 %d 次重试仍失败，%s：%s。",
					ActivityTitle(same[0].Type), attempts, describeHalted(len(cases)), shortenError(same[0].Error)),
				wording.ToneRed,
			),
		})
	}

	return found, nil
}

// Activities are retried at least once a minute, so one whose last recorded failure is older than staleFailureAge may
// have ended unnoticed when its worker stopped. Each sweep asks the engine about at most maxAsked of them.
const (
	staleFailureAge = 3 * time.Minute
	maxAsked        = 20
)

// callSystem is the activity that people can cancel between two attempts, which no worker sees.
const callSystem = "CallSystem"

// dropEnded deletes the faults whose activities have ended from the store and, in place, from faults, and returns the
// rest. It checks at most maxAsked faults, the oldest first, and only those that are older than staleFailureAge or
// belong to a CallSystem activity.
func (d Repeating) dropEnded(ctx context.Context, faults []record.Fault) ([]record.Fault, error) {
	doubtful := slices.DeleteFunc(slices.Clone(faults), func(f record.Fault) bool {
		return d.Engine().Sub(f.Last) <= staleFailureAge && f.Type != callSystem
	})
	slices.SortStableFunc(doubtful, func(a, b record.Fault) int { return a.Last.Compare(b.Last) })
	for _, f := range doubtful[:min(len(doubtful), maxAsked)] {
		ended, err := d.clearIfEnded(ctx, f)
		if err != nil {
			return nil, err
		}
		if ended {
			faults = slices.DeleteFunc(faults, func(o record.Fault) bool { return o == f })
		}
	}
	return faults, nil
}

// clearIfEnded reports whether the engine has ended an activity, and if so deletes its recorded failure.
func (d Repeating) clearIfEnded(ctx context.Context, f record.Fault) (bool, error) {
	in, known, err := d.Inspector.Inside(ctx, f.Case)
	if err != nil {
		return false, err
	}
	if known && in.Run == f.Run &&
		slices.ContainsFunc(in.Pending, func(u record.Unfinished) bool { return u.ID == f.Activity }) {
		return false, nil
	}
	return true, d.Faults.ClearFault(ctx, f.Case, f.Run, f.Activity)
}

// Fingerprint shortens an error text and replaces each run of digits with #, so that errors with one
// cause group together.
func Fingerprint(text string) string {
	return digitRuns.ReplaceAllString(string([]rune(shortenError(text))), "#") // the conversion replaces invalid UTF-8
}

var digitRuns = regexp.MustCompile(`[0-9]+`)

// shortenError returns the first line of an error text, cut to 160 characters.
func shortenError(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return plaintext.Excerpt(line, 160)
}
