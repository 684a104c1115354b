package ops

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/record"
)

// DescribeIdleVersions returns a Chinese warning, with the remedy, about worker versions that run but get no
// work; "" if none do.
func DescribeIdleVersions(v record.Versions, now time.Time) string {
	var idle []string
	for version, seen := range v.Idle {
		if PolledRecently(&seen, now) {
			idle = append(idle, quoteVersion(version))
		}
	}
	if idle == nil {
		return ""
	}
	slices.Sort(idle)
	return fmt.Sprintf(
		"工作只交给%s的办理程序，正在运行的%s的领不到。请启动前者；要改用后者，用它执行 gongzhi-worker take-over。",
		quoteVersion(v.Current), strings.Join(idle, "、"),
	)
}

func quoteVersion(version string) string { return "「" + cmp.Or(version, "不带版本") + "」" }
