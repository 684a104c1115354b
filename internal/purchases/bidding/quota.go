package bidding

import (
	"time"

	"gongzhi/internal/procedure"
)

// Quotas of what suppliers store. Replaced and withdrawn offers count.
const (
	MaxOffers     = 20        // the most offers of one supplier in a round
	MaxOfferBytes = 100 << 20 // the total size of their files
	// Once a round has RoundOffers offers or RoundBytes of files, each supplier is limited to ReservedOffers. A full
	// round therefore shuts nobody out.
	RoundOffers    = 500
	RoundBytes     = 2 << 30
	ReservedOffers = 2

	// CaseLetters and ReservedLetters are the same for the letters about a purchase.
	CaseLetters     = 200
	ReservedLetters = 3
	MaxLetterBytes  = 40 << 20 // the size of all files that one supplier encloses with its letters about a purchase

	MaxMandates   = 5 // the most letters of authorisation of one supplier within MandatePeriod
	MandatePeriod = 30 * 24 * time.Hour
)

// Usage is what has been stored in a round, by one supplier and by all.
type Usage struct {
	Own, OwnBytes int64
	All, AllBytes int64
}

// Admit returns CodeQuota unless the supplier may store another offer that adds size bytes of files.
func (u Usage) Admit(size int64) error {
	const kept = "本次递交未被接收，此前已收到的文件仍然有效。"
	switch {
	case u.Own >= MaxOffers:
		return procedure.Errorf(procedure.Conflict, CodeQuota,
			"每家单位在同一次征集中最多递交 %d 次。%s如仍需修改，请在截止前以书面形式提交采购单位。", MaxOffers, kept)
	case u.OwnBytes+size > MaxOfferBytes:
		return procedure.Errorf(procedure.Conflict, CodeQuota,
			"每家单位在同一次征集中上传的文件累计不得超过 %d MB。%s请压缩文件；未改动的文件不重复计算。",
			MaxOfferBytes>>20, kept)
	case u.Own >= ReservedOffers && (u.All >= RoundOffers || u.AllBytes+size > RoundBytes):
		return procedure.Errorf(procedure.Conflict, CodeQuota,
			"本次征集的存储空间已满，每家单位仅可递交 %d 次。%s如仍需修改，请在截止前以书面形式提交采购单位。",
			ReservedOffers, kept)
	}
	return nil
}

// Mandates are the mandates of one supplier, oldest first.
type Mandates []Mandate

// Last returns the newest mandate, even if unreviewed or rejected, or the zero value.
func (all Mandates) Last() Mandate {
	if len(all) == 0 {
		return Mandate{}
	}
	return all[len(all)-1]
}

// Admit checks whether m may be uploaded, and reports whether its file differs from the last mandate's. It refuses
// the same file if that mandate was rejected, and a new file beyond the quota. Replacing a rejected mandate is
// exempt from the quota.
func (all Mandates) Admit(m Mandate) (differs bool, err error) {
	last := all.Last()
	same, rejected := last.ID != "" && last.SHA256 == m.SHA256, last.Trust() == Distrust
	switch {
	case same && rejected:
		return false, procedure.Errorf(procedure.Conflict, CodeMandate,
			"该文件与未通过核实的文件相同。请按告知的理由改正，或重新拍照后上传。")
	case same:
		return false, nil
	case !rejected && len(all) >= MaxMandates && m.At.Sub(all[len(all)-MaxMandates].At) < MandatePeriod:
		return false, procedure.Errorf(procedure.Conflict, CodeMandates,
			"30 天内最多上传 %d 份授权委托书。本次上传未被接收，上一份仍然有效，可以照常递交。", MaxMandates)
	}
	return true, nil
}
