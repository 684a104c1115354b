package bidding

import (
	"time"

	"gongzhi/procedure"
)

// Quotas of what suppliers store. Replaced and withdrawn offers count.
const (
	MaxOffers     = 20        // of one supplier in a round
	MaxOfferBytes = 100 << 20 // of their files
	// Once a round has RoundOffers offers or RoundBytes of files, each supplier is limited to ReservedOffers. A full
	// round therefore shuts nobody out.
	RoundOffers    = 500
	RoundBytes     = 2 << 30
	ReservedOffers = 2

	// CaseLetters and ReservedLetters are the same for the letters about a purchase.
	CaseLetters     = 200
	ReservedLetters = 3
	MaxLetterBytes  = 40 << 20 // of the files that one supplier encloses with its letters about a purchase

	MaxMandates   = 5 // of one supplier within MandatePeriod
	MandatePeriod = 30 * 24 * time.Hour
)

// Usage is what has been stored in a round, by one supplier and by all.
type Usage struct {
	Own, OwnBytes int64
	All, AllBytes int64
}

// Admit returns CodeQuota unless the supplier may store another offer that adds size bytes of files.
func (u Usage) Admit(size int64) error {
	const kept = "这一份没有收下，已经收到的仍然有效。"
	switch {
	case u.Own >= MaxOffers:
		return procedure.Errorf(procedure.Conflict, CodeQuota,
			"每家单位在一次征集里最多递交 %d 次。%s还要修改的，请在截止以前书面交给采购单位。", MaxOffers, kept)
	case u.OwnBytes+size > MaxOfferBytes:
		return procedure.Errorf(procedure.Conflict, CodeQuota,
			"每家单位在一次征集里上传的文件累计不超过 %d MB。%s请压缩文件；没有改动的文件不重复计算。",
			MaxOfferBytes>>20, kept)
	case u.Own >= ReservedOffers && (u.All >= RoundOffers || u.AllBytes+size > RoundBytes):
		return procedure.Errorf(procedure.Conflict, CodeQuota,
			"这次征集的存储空间已满，每家单位只能递交 %d 次。%s还要修改的，请在截止以前书面交给采购单位。",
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
			"这就是没有通过核实的那一份。请按写明的理由改正，或者重新拍照以后上传。")
	case same:
		return false, nil
	case !rejected && len(all) >= MaxMandates && m.At.Sub(all[len(all)-MaxMandates].At) < MandatePeriod:
		return false, procedure.Errorf(procedure.Conflict, CodeMandates,
			"30 天内最多上传 %d 份授权委托书。这一份没有收下，上一份仍然有效，可以照常递交。", MaxMandates)
	}
	return true, nil
}
