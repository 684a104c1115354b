package ops

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"time"

	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/slicex"
)

// reportLife is how long a report of a process counts, so that the troubles of a removed process end.
const reportLife = 5 * time.Minute

type troubleReport struct {
	At       time.Time `json:"at"`
	Troubles Troubles  `json:"troubles"`
}

// Troubles has a Chinese text for each problem that a server sees, by its cause.
type Troubles map[string]string

// Settings stores named values.
type Settings interface {
	Setting(ctx context.Context, name string) (value string, found bool, err error)
	ListSettings(ctx context.Context, prefix string) (map[string]string, error)
	SaveSetting(ctx context.Context, name, value string) error
}

// ReportedDetector finds the problems that only a server can see. The detectors run in a worker, so each server
// reports them in a setting of its own.
type ReportedDetector struct {
	Of       Kind // Storage or Component
	Settings Settings
	Engine   func() time.Time // real time
}

var reportedRemedies = map[Kind]string{
	Storage:   "通知运维人员处理",
	Component: "按所列原因处理；原因不明的，请运维人员执行 doctor 命令并查看日志",
}

// Kind returns d.Of.
func (d ReportedDetector) Kind() Kind { return d.Of }

func (d ReportedDetector) settingPrefix() string { return string(d.Of) + ".troubles." }

// Report replaces the troubles of one server. It writes nothing while that server stays without any.
func (d ReportedDetector) Report(ctx context.Context, server string, troubles Troubles) error {
	name := d.settingPrefix() + server
	if len(troubles) == 0 {
		last, _, err := d.Settings.Setting(ctx, name)
		if err != nil || last == "" {
			return err
		}
		return d.Settings.SaveSetting(ctx, name, "")
	}

	text, err := json.Marshal(troubleReport{At: d.Engine(), Troubles: troubles})
	if err != nil {
		return err
	}
	return d.Settings.SaveSetting(ctx, name, string(text))
}

// Detect returns a finding for each trouble that any server reports.
func (d ReportedDetector) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	troubles, err := d.read(ctx)
	if err != nil {
		return nil, err
	}
	return slicex.Map(sortedKeys(troubles), func(cause string) Finding {
		return Finding{
			Cause:       cause,
			Responsible: technicians,
			Sentence:    plainSentence(troubles[cause], wording.ToneRed),
			Facts:       map[string]string{FactRemedy: reportedRemedies[d.Of]},
		}
	}), nil
}

func (d ReportedDetector) read(ctx context.Context) (Troubles, error) {
	reports, err := d.Settings.ListSettings(ctx, d.settingPrefix())
	if err != nil {
		return nil, err
	}

	troubles := Troubles{}
	for _, name := range sortedKeys(reports) {
		if reports[name] == "" {
			continue
		}
		var report troubleReport
		if err := json.Unmarshal([]byte(reports[name]), &report); err != nil {
			return nil, fmt.Errorf("read the setting %s: %w", name, err)
		}
		if d.Engine().Sub(report.At).Abs() < reportLife {
			maps.Copy(troubles, report.Troubles)
		}
	}

	return troubles, nil
}
