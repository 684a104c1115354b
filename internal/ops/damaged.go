package ops

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/slicex"
)

// This file reports the cases that cannot be read (see package damage), and keeps them from failing other detectors.

// SuspectCases is the part of the store that checks cases, and keeps those that somebody could not read.
type SuspectCases interface {
	Titles
	CheckCase(ctx context.Context, number string) error
	CaseState(ctx context.Context, number string) (procedure.CaseState, error)
	CasesAfter(ctx context.Context, after string, limit int) ([]string, error)
	Suspects(ctx context.Context) ([]string, error)
	Suspect(ctx context.Context, numbers []string) error
	ClearSuspicion(ctx context.Context, numbers ...string) error
	GiveUpCase(ctx context.Context, number string) error
	QuietCauses(ctx context.Context, kind Kind) ([]string, error)
}

// UnreadableDetector finds the cases that cannot be read, except those that have been given up.
type UnreadableDetector struct {
	Cases SuspectCases
	Last  *atomic.Value // the number at which the last sweep's sample has ended
}

const (
	// sampleSize is how many cases each sweep checks in turn, so that damage is found although nobody reads the case.
	sampleSize = 20
	// maxSuspects bounds the suspects that have an incident each, apart from closed ones. The others share one.
	maxSuspects = 50
	// factRepair is the key of the only remedy that applies to an unreadable case. It is absent if none does.
	factRepair = "repair"
)

// Kind returns Unreadable.
func (UnreadableDetector) Kind() Kind { return Unreadable }

// Detect checks the next sample and the suspects, and returns a finding for each case that cannot be read.
func (d UnreadableDetector) Detect(ctx context.Context, _ time.Time) (found []Finding, _ error) {
	if err := d.checkSample(ctx); err != nil {
		return nil, err
	}
	suspects, err := d.Cases.Suspects(ctx)
	if err != nil {
		return nil, err
	}
	quiet, err := d.Cases.QuietCauses(ctx, Unreadable)
	if err != nil {
		return nil, err
	}

	isClosed := func(number string) bool { return slices.Contains(quiet, number) }
	waiting := slices.DeleteFunc(slices.Clone(suspects), isClosed)
	checked := slices.Concat(waiting[:min(len(waiting), maxSuspects)], slicex.Filter(suspects, isClosed))
	found, err = each.Collect(ctx, checked, each.Named("办件"), func(number string) ([]Finding, error) {
		return d.checkSuspect(ctx, number, isClosed(number))
	})

	if rest := len(suspects) - len(checked); rest > 0 {
		text := fmt.Sprintf("除已单独列出的办件外，尚有 %d 件办件的%s。处置已列出的办件后，其余办件将随后列出。", rest, damage.Title)
		found = append(found, Finding{
			Cause:       causeRest,
			Responsible: technicians,
			Sentence:    plainSentence(text, wording.ToneRed),
		})
	}
	return found, err
}

// checkSample makes suspects of those of the next cases that cannot be read, and clears the others, which may have
// been given up and then restored.
func (d UnreadableDetector) checkSample(ctx context.Context) error {
	last, _ := d.Last.Load().(string)
	sample, err := d.Cases.CasesAfter(ctx, last, sampleSize)
	if err != nil {
		return err
	}
	last = ""
	if len(sample) == sampleSize {
		last = sample[sampleSize-1]
	}
	d.Last.Store(last)

	unreadable, err := damage.Split(each.Do(ctx, sample, each.Named("办件"), func(number string) error {
		return d.Cases.CheckCase(ctx, number)
	}))
	if err != nil {
		return fmt.Errorf("check a sample of cases: %w", err)
	}

	readable := slices.DeleteFunc(sample, func(number string) bool { return slices.Contains(unreadable, number) })
	return errors.Join(d.Cases.Suspect(ctx, unreadable), d.Cases.ClearSuspicion(ctx, readable...))
}

// checkSuspect returns the finding of a suspect, unless it can be read. isClosed says that a user has closed its
// incident, which gives up an ended case with lasting damage.
func (d UnreadableDetector) checkSuspect(ctx context.Context, number string, isClosed bool) ([]Finding, error) {
	cause := d.Cases.CheckCase(ctx, number)
	if cause == nil {
		return nil, d.Cases.ClearSuspicion(ctx, number)
	}
	if !damage.Is(cause) {
		return nil, cause
	}

	state, err := d.Cases.CaseState(ctx, number)
	if err != nil {
		return nil, err
	}

	var advice string
	facts := map[string]string{FactCase: number, "error": cause.Error()}
	switch {
	case !damage.IsLasting(cause):
		facts[factRepair], advice = string(Reconcile), "页面数据损坏，办理记录完好，请「校正」。"
	case state.Open():
		facts[factRepair] = string(Abandon)
		advice = "申请内容、办理记录或保密字段的密钥已丢失或损坏。无法从备份找回的，请在「放弃并终止」后通知申请人重新发起。"
	case isClosed:
		return nil, d.Cases.GiveUpCase(ctx, number)
	default:
		advice = "办件已结束，其记录已丢失或损坏。无法从备份找回的，请向发起单位核实有无未结清的款项，" +
			"写明情况后关闭本卡点。关闭后，其他办件的校验不再计入本办件。"
	}

	cases, err := loadAffected(ctx, d.Cases, []string{number})
	if err != nil {
		return nil, err
	}
	return []Finding{{
		Cause:       number,
		Responsible: technicians,
		Cases:       cases,
		Facts:       facts,
		Sentence:    plainSentence("办件 "+number+" 的"+damage.Title+"："+advice, wording.ToneRed),
	}}, nil
}

// skipUnreadable notes the unreadable cases of err, and returns err without those that were only bad items of a list.
func skipUnreadable(ctx context.Context, err error) error {
	rest := damage.Skip(ctx, err)
	if each.IgnoreBadItems(err) == nil {
		return rest
	}
	return err
}

// namesCase reports whether err says that a case cannot be read.
func namesCase(err error, number string) bool {
	unreadable, _ := damage.Split(err)
	return slices.Contains(unreadable, number)
}

// mayBeHiddenBy returns a function that reports whether the bad items of err may hide an incident's cause. Unreadable
// cases do not hide that of an incident about one other case.
func mayBeHiddenBy(err error) func(Incident) bool {
	_, rest := damage.Split(err)
	return func(i Incident) bool {
		number, _, isOfOneCase := strings.Cut(i.Facts[factRow], "/")
		return rest != nil || !isOfOneCase || i.Facts[FactDuty] != "" || namesCase(err, number)
	}
}
