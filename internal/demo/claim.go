package demo

import (
	"context"

	"gongzhi/procedure"
)

// Use is what a database with virtual time is for. The values are stored in the setting useSetting.
type Use string

const (
	// Fictional is the demonstration's own district, whose passwords are public.
	Fictional Use = "1"
	// Training is a district that an office sets up with its own staff.
	Training Use = "training"
)

const useSetting = "demo.begun"

// Claim gives an empty database a use, and returns the use that the database has: the first claim holds for good. It refuses a
// production database, which would get virtual time and accounts whose password everybody knows.
func Claim(ctx context.Context, s Seeder, use Use) (Use, error) {
	stored, claimed, err := s.Setting(ctx, useSetting)
	if err != nil || claimed {
		return Use(stored), err
	}
	have, err := s.Units(ctx)
	if err != nil {
		return "", err
	}
	if len(have) > 0 {
		return "", procedure.Errorf(procedure.Conflict, "demo.in_use", "这个数据目录已有正式数据，演示拒绝使用；请换一个目录")
	}
	return use, s.SaveSetting(ctx, useSetting, string(use))
}
