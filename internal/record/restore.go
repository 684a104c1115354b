package record

import (
	"time"

	"gongzhi/internal/procedure"
)

// Restored is the type of the change that marks a restore in the feed. It belongs to no case.
const Restored procedure.EventType = "system.restored"

// Restore records that the database was restored from a backup. Positions in the event feed and counter values may
// have been given out after the backup was made, so a range of them is skipped.
type Restore struct {
	// Position is the restore's own in the feed, and KeptPosition the last one that the backup had. Those in
	// between are never used.
	Position, KeptPosition int64
	// KeptUntil is the case time of the last event kept, less a margin if the restore was detected; zero for none.
	KeptUntil time.Time
	// At is real time.
	At time.Time
	// Skipped is how many numbers each counter has skipped.
	Skipped int64
}
