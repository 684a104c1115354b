package ops

import (
	"context"
	"maps"
	"time"

	"gongzhi/internal/record"
)

// Comparison holds the progress of one comparison between the database (the store) and Temporal (the engine). With
// many cases it takes several runs of the detectors, which are called sweeps. It first compares the lists of open
// cases, and then the progress of the cases that changed last.
type Comparison struct {
	began     time.Time
	continued time.Time // when a sweep last worked on it without an error
	lastOK    time.Time // the last successful sweep before it began
	thorough  bool
	suspected bool

	isListing bool
	token     []byte // the token of the engine's next page
	// unlisted has the store's open cases that the engine has not listed so far, with the times of their last
	// changes.
	unlisted   map[string]time.Time
	engineOnly map[string]time.Time // with the starts of their workflows

	recent   []record.Opened
	compared int // how many of recent

	doubts map[string]time.Time // the result: the last change of each case that seems to differ
}

// comparisonLife is how long an unfinished comparison is kept while no sweep of this process continues it.
const comparisonLife = 30 * time.Minute

// resumeComparison returns the unfinished comparison, or else a new one. A new one skips the lists if it is neither
// thorough nor suspected, the store has more than fewOpen open cases, and the engine's count minus the store's equals
// explained (see recheckKnown).
func (d Differing) resumeComparison(
	ctx context.Context, now time.Time, explained int64, suspected bool,
) (*Comparison, error) {
	if c := d.Unfinished.Swap(nil); c != nil && now.Sub(c.continued) < comparisonLife {
		return c, nil
	}

	runs, err := d.Record.Runs(ctx)
	if err != nil {
		return nil, err
	}
	engine, err := d.Inspector.Open(ctx)
	if err != nil {
		return nil, err
	}

	onRecord, err := d.Record.CountOpen(ctx)
	if err != nil {
		return nil, err
	}

	c := &Comparison{
		began:      now,
		continued:  now,
		lastOK:     lastSuccess(runs, Disagree),
		thorough:   isThoroughDue(now, runs, Disagree),
		suspected:  suspected,
		unlisted:   map[string]time.Time{},
		engineOnly: map[string]time.Time{},
		doubts:     map[string]time.Time{},
	}

	c.isListing = c.thorough || suspected || onRecord <= fewOpen || engine-onRecord != explained
	if !c.isListing {
		return c, nil
	}
	return c, d.Record.EachOpenCase(ctx, func(o record.Opened) { c.unlisted[o.Case] = o.Since })
}

// keepComparison leaves c to the next sweep. After a failure it does so only if time has run out or pages remain.
func (d Differing) keepComparison(ctx context.Context, c *Comparison, now time.Time, failure error) {
	if failure == nil {
		c.continued = now
	}
	if failure == nil || ctx.Err() != nil || len(c.token) > 0 {
		d.Unfinished.Store(c)
	}
}

// advance does one sweep's share of a comparison. listed are the findings that the sweep already has.
func (d Differing) advance(ctx context.Context, c *Comparison, listed []Finding) (finished bool, _ error) {
	if err := d.compareLists(ctx, c); err != nil || c.isListing {
		return false, err
	}

	unreadable, err := d.findUnreadable(ctx, listed)
	if err != nil {
		return false, err
	}
	for _, number := range unreadable {
		c.doubts[number] = c.began.Add(-time.Minute)
	}

	c.suspected = c.suspected || len(c.doubts) > 0
	if c.recent == nil && d.Compare != nil {
		if c.recent, err = d.LastChanged(ctx, mostCompared); err != nil {
			return false, err
		}
	}

	return d.findDrifted(ctx, c)
}

// compareLists reads pages of the engine's open cases, until it has used sampleTime and has read more
// than fewOpen cases.
func (d Differing) compareLists(ctx context.Context, c *Comparison) error {
	share, cancel := context.WithTimeout(ctx, sampleTime)
	defer cancel()

	read := 0
	for c.isListing && (read <= fewOpen || share.Err() == nil) {
		page, next, err := d.Inspector.OpenPage(ctx, c.token)
		if err != nil {
			return err
		}
		read += len(page)
		for _, o := range page {
			if _, both := c.unlisted[o.Case]; !both {
				c.engineOnly[o.Case] = d.Case(o.Since)
			}
			delete(c.unlisted, o.Case)
		}
		if len(next) == 0 {
			return d.finishLists(ctx, c)
		}
		c.token = next
	}

	return nil
}

// finishLists adds the cases that only one side has listed to c.doubts, except those that were filed or
// closed in the meantime.
func (d Differing) finishLists(ctx context.Context, c *Comparison) error {
	if len(c.unlisted)+len(c.engineOnly) > 0 {
		err := d.Record.EachOpenCase(ctx, func(o record.Opened) {
			delete(c.engineOnly, o.Case)
			if _, isUnlisted := c.unlisted[o.Case]; isUnlisted {
				c.doubts[o.Case] = o.Since
			}
		})
		if err != nil {
			return err
		}
	}

	maps.Copy(c.doubts, c.engineOnly)
	c.isListing = false
	c.token = nil
	return nil
}
