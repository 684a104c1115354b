package polls

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
)

// OnUncorrectedRoll is voting.OnShownRoll for a roll that has not been corrected since an objection to it was
// upheld. It is not met if there is no such objection.
const OnUncorrectedRoll procedure.Precondition = "uncorrected-roll"

// NeedsShownRoll reports whether a precondition is that of an answer which freezes the roll.
func NeedsShownRoll(on procedure.Precondition) bool {
	return on == voting.OnShownRoll || on == OnUncorrectedRoll
}
