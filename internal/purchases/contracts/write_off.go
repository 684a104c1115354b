package contracts

import (
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// WriteOff ends the wait for an overpayment that the provider does not return: the debt is given up (核销), or passed
// on to somebody who pursues it (转追偿). It counts after a second person's review. The money stays paid.
type WriteOff struct {
	Fen     int64         `json:"fen"`
	Day     calendar.Date `json:"day"`
	Why     string        `json:"why" minLength:"1" maxLength:"500" text:"lines" doc:"a note on what was tried, and the paper that decides it"`
	Pursuer string        `json:"pursuer,omitempty" maxLength:"120" doc:"the party who pursues the debt from now on; empty: it is given up"`
}

func (w WriteOff) title() string {
	if isBlank(w.Pursuer) {
		return "核销"
	}
	return "转追偿"
}

// approvedWriteOffs returns the entries of the write-offs that count.
func (b *Book) approvedWriteOffs() []Entry {
	return slices.DeleteFunc(b.EntriesInForce(), func(e Entry) bool {
		return e.WriteOff == nil || b.AwaitsReview(e.Seq) || b.isRefused(e.Seq)
	})
}

// WrittenOff returns how much of the overpayment has been given up or passed on, and has not come back since.
func (b *Book) WrittenOff() int64 {
	fen := slicex.Sum(b.approvedWriteOffs(), func(e Entry) int64 { return e.WriteOff.Fen })
	return min(fen, b.sumExcess())
}

// checkWriteOff refuses a write-off without a reason, of more than must come back, or while another awaits its review.
func (ch checker) checkWriteOff(w WriteOff) error {
	if slices.ContainsFunc(ch.Entries, func(e Entry) bool { return e.WriteOff != nil && ch.AwaitsReview(e.Seq) }) {
		return conflictf(CodeTwice, "已有一笔核销或转追偿记录待复核。登记有误的，请先冲销。")
	}
	if back := ch.Overpayment(); w.Fen < 1 || w.Fen > back {
		return conflictf(CodeAbove, "%s的金额须大于 0，且不得超过尚未收回的 %s 元。", w.title(), rules.Yuan(back))
	}
	if !isReason(w.Why) {
		return invalidf(CodeEntry, "请写明催收情况、无法收回的原因及所依据的会议或文件。")
	}
	return ch.checkDaySinceSigning(w.Day)
}

// writeOffDoubts warns of each deposit that is still to be returned to the provider whose debt is written off.
func (ch checker) writeOffDoubts() (found procedure.Findings) {
	for _, bond := range ch.Bonds {
		if ch.Returned(bond.Kind).IsZero() {
			found.Doubt(CodeAbove, "fen", "该单位尚有保证金 %s 元未退还，请先核对能否按合同扣留",
				rules.Yuan(bond.Fen))
		}
	}
	return found
}

func (b *Book) describeWriteOff(w WriteOff) string {
	outcome := "予以核销"
	if !isBlank(w.Pursuer) {
		outcome = "转由" + w.Pursuer + "追偿"
	}
	return fmt.Sprintf("%s将未收回的%s %s 元%s：%s",
		w.Day.Long(), b.surplusName(), rules.Yuan(w.Fen), outcome, procedure.FullStop(w.Why))
}
