package released

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// metricsFile lies in the folder of a release, and has what measures returned for it. An operator's alerts name these.
const metricsFile = "metrics.txt"

// requireMetrics waits until a program shows every metric and label that a release has shown.
func requireMetrics(t *testing.T, p *systemtest.Program, release string) {
	t.Helper()
	text := strings.TrimSpace(string(filetest.Read(t, filepath.Join(release, metricsFile))))

	systemtest.Eventually(t, "every metric of the release is shown", systemtest.SettleLimit, func() bool {
		shown := measures(t, p)
		gone := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool {
			return slices.Contains(shown, line)
		})
		t.Log("missing:", gone)
		return len(gone) == 0
	})
}

// measures lists our own metrics of a running program with their labels.
func measures(t *testing.T, p *systemtest.Program) (all []string) {
	t.Helper()
	systemtest.Eventually(t, "it says where its metrics are", systemtest.StartLimit, func() bool {
		return systemtest.MeasuresAt.MatchString(p.Out.String())
	})

	address := systemtest.MeasuresAt.FindStringSubmatch(p.Out.String())[1]
	for name, labels := range systemtest.Scrape(t, address+"/metrics") {
		if !strings.HasPrefix(name, "gongzhi_") {
			continue
		}
		all = append(all, name)
		for label := range labels {
			all = append(all, name+" "+label)
		}
	}

	slices.Sort(all)
	return all
}
