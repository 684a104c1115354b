package ops

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// An alert and the page 系统健康 say the same of one number.
func TestLimits_Alerts(t *testing.T) {
	t.Parallel()
	rules, err := os.ReadFile("../../deploy/prometheus/alerts.yml")
	require.NoError(t, err)

	for measure, limit := range map[string]time.Duration{
		"gongzhi_queue_polled_age_seconds": AskedWithin,
		"gongzhi_queue_oldest_seconds":     TakenWithin,
		"gongzhi_outbox_age_seconds":       LateAfter,
		"gongzhi_commands_oldest_seconds":  LostAfter,
		"gongzhi_detector_age_seconds":     LostAfter,
	} {
		found := regexp.MustCompile(measure+`\) > (\d+)`).FindAllSubmatch(rules, -1)
		require.Len(t, found, 1, measure)
		seconds, err := strconv.Atoi(string(found[0][1]))
		require.NoError(t, err)
		require.Equal(t, limit, time.Duration(seconds)*time.Second, measure)
	}

	require.Contains(t,
		string(rules),
		fmt.Sprintf("gongzhi_disk_free_bytes < %d and gongzhi_disk_free_bytes * 100 < gongzhi_disk_size_bytes * %d\n",
			lowDiskBytes, lowDiskPercent),
	)
}

func TestSpan(t *testing.T) {
	t.Parallel()
	for d, want := range map[time.Duration]string{
		-5 * time.Second:           "0 秒",
		59900 * time.Millisecond:   "59 秒",
		time.Minute:                "1 分钟",
		time.Hour - time.Second:    "59 分钟",
		time.Hour:                  "1 小时",
		48*time.Hour - time.Second: "47 小时",
		48 * time.Hour:             "2 天",
	} {
		require.Equal(t, want, FormatDuration(d), "%s", d)
	}
}

func TestRemedies(t *testing.T) {
	t.Parallel()
	require.Len(t, Remedies(), len(repairSpecs), "every remedy is in the list")
	for _, c := range Remedies() {
		require.NotEmpty(t, c.Label(), "%s", c)
	}
}
