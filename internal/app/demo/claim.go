package demo

import (
	"context"

	"gongzhi/internal/procedure"
)

// Use is the purpose of a database with virtual time. Its value names the setting that marks such a database.
type Use string

const (
	// Fictional is the demonstration's own district, whose passwords are public.
	Fictional Use = "demo.begun"
	// Training is a district that an office sets up with its own staff.
	Training Use = "demo.training"
)

// Claim marks an empty database for the given use, and returns that use. If the database is already marked, it returns
// the earlier use. It refuses an unmarked database that has units: that is a production one, and would get virtual time
// and public passwords.
func Claim(ctx context.Context, s Seeder, use Use) (Use, error) {
	for _, earlier := range []Use{Fictional, Training} {
		if _, claimed, err := s.Setting(ctx, string(earlier)); err != nil || claimed {
			return earlier, err
		}
	}
	have, err := s.Units(ctx)
	if err != nil {
		return "", err
	}
	if len(have) > 0 {
		return "", procedure.Errorf(procedure.Conflict, "demo.in_use",
			"这个数据目录已有正式数据，演示拒绝使用；请换一个目录")
	}
	return use, s.SaveSetting(ctx, string(use), "1")
}
