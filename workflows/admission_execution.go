package workflows

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
)

// period is one reporting period of an admitted matter.
type period struct {
	n          int // from 1
	first, end calendar.Date
	last       bool // it ends with the matter
}

// reportingPeriod returns the nth reporting period. All communities share it, whenever they have started.
func (c admissionCase) reportingPeriod(n int) period {
	months := max(int(c.filing.Figures[admission.ProgressInterval]), 1)
	p := period{n: n, first: c.matter.Start.AddMonths((n - 1) * months), end: c.matter.Start.AddMonths(n * months).AddDays(-1)}
	if !c.matter.End.IsZero() && !p.end.Before(c.matter.End) {
		p.end, p.last = c.matter.End, true
	}
	return p
}

// firstPeriod returns the number of the first period to report on: the current one, or 1 in histories without separateStarts.
func (c admissionCase) firstPeriod() int {
	p := c.reportingPeriod(1)
	for c.run.separateStarts && !p.last && c.today().After(p.end) {
		p = c.reportingPeriod(p.n + 1)
	}
	return p.n
}

// executionWait returns the description of the case's wait for the end of the matter's execution.
func (c admissionCase) executionWait() procedure.Waiting {
	w := procedure.Waiting{Wait: "execution", What: "execution", For: "执行期届满", Court: procedure.Time, Outside: true, Basis: admission.Execution}
	if !c.matter.End.IsZero() { // a long-term matter has no last day: it ends when it is revoked
		w.Until = new(c.matter.End.End())
	}
	return w
}

// execute runs the execution phase: it collects the progress reports from period n on and examines complaints. On the last day or
// a revocation it removes the matter from the list and closes the case. It continues as new when the history is long.
func (c admissionCase) execute(n int) (procedure.Outcome, error) {
	run := c.run
	ended, continues := false, false
	c.Together(func(k Case) {
		run.revoked = c.onLane(k).examineComplaints(func() bool { return ended || continues })
	}, func(k Case) {
		for ; !k.isOver() && !run.revoked; n++ {
			continues = k.shouldContinueAsNew(run.handovers...)
			if continues {
				return
			}
			p := c.reportingPeriod(n)
			c.onLane(k).runPeriod(p)
			if p.last {
				break
			}
		}
		ended = true
	})
	if continues && !run.revoked {
		return c.ContinueAsNew(n, run.handovers...)
	}
	c.endHandovers()
	c.Settle(c.executionWait())
	if run.revoked {
		c.cleanUp(removeFromList, "撤销准入")
		return c.Close(procedure.Revoked, "查实加码，撤销准入")
	}
	c.cleanUp(removeFromList, "到期自动退出")
	c.Expire()
	return c.Close(procedure.Completed, c.endText())
}

// runPeriod asks each community that has started for its progress report of p, and waits for all reports and p's end, or a revocation.
func (c admissionCase) runPeriod(p period) {
	c.run.period = &p
	c.Each(c.executing, func(k Case, unit string) { c.onLane(k).askForProgress(unit, p) })
	c.waitUntil(new(p.end.End()), "等待下一期", func() bool { return c.run.revoked })
	c.run.period = nil
	c.waitUntil(nil, "等待本期报送", func() bool { return c.run.lateReports == 0 })
}

// joinPeriod asks a community that has just started for the open period's report, and waits for it. Between periods it does nothing.
func (c admissionCase) joinPeriod(unit string) {
	p := c.run.period
	if p == nil || c.today().After(p.end) {
		return
	}
	c.run.lateReports++
	c.askForProgress(unit, *p)
	c.run.lateReports--
}

func (c admissionCase) askForProgress(unit string, p period) {
	subject := fmt.Sprintf("第 %d 期：%s至%s", p.n, p.first.Long(), p.end.Seen(p.first.Start()))
	c.Decide(admission.Progress, ForCommunity(unit), DueOn(p.end), About(subject), Until(func() bool { return c.run.revoked }))
}

// examineComplaints awaits complaints of excess demands (加码) and runs an inquiry on each, until ended is true or an inquiry
// revokes the admission. It reports whether one did.
func (c admissionCase) examineComplaints(ended func() bool) (revoked bool) {
	for !c.isOver() && !ended() {
		c.waitUntil(nil, "等待反映", func() bool { return len(c.complaints) > 0 || ended() })
		if c.isOver() || len(c.complaints) == 0 {
			continue
		}
		c.caseState.complaints = c.complaints[1:]
		c.CopyTo("社区反映加码", admission.Supervisor(), "")
		if c.Decide(admission.Inquiry, Until(ended)) == procedure.Revoke {
			return true
		}
	}
	return false
}
