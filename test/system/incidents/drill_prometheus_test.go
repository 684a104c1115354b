//go:build drill

package incidents

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// TestDrillPrometheus lets the real Prometheus watch a cluster with the files of deploy. It evaluates every rule and
// every query of the dashboard, and sees three alerts fire and clear.
func TestDrillPrometheus(t *testing.T) {
	t.Parallel()
	c := systemtest.NewCluster(t, systemtest.SweepsNamespace())
	serverMetrics := systemtest.FreeAddress(t)
	workerMetrics := systemtest.FreeAddress(t)
	workers := c.Changed("GONGZHI_METRICS_LISTEN=" + workerMetrics)
	worker := workers.Worker(t)
	server := c.Changed("GONGZHI_METRICS_LISTEN=" + serverMetrics).Server(t)
	town := systemtest.NewTown(server.URL, c.Password)

	// A rate needs work both before the first scrape and after it.
	work := func(title string) {
		number := town.File(t, "tjj.sun", admission.Kind, systemtest.Soon(title))
		town.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	}
	work("采集以前的")
	p := startPrometheus(t, serverMetrics, workerMetrics)
	systemtest.Eventually(t, "both programs are scraped", systemtest.SettleLimit, func() bool {
		return len(p.query(t, "up == 1")) == 2
	})
	work("采集以后的")

	p.requireDashboard(t)
	p.requireRulesEvaluated(t)
	require.Empty(t, p.query(t, `count_over_time(ALERTS{alertname!~"`+alertsOfTheMachine+`"}[1h])`),
		"no alert of a healthy cluster has fired or begun to wait")
	awaitStatus(t, server, "ok")

	files, err := url.Parse(c.Setting("GONGZHI_BLOB_URL"))
	require.NoError(t, err)
	require.NoError(t, os.Rename(files.Path, files.Path+".away"))
	worker.Kill()
	began := time.Now()

	alerts := []string{"程序不在", "附件存储不通", "没有办理程序"}
	for _, name := range alerts {
		systemtest.Eventually(t, name+" fires", alarmLimit, func() bool {
			return len(p.query(t, `ALERTS{alertstate="firing",alertname="`+name+`"}`)) > 0
		})
		t.Logf("%s fires after %s", name, time.Since(began).Round(time.Second))
	}
	awaitStatus(t, server, "no_worker")
	p.requireRulesEvaluated(t)

	require.NoError(t, os.Rename(files.Path+".away", files.Path))
	workers.Worker(t)
	systemtest.Eventually(t, "the alerts clear", systemtest.SweepLimit, func() bool {
		return len(p.query(t, `ALERTS{alertname=~"`+strings.Join(alerts, "|")+`"}`)) == 0
	})
	awaitStatus(t, server, "ok")
}

// alertsOfTheMachine may be true of a busy or full machine that runs the drill.
const alertsOfTheMachine = "页面慢|磁盘快满了"

// prometheus is a running Prometheus.
type prometheus struct{ url string }

func deployed(file string) string { return filepath.Join(systemtest.Checkout, "deploy", file) }

// startPrometheus starts Prometheus with the shipped files. It replaces only the path of the rules and the addresses of
// the programs, and shortens no interval.
func startPrometheus(t *testing.T, server, worker string) prometheus {
	t.Helper()
	rules, err := filepath.Abs(deployed("prometheus/alerts.yml"))
	require.NoError(t, err)
	config := string(filetest.Read(t, deployed("prometheus/prometheus.yml")))
	for shipped, here := range map[string]string{
		"/etc/prometheus/alerts.yml": rules,
		"server:9464":                server,
		"worker:9464":                worker,
	} {
		require.Contains(t, config, shipped)
		config = strings.ReplaceAll(config, shipped, here)
	}
	dir := t.TempDir()
	file := filepath.Join(dir, "prometheus.yml")
	require.NoError(t, os.WriteFile(file, []byte(config), 0o600))

	address := systemtest.FreeAddress(t)
	program := systemtest.Launch(t, nil, systemtest.Installed(t, "prometheus", "need-prometheus"),
		"--config.file="+file, "--storage.tsdb.path="+filepath.Join(dir, "data"), "--web.listen-address="+address)
	systemtest.Eventually(t, "Prometheus has loaded the files", systemtest.SettleLimit, func() bool {
		return strings.Contains(program.Out.String(), "Server is ready")
	})
	return prometheus{url: "http://" + address}
}

// get reads the data of an answer of Prometheus' API. An expression with an error fails the test.
func (p prometheus) get(t *testing.T, path string, into any) {
	t.Helper()
	answer := struct{ Data any }{into}
	require.NoError(t, json.Unmarshal([]byte(systemtest.Fetch(t, p.url+"/api/v1"+path, http.StatusOK)), &answer))
}

// series is one result of a query.
type series struct {
	Metric map[string]string
	Value  [2]any // the time, and the number as text
}

// query returns the results of an expression, without those that are not a number.
func (p prometheus) query(t *testing.T, expression string) []series {
	t.Helper()
	var data struct{ Result []series }
	p.get(t, "/query?query="+url.QueryEscape(expression), &data)
	return slices.DeleteFunc(data.Result, func(s series) bool { return s.Value[1] == "NaN" })
}

// requireDashboard waits until each query of the dashboard returns data. The dashboard's only variable is its data
// source, which no query contains.
func (p prometheus) requireDashboard(t *testing.T) {
	t.Helper()
	panels := boardPanels(t, filetest.Read(t, deployed("grafana/gongzhi.json")))
	require.NotEmpty(t, panels)
	for title, expression := range panels {
		systemtest.Eventually(t, "the panel "+title+" has data", systemtest.SweepLimit, func() bool {
			return len(p.query(t, expression)) > 0
		})
	}
	t.Logf("%d queries of the dashboard return data", len(panels))
}

// requireRulesEvaluated waits until Prometheus has evaluated each shipped rule anew, and requires that neither an
// expression nor the text of an alert has failed.
func (p prometheus) requireRulesEvaluated(t *testing.T) {
	t.Helper()
	shipped := alertRules(t, filetest.Read(t, deployed("prometheus/alerts.yml")))
	began := time.Now()
	var evaluated []string
	systemtest.Eventually(t, "every rule is evaluated", systemtest.SettleLimit, func() bool {
		var data struct{ Groups []struct{ Rules []rule } }
		p.get(t, "/rules", &data)

		evaluated = nil
		for _, group := range data.Groups {
			for _, r := range group.Rules {
				r.requireNoError(t)
				if r.LastEvaluation.After(began) {
					evaluated = append(evaluated, r.Name)
				}
			}
		}
		return len(evaluated) == len(shipped)
	})
	require.ElementsMatch(t, slices.Collect(maps.Keys(shipped)), evaluated)
}

// rule is the state of an alerting rule in Prometheus.
type rule struct {
	Name, LastError string
	LastEvaluation  time.Time
	Alerts          []struct{ Annotations struct{ Summary string } }
}

func (r rule) requireNoError(t *testing.T) {
	t.Helper()
	require.Empty(t, r.LastError, r.Name)
	for _, alert := range r.Alerts {
		require.NotContains(t, alert.Annotations.Summary, "error expanding template", r.Name)
	}
}
