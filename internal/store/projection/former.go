package projection

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// legacyOutsideParties are the parties that early releases named in waits that are nobody's delay.
var legacyOutsideParties = []string{procedure.Time, "业主、居民"}

// CompleteLegacyWait returns w, with Outside set (it is nobody's delay) if an early release recorded it as a wait for
// time or residents.
func CompleteLegacyWait(w record.Wait) record.Wait {
	w.Outside = w.Outside || (w.What == "" && slices.Contains(legacyOutsideParties, w.AwaitedParty))
	return w
}
