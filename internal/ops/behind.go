package ops

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// This file finds open cases whose Temporal workflow lacks events that the database has, as happens when Temporal is
// restored from an older backup. Reading all histories in every detector run (sweep) would be too slow. The lost
// events are the latest ones, so it compares the cases that changed last, and more only if one of them differs.
const (
	leastCompared = 10   // are always compared, however long ago they changed
	usualCompared = 100  // at most, among the cases that changed since the last sweep
	mostCompared  = 1000 // when one differs, and twice an hour
)

var driftTexts = map[record.Drift]string{
	record.Behind:  "进度落后于记录",
	record.Ahead:   "进度超前于记录",
	record.Damaged: "历史无法读取（已损坏或密钥已弃用）",
}

// sampleTime is how long a sweep compares cases while all of them agree. An engine that works off thousands of
// reminders answers slowly: more comparisons would delay the reminders, and make the detector run out of time.
const sampleTime = 3 * time.Second

// suspectTime is how long a sweep compares cases once one differs. The next sweep continues.
const suspectTime = 8 * time.Second

// findDrifted compares a sample of c.recent with their workflows, and adds those that differ to c.doubts. The sample
// grows to all of them if c.suspected is true, or once a case differs.
func (d Differing) findDrifted(ctx context.Context, c *Comparison) (finished bool, _ error) {
	sample, cancel := context.WithTimeout(ctx, sampleTime)
	defer cancel()
	share, cancelShare := context.WithTimeout(ctx, suspectTime)
	defer cancelShare()

	for ; c.compared < len(c.recent); c.compared++ {
		opened := c.recent[c.compared]
		usual := c.compared < usualCompared && !opened.Since.Before(c.lastOK.Add(-time.Minute))
		sampled := (usual || c.thorough) && sample.Err() == nil
		isOptional := c.compared >= leastCompared
		if isOptional && !c.suspected && !sampled {
			break
		}
		if isOptional && share.Err() != nil {
			return false, nil
		}

		drift, err := d.Compare(ctx, opened.Case)
		if err := damage.Skip(ctx, err); err != nil {
			return false, err
		}
		if driftTexts[drift] != "" {
			since := slices.MinFunc([]time.Time{opened.Since, c.began}, time.Time.Compare)
			c.doubts[opened.Case] = since.Add(-settleTime) // both sides were read in an order that leaves no doubt
			c.suspected = true
		}
	}

	return true, nil
}

// findUnreadable returns the failing cases whose history is damaged anywhere (findDrifted reads only its end). It skips
// the cases that have a finding in listed, and stops after sampleTime, so the result may be incomplete.
func (d Differing) findUnreadable(ctx context.Context, listed []Finding) (numbers []string, _ error) {
	if d.Examine == nil {
		return nil, nil
	}

	problems, err := d.Inspector.Problems(ctx)
	if err != nil {
		return nil, err
	}
	sample, cancel := context.WithTimeout(ctx, sampleTime)
	defer cancel()

	for _, p := range problems {
		if sample.Err() != nil { // a bug may stop thousands
			break
		}
		if slices.ContainsFunc(listed, func(f Finding) bool { return f.Cause == p.Case }) {
			continue
		}
		drift, err := d.Examine(ctx, p.Case)
		if err := damage.Skip(ctx, err); err != nil {
			return nil, err
		}
		if drift == record.Damaged {
			numbers = append(numbers, p.Case)
		}
	}

	return numbers, nil
}

// lastSuccess returns when the detector of a kind last ran to its end, or the zero time.
func lastSuccess(runs []Run, kind Kind) time.Time {
	if i := slices.IndexFunc(runs, func(r Run) bool { return r.Kind == kind && r.LastOK != nil }); i >= 0 {
		return *runs[i].LastOK
	}
	return time.Time{}
}

// causeRest is the cause of the incident that holds the differing cases when there are more than maxDiffering.
const causeRest = "*"

// newSharedFinding returns one finding for all the differing cases in numbers. listed counts those with
// findings of their own.
func (d Differing) newSharedFinding(
	ctx context.Context, listed int, numbers []string, since time.Time,
) (Finding, error) {
	cases, err := loadAffected(ctx, d.Titles, numbers)
	text := fmt.Sprintf("共有 %d 件办件的记录与引擎不一致", listed+len(cases))
	if listed > 0 {
		text += fmt.Sprintf("，其中 %d 件已单独列出", listed)
	}
	text += "。常见原因为引擎数据丢失、恢复了较早的备份或引擎密钥已弃用。请运维人员执行 recover 命令，或批量「校正」。"
	return Finding{
		Cause:       causeRest,
		Since:       since,
		Responsible: technicians,
		Cases:       cases,
		Sentence:    plainSentence(text, wording.ToneRed),
	}, err
}

// causeEngineOnly is the cause of the incident that counts the cases which only the engine has, when there are more
// than maxDiffering.
const causeEngineOnly = "*engine"

// extractEngineOnly removes the cases that the store lacks from doubts (last change by case number), and returns a
// finding for each that the engine runs. listed is the number of findings so far; once there are maxDiffering, one last
// finding counts the remaining cases.
func (d Differing) extractEngineOnly(
	ctx context.Context, doubts map[string]time.Time, listed int,
) (found []Finding, err error) {
	numbers := sortedKeys(doubts)
	titles, err := d.Titles.CaseTitles(ctx, numbers)
	if err != nil {
		return nil, err
	}

	var waiting []time.Time
	for _, number := range numbers {
		since := doubts[number]
		if _, stored := titles[number]; stored {
			continue
		}
		delete(doubts, number)
		if listed+len(found) >= maxDiffering {
			waiting = append(waiting, since)
			continue
		}
		f, _, err := d.compareCase(ctx, number, since)
		if err != nil {
			return nil, err
		}
		found = append(found, f...)
	}

	if len(waiting) > 0 {
		text := fmt.Sprintf("除已单独列出的办件外，尚有 %d 件办件仅存在于引擎中，表明数据库数据滞后于流程引擎。请先查找较新的数据库备份；如无备份，请对已列出的办件批量「放弃并终止」，其余办件将随后列出。",
			len(waiting))
		found = append(found, Finding{
			Cause:       causeEngineOnly,
			Since:       slices.MinFunc(waiting, time.Time.Compare),
			Responsible: technicians,
			Sentence:    plainSentence(text, wording.ToneRed),
		})
	}

	return found, nil
}
