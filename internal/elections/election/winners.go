package election

import (
	"context"
	"strings"

	"gongzhi/internal/slicex"
)

// Winners lists the winners of an election with their offices: 甲（主任）、乙（委员）.
func (i intake) Winners(ctx context.Context, number string) (string, error) {
	held, err := FindHeld(ctx, i, number)
	return held.nameWinners(), err
}

func (h Held) nameWinners() string {
	names := slicex.Map(h.Winners, func(m Member) string { return m.Name + "（" + m.Office.Label() + "）" })
	return strings.Join(names, "、")
}
