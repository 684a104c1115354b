package rest

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
)

// Revised is part of the views and inputs of settings that a route replaces: see Route.Replacing. Their revision is a
// digest of their values, so it also shows a change that came by another way, such as an import.
type Revised struct {
	Revision int64 `json:"revision,omitempty" doc:"the revision that was read. A save that sends it is refused with 409 settings.stale if the settings have changed since; a save without it replaces whatever is stored"`
}

var errStale = procedure.Conflictf("settings.stale",
	"您打开页面后，该设置已被修改，本次未保存。请刷新页面，核对最新内容后重新修改。")

// RevisionOf returns the revision of settings, which must be encodable as JSON. It is never 0, and JavaScript holds it
// exactly.
func RevisionOf(settings ...any) Revised {
	text, err := json.Marshal(settings)
	if err != nil {
		panic(err) // a fault of the caller's type
	}
	sum := sha256.Sum256(text)
	return Revised{int64(binary.BigEndian.Uint64(sum[:])>>16) + 1}
}

// RevisionOfSet is RevisionOf for a list in which order and repetitions do not matter.
func RevisionOfSet[T ~string](items []T) Revised {
	return RevisionOf(slices.Compact(slices.Sorted(slices.Values(items))))
}

// Check refuses a save that is based on another revision than the stored one. It lets a save pass whose result, saved,
// is what is stored, so that a retry succeeds.
func (r Revised) Check(stored, saved Revised) error {
	if r.Revision == 0 || r == stored || saved == stored {
		return nil
	}
	return errStale
}
