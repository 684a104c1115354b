package record

import "gongzhi/calendar"

// Alteration is a way in which a case was changed after the fact (事后改动). Auditors list and count cases by it.
type Alteration string

// The alterations. One event may be several of them.
const (
	AlteredByCorrection Alteration = "corrected"      // a correction (更正) has taken effect
	AlteredByEarlierDay Alteration = "earlier_day"    // an answer names an earlier day (实际办理日期)
	AlteredDeadline     Alteration = "deadline_moved" // a deadline was moved or lifted after it had passed
	AlteredPayment      Alteration = "warned_payment" // the case has a WarnedPayment
	AlteredOwnDeadline  Alteration = "own_deadline"   // a person has given more time to his own task
	AlteredByBackfill   Alteration = "backfilled"     // a step was entered after its deadline, with a day within it
	AlteredIrregular    Alteration = "irregular"      // something that broke a rule was recorded as it happened
)

// Title returns the display name.
func (a Alteration) Title() string {
	return map[Alteration]string{
		AlteredByCorrection: "曾更正", AlteredByEarlierDay: "曾补填实际办理日期", AlteredDeadline: "超期后变更期限",
		AlteredPayment: "付款有疑点", AlteredOwnDeadline: "自行推迟期限", AlteredIrregular: "有不合规情形",
		AlteredByBackfill: "事后补录",
	}[a]
}

// ExportTitle returns the name in exported files. Programs read those, so they keep the released words.
func (a Alteration) ExportTitle() string {
	return map[Alteration]string{
		AlteredByCorrection: "有过更正", AlteredByEarlierDay: "补填过实际办理日期", AlteredDeadline: "超期以后改过期限",
		AlteredPayment: "付款有疑点", AlteredOwnDeadline: "自己推后过期限", AlteredIrregular: "有不合规情形",
		AlteredByBackfill: "事后补录",
	}[a]
}

// AlterationFilter selects the cases that were altered in one way within a period.
type AlterationFilter struct {
	How      Alteration    // empty: no filter
	From, To calendar.Date // inclusive; zero: no limit
}
