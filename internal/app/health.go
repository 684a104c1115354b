package app

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/jobs"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/server/module"
)

// This file has the jobs with which a process stores the troubles that only it can see. The sweep, which may run in
// another process, turns them into incidents.

// processName tells the processes of a cluster apart, and stays the same after a restart.
func processName(cfg config.Config, parts Parts) string {
	if parts.Server {
		return serverName(cfg)
	}
	return fmt.Sprintf("%s/worker/%s", hostName(), cfg.MetricsListen)
}

// jobReporter stores a fault for each job of its process that is stalled or keeps failing.
type jobReporter struct {
	runner  *jobs.Runner
	faults  ops.BackgroundFaults
	process string

	reported map[string]record.Fault // by the job's name; nil until those from before the start are read
}

const reportJobsEvery = 10 * time.Second

func (r *jobReporter) job() jobs.Job {
	return jobs.Job{
		Name:    "job-faults",
		Title:   "报告后台任务状态",
		Every:   reportJobsEvery,
		AtStart: true,
		Run:     r.report,
	}
}

func (r *jobReporter) report(ctx context.Context) (err error) {
	if r.reported == nil {
		if r.reported, err = r.readFormerFaults(ctx); err != nil {
			return err
		}
	}

	for _, status := range r.runner.Statuses() {
		err = errors.Join(err, r.reportJob(ctx, status))
	}
	return err
}

// readFormerFaults returns the faults that the process reported before its restart.
func (r *jobReporter) readFormerFaults(ctx context.Context) (map[string]record.Fault, error) {
	all, err := r.faults.BackgroundFaults(ctx)
	if err != nil {
		return nil, err
	}

	own := map[string]record.Fault{}
	for _, fault := range all {
		if fault.Run == r.process {
			own[fault.Activity] = fault
		}
	}
	return own, nil
}

// reportJob stores, renews or clears the fault of one job. Only a success clears it, and a restart does not.
func (r *jobReporter) reportJob(ctx context.Context, status jobs.Status) error {
	fault, isReported := r.reported[status.Name]
	switch {
	case status.Stalled || status.Failing:
		fault = record.Fault{
			Run:      r.process,
			Activity: status.Name,
			Type:     status.Title,
			Error:    status.Error,
			First:    status.Since,
		}
	case !isReported:
		return nil
	case status.HasSucceeded:
		if err := r.faults.ClearFault(ctx, "", r.process, status.Name); err != nil {
			return err
		}
		delete(r.reported, status.Name)
		return nil
	}

	fault.Last = r.runner.Now()
	r.reported[status.Name] = fault
	return r.faults.NoteFault(ctx, fault)
}

const checkComponentsEvery = time.Minute

// checksBeforeReport is in how many checks in a row a component must be troubled before it is reported. A slow answer
// or a short backlog needs no operator.
var checksBeforeReport = map[module.Level]int{module.LevelDown: 2, module.LevelDegraded: 6}

// componentsJob returns the job with which a server reports the lasting troubles that check finds.
func componentsJob(
	check func(context.Context) map[string]module.Condition, settings ops.Settings, server string,
) jobs.Job {
	detector := ops.ReportedDetector{Of: ops.Component, Settings: settings, Engine: time.Now}
	var inARow map[string]int
	run := func(ctx context.Context) error {
		before := inARow
		inARow = map[string]int{}
		lasting := ops.Troubles{}
		for cause, condition := range check(ctx) {
			inARow[cause] = before[cause] + 1
			if inARow[cause] >= checksBeforeReport[condition.Level] {
				lasting[cause] = condition.Text
			}
		}
		return detector.Report(ctx, server, lasting)
	}

	return jobs.Job{Name: "components", Title: "检查系统健康", Every: checkComponentsEvery, Run: run}
}
