package ops

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file detects public notices that break a legal time limit, because they were published too late or are
// displayed too briefly. A "clock" is a running deadline of a case.

// Shown is a notice on display, with the unit that filed its case. Of the notice it has only ID, Case, Title, What,
// From, Until, Least and Basis.
type Shown struct {
	record.Notice
	Unit     string
	UnitName string
}

// Begun is a stage or a clock that has begun in a case.
type Begun struct {
	Case     string
	Unit     string
	UnitName string
	Name     string
	Title    string
	Since    time.Time
}

// Displays reads what ClockDetector needs, of open cases.
type Displays interface {
	Calendars
	Titles
	// OpenDisplays returns the notices that have a last day, in the order they were published.
	OpenDisplays(ctx context.Context) ([]Shown, error)
	// CaseNotices returns all notices of a case.
	CaseNotices(ctx context.Context, number string) ([]record.Notice, error)
	// Begun returns those of the named stages and clocks of a procedure that have begun.
	Begun(ctx context.Context, kind procedure.Kind, names []string) ([]Begun, error)
}

// ClockDetector finds notices that were not published before the step that needs them, and notices displayed for less
// than their minimum period (法定时限有误). A correct workflow causes neither. The procedure declares which notices
// are required; each notice carries its own minimum.
type ClockDetector struct {
	Displays   Displays
	Procedures func() []procedure.Procedure
}

// Kind returns Clock.
func (ClockDetector) Kind() Kind { return Clock }

// Keys of Finding.Facts for a defective notice: its code, its title, and for how many days it must be displayed from
// now on.
const (
	FactNotice = "notice"
	FactTitle  = "title"
	FactLeast  = "least"
)

// Detect returns a finding for each notice of an open case that is displayed too briefly, and for each required notice
// that is missing although the step that needs it has begun. It skips a case with an unreadable notice, which may
// be the one that is required or that repairs a short display.
func (d ClockDetector) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	cal, err := d.Displays.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	all, unread := d.Displays.OpenDisplays(ctx)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	// Only the newest notice of a kind counts, because republishing for long enough repairs a short display.
	newest := map[[2]string]int{}
	for i, n := range all {
		newest[[2]string{n.Case, n.What}] = i
	}

	var found []Finding
	for i, n := range all {
		isNewest := newest[[2]string{n.Case, n.What}] == i
		if n.Least == nil || !isNewest || namesCase(unread, n.Case) {
			continue
		}
		f, short, err := n.checkDisplayPeriod(cal, calendar.DateOf(now))
		if err != nil {
			return nil, err
		}
		if short {
			found = append(found, f)
		}
	}

	if err := d.setCaseTitles(ctx, found); err != nil {
		return nil, err
	}

	errs := []error{unread}
	for _, p := range d.Procedures() {
		for _, one := range p.Displays {
			missing, err := d.findMissing(ctx, p.Kind, one, newest, unread)
			if each.IgnoreBadItems(err) != nil {
				return nil, err
			}
			found = append(found, missing...)
			errs = append(errs, err)
		}
	}

	return found, errors.Join(errs...)
}

// setCaseTitles sets the title of each finding's only case.
func (d ClockDetector) setCaseTitles(ctx context.Context, found []Finding) error {
	titles, err := d.Displays.CaseTitles(ctx, slicex.Map(found, func(f Finding) string { return f.Cases[0].Number }))
	for _, f := range found {
		f.Cases[0].Title = titles[f.Cases[0].Number]
	}
	return err
}

// findMissing returns a finding for each case of a kind that has gone on without a required notice. The keys of
// published are the case numbers and codes of the notices on display; it skips the cases that unreadNotices names.
func (d ClockDetector) findMissing(
	ctx context.Context, kind procedure.Kind, required procedure.Display, published map[[2]string]int,
	unreadNotices error,
) ([]Finding, error) {
	begun, unread := d.Displays.Begun(ctx, kind, required.Before)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	var early []Begun
	missed := map[string]bool{}
	for _, b := range begun {
		_, shown := published[[2]string{b.Case, required.What}]
		if shown || missed[b.Case] || namesCase(unreadNotices, b.Case) {
			continue
		}
		if !required.MayBeOnPaper || !d.isPostedWithoutPeriod(ctx, b.Case, required.What) {
			missed[b.Case] = true
			early = append(early, b)
		}
	}

	titles, err := d.Displays.CaseTitles(ctx, sortedKeys(missed))
	if err != nil {
		return nil, err
	}
	found := slicex.Map(early, func(b Begun) Finding { return b.newMissingNoticeFinding(required, titles[b.Case]) })
	return found, unread
}

// isPostedWithoutPeriod reports whether a case has a notice that only states a display which was held on paper.
func (d ClockDetector) isPostedWithoutPeriod(ctx context.Context, number, what string) bool {
	notices, _ := d.Displays.CaseNotices(ctx, number) // a notice that cannot be read counts as missing
	return slices.ContainsFunc(notices, func(n record.Notice) bool { return n.What == what && n.Until == "" })
}

// checkDisplayPeriod returns a finding and true if a notice is displayed for too few days. The day of
// publication does not count.
func (n Shown) checkDisplayPeriod(cal *calendar.Calendar, today calendar.Date) (Finding, bool, error) {
	until, err := calendar.ParseDate(n.Until)
	if err != nil {
		return Finding{}, false, fmt.Errorf("notice %s: %w", n.ID, err)
	}

	first := calendar.DateOf(n.From)
	days, least := max(first.DaysUntil(until), 0), n.Least.N
	if n.Least.Unit == calendar.Workday {
		last, _ := cal.AddWorkdays(today, least)
		days, least = cal.WorkdaysBetween(first, until), today.DaysUntil(last)
	}

	if days >= n.Least.N {
		return Finding{}, false, nil
	}

	return Finding{
		Cause:       n.Case + "/" + n.What,
		Since:       n.From,
		Responsible: n.UnitName,
		Unit:        n.Unit,
		Basis:       n.Basis,
		Cases:       []Affected{{Number: n.Case}},
		Facts: map[string]string{
			FactNotice: n.What,
			FactTitle:  n.Title,
			FactLeast:  strconv.Itoa(least),
			"id":       n.ID,
		},
		Sentence: emphasisedSentence(
			wording.ToneRed,
			"「"+n.Title+"」",
			fmt.Sprintf("公示仅 %s，少于 %s", calendar.Period{N: days, Unit: n.Least.Unit}, n.Least),
			fmt.Sprintf("（依据：%s）。", n.Basis.Text),
		),
	}, true, nil
}

// newMissingNoticeFinding returns the finding that b began before the notice d was published.
func (b Begun) newMissingNoticeFinding(d procedure.Display, caseTitle string) Finding {
	return Finding{
		Cause:       b.Case + "/" + d.What,
		Since:       b.Since,
		Responsible: b.UnitName,
		Unit:        b.Unit,
		Basis:       d.Basis,
		Cases:       []Affected{{Number: b.Case, Title: caseTitle}},
		Facts:       map[string]string{FactNotice: d.What, FactTitle: d.Title},
		Sentence: emphasisedSentence(wording.ToneRed, "「"+caseTitle+"」的", d.Title,
			fmt.Sprintf("未按时公布，「%s」已开始（依据：%s）。", b.Title, d.Basis.Text)),
	}
}
