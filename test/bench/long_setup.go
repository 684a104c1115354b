package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"

	enumspb "go.temporal.io/api/enums/v1"
	workflowpb "go.temporal.io/api/workflow/v1"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"
	sdklog "go.temporal.io/sdk/log"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

//go:embed long.yaml
var monthlyFile []byte

const monthlyKind procedure.Kind = "xw-monthly"

// monthlyStreet is the code of the street that reviews the reports.
const monthlyStreet = "50"

const longNamespace = "gongzhi"

// seedMonthly adds a street with its communities to the demo's district, and publishes the monthly report. It returns
// the codes of the communities, and the login of the person who answers for each unit.
func seedMonthly(
	ctx context.Context, s *stores.Store, communities, months int,
) (codes []string, logins map[string]string, _ error) {
	a := &area{code: demo.District, actors: map[procedure.Holder]procedure.Actor{}}
	logins = map[string]string{}
	paths := map[string]string{demo.District: "/YT/" + demo.District + "/"}
	var errs []error

	addUnit := func(code, name string, level procedure.Level, parent string, role procedure.Role) {
		paths[code] = paths[parent] + code + "/"
		errs = append(errs, s.SaveUnit(ctx, record.Unit{
			Code:     code,
			Name:     name,
			Level:    level,
			District: demo.District,
			Parent:   parent,
			Path:     paths[code],
		}))
		logins[code] = "monthly." + code
		a.put(seatOf(code, name, role), logins[code], "示例-"+name)
	}

	const street, streetName = monthlyStreet, "第五十街道"
	addUnit(street, streetName, procedure.Street, demo.District, procedure.StreetOffice)
	a.put(seatOf(street, streetName, procedure.StreetHead), "monthly.head", "示例-街道主任")

	for i := range communities {
		code := fmt.Sprintf("%s%03d", street, i+1)
		addUnit(code, "第"+code+"社区", procedure.Community, street, procedure.CommunityDirector)
		codes = append(codes, code)
	}

	errs = append(errs, a.man(ctx, s, func(procedure.Holder) bool { return true }))
	return codes, logins, errors.Join(append(errs, publishMonthly(ctx, s, months))...)
}

func publishMonthly(ctx context.Context, s *stores.Store, months int) error {
	d, err := yamlfile.Read(monthlyFile)
	if err != nil {
		return err
	}
	if flaws := checker.Check(d).Flaws; len(flaws) > 0 { // with all its periods
		return fmt.Errorf("the monthly report has flaws: %v", flaws)
	}
	d.Line("each_month").Every.Times = months
	version := &record.DefinitionVersion{By: "示例-水管", Confirmed: "示例-白运", At: longStart, Text: d.Text()}
	return s.SaveDefinition(ctx, record.Definition{
		Kind:     monthlyKind,
		District: demo.District,
		Version:  1,
	}, version, record.AuditEntry{})
}

// devServer is Temporal's own server, as its command line runs it.
type devServer struct {
	client.Client
	address string
	cmd     *exec.Cmd
}

// startDevServer changes one setting, so that the server does not report to its maker, and no limit.
func (b *bench) startDevServer(ctx context.Context, binary, dir string) (*devServer, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}

	d := &devServer{address: l.Addr().String()}
	port := strconv.Itoa(l.Addr().(*net.TCPAddr).Port)
	if err := l.Close(); err != nil {
		return nil, err
	}

	d.cmd = exec.CommandContext(ctx,
		binary,
		"server",
		"start-dev",
		"--headless",
		"--ip=127.0.0.1",
		"--port="+port,
		"--db-filename="+filepath.Join(dir, "temporal.db"),
		"--namespace="+longNamespace,
		"--namespace="+config.SweepsNamespace(longNamespace),
		"--dynamic-config-value=frontend.enableServerVersionCheck=false",
	)

	d.cmd.Env = append(d.cmd.Environ(), "TEMPORAL_VERSION_CHECK_DISABLED=1")
	said := &tail{}
	d.cmd.Stderr = said
	if err := d.cmd.Start(); err != nil {
		return nil, err
	}

	options := client.Options{
		HostPort:  d.address,
		Namespace: longNamespace,
		Logger:    sdklog.NewStructuredLogger(slog.New(b.log)),
	}

	err = apiclient.WaitUntil(ctx, "Temporal's server", func() (bool, error) {
		c, err := client.DialContext(ctx, options)
		d.Client = c
		return err == nil, nil
	})
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%w\n%s", err, said), d.stop())
	}

	return d, nil
}

func (d *devServer) stop() error {
	if d.Client != nil {
		d.Close()
	}
	if err := d.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	return d.cmd.Wait()
}

// runSize is what Temporal limits in one run of a workflow.
type runSize struct{ updates, events, bytes int64 }

// largestRun returns how many runs a closed workflow has had, and the maximum of each measure among them.
func (d *devServer) largestRun(ctx context.Context, id string) (runs int, largest runSize, _ error) {
	var listed []*workflowpb.WorkflowExecutionInfo
	err := apiclient.WaitUntil(ctx, "the end of "+id, func() (bool, error) {
		r, err := d.ListWorkflow(ctx, &workflowservice.ListWorkflowExecutionsRequest{
			Query:    "WorkflowId = '" + id + "'",
			PageSize: 1000,
		})
		listed = r.GetExecutions()
		completed := func(w *workflowpb.WorkflowExecutionInfo) bool {
			return w.GetStatus() == enumspb.WORKFLOW_EXECUTION_STATUS_COMPLETED
		}
		return slices.ContainsFunc(listed, completed), err
	})
	if err != nil {
		return 0, largest, err
	}

	for _, w := range listed {
		size, err := d.measureRun(ctx, id, w.GetExecution().GetRunId())
		if err != nil {
			return 0, largest, err
		}
		largest = runSize{
			max(largest.updates, size.updates),
			max(largest.events, size.events),
			max(largest.bytes, size.bytes),
		}
	}

	return len(listed), largest, nil
}

func (d *devServer) measureRun(ctx context.Context, id, run string) (runSize, error) {
	described, err := d.DescribeWorkflowExecution(ctx, id, run)
	if err != nil {
		return runSize{}, err
	}

	info := described.GetWorkflowExecutionInfo()
	size := runSize{events: info.GetHistoryLength(), bytes: info.GetHistorySizeBytes()}
	history := d.GetWorkflowHistory(ctx, id, run, false, enumspb.HISTORY_EVENT_FILTER_TYPE_ALL_EVENT)
	for history.HasNext() {
		e, err := history.Next()
		if err != nil {
			return size, err
		}
		if e.GetEventType() == enumspb.EVENT_TYPE_WORKFLOW_EXECUTION_UPDATE_ACCEPTED {
			size.updates++
		}
	}

	return size, nil
}
