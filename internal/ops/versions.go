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
		"任务仅分配给%s版本的流程处理服务，当前运行的%s版本无法接收任务。请启动指定版本；如需改用当前版本，请使用当前版本执行 gongzhi-worker take-over。",
		quoteVersion(v.Current), strings.Join(idle, "、"),
	)
}

func quoteVersion(version string) string { return "「" + cmp.Or(version, "无版本号") + "」" }
