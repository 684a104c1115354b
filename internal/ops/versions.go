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
		"任务仅分配给%s的办理程序，正在运行的%s程序无法领取。请启动前者；如需改用后者，请使用后者执行 gongzhi-worker take-over。",
		quoteVersion(v.Current), strings.Join(idle, "、"),
	)
}

func quoteVersion(version string) string { return "「" + cmp.Or(version, "无版本号") + "」" }
