package opsapi

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Vitals queries the health of the system's components. Each query is separate and may fail alone.
type Vitals interface {
	// Queues returns the product's task queues.
	Queues() []Queue
	// QueueStats returns the statistics of a queue by task type: workflow and activity.
	QueueStats(ctx context.Context, queue string) ([]Lane, error)
	Database(ctx context.Context) (DatabaseFigures, error)
	Engine(ctx context.Context) (EngineFigures, error)
}

// Queue describes a task queue: what it carries, and what stops while no worker polls it.
type Queue struct {
	Name, Title, Stops string
	HasDetector        bool // a detector opens an incident when nobody takes its work
}

// Lane holds the statistics of one task type of a queue. It is unrelated to the lanes of a workflow.
type Lane struct {
	Kind     string   // workflow, activity
	Pollers  []Poller // the last one first
	Backlog  int64
	Oldest   time.Duration // how long the oldest task has waited
	Added    float64       // tasks per second
	Taken    float64       // tasks per second
	Versions record.Versions
}

// Poller is a worker that polled a queue. Identity has the form process@host@.
type Poller struct {
	Identity string
	Seen     time.Time
	Build    string
}

// HealthView is the health page. Durations are in seconds of real time, not of the demo's faster case time.
type HealthView struct {
	Now      time.Time    `json:"now" doc:"the machine time of the request"`
	Version  string       `json:"version,omitempty" doc:"the version of the server that answers"`
	Proxy    string       `json:"proxy,omitempty" doc:"a proxy on the same machine that forwards requests and is not named in the settings"`
	Queues   []QueueView  `json:"queues"`
	Database DatabaseView `json:"database"`
	Engine   EngineView   `json:"engine"`
	Storage  *StorageView `json:"storage,omitempty"`
	// Troubles are the problems of these components. Verdict also includes the detectors' findings.
	Troubles []Trouble     `json:"troubles"`
	Verdict  HealthVerdict `json:"verdict"`
}

// QueueView is the health of a task queue. If Error is set, it has no statistics.
type QueueView struct {
	Name  string     `json:"name"`
	Title string     `json:"title" doc:"the Chinese name of the queue, such as 办件"`
	Stops string     `json:"stops" doc:"the work that stops while no worker serves the queue"`
	Lanes []LaneView `json:"lanes"`
	Error string     `json:"error,omitempty"`

	hasDetector bool
}

// LaneView is the health of one task type of a queue. The detector of unpolled queues uses the same thresholds.
type LaneView struct {
	Kind    string       `json:"kind" enum:"workflow,activity"`
	Title   string       `json:"title" doc:"the Chinese name of the task type: 流程 or 动作"`
	State   string       `json:"state" enum:"taken,slow,deserted" doc:"the state of the task type. slow: tasks wait although workers poll; deserted: no worker polls"`
	Workers []WorkerView `json:"workers" doc:"the workers that polled lately, the last one first"`
	Asked   *int64       `json:"asked,omitempty" doc:"the seconds since a worker last asked, for as long as the engine remembers"`
	Backlog int64        `json:"backlog" doc:"the approximate number of waiting tasks"`
	Oldest  int64        `json:"oldest" doc:"the seconds for which the oldest task has waited"`
	Added   float64      `json:"added" doc:"the tasks added each second, over the last half minute"`
	Taken   float64      `json:"taken" doc:"the tasks taken each second, over the last half minute"`

	handover string // the advice of ops.DescribeIdleVersions, or ""
}

// WorkerView is a worker process that polls a queue.
type WorkerView struct {
	Process string `json:"process" doc:"the number of the process; empty: the worker names itself otherwise"`
	Host    string `json:"host"`
	Asked   int64  `json:"asked" doc:"the seconds since the worker last polled"`
	Build   string `json:"build,omitempty"`
}

// DatabaseView is the health of the database. If Error is set, Figures is nil.
type DatabaseView struct {
	Figures *DatabaseFigures `json:"figures,omitempty"`
	Error   string           `json:"error,omitempty"`
}

// DatabaseFigures are the database's statistics, with the lag of pending commands and of the outbox.
type DatabaseFigures struct {
	Kind       string `json:"kind" enum:"sqlite,postgres"`
	Version    string `json:"version"`
	TookMS     int64  `json:"took_ms" doc:"the milliseconds that the simplest request took"`
	Size       int64  `json:"size" doc:"the size in bytes"`
	InUse      int    `json:"in_use" doc:"the number of connections of this program"`
	Limit      int    `json:"limit"`
	Clients    int    `json:"clients" doc:"the number of connections of everybody to the database server; 0: there is no server"`
	MaxClients int    `json:"max_clients"`
	Pending    int64  `json:"pending" doc:"the number of commands that are stored and not settled"`
	Lag        int64  `json:"lag" doc:"the seconds for which the oldest pending command has waited"`
	Outbox     int    `json:"outbox" doc:"the number of messages that are not handed out yet"`
	OutboxLag  int64  `json:"outbox_lag" doc:"the seconds for which the oldest message in the outbox has waited"`
	OpenCases  int64  `json:"open_cases"`
	Unwritable string `json:"unwritable,omitempty" doc:"the reason why the database cannot be written; absent if it can"`
}

// EngineView is the health of the workflow engine. If Error is set, Figures is nil.
type EngineView struct {
	Figures *EngineFigures `json:"figures,omitempty"`
	Error   string         `json:"error,omitempty"`
}

// EngineFigures are the workflow engine's version, latency and settings.
type EngineFigures struct {
	Version   string `json:"version"`
	TookMS    int64  `json:"took_ms" doc:"the milliseconds that the simplest request took"`
	Namespace string `json:"namespace"`
	Retention int64  `json:"retention" doc:"the seconds for which the engine keeps what has ended"`
}

const (
	// componentTimeout limits the health query of one component.
	componentTimeout = 2 * time.Second
	// healthCacheAge is how long a health result is cached, so that several viewers cause one query of the engine.
	healthCacheAge = 3 * time.Second
)

// healthCache holds the last result. Callers wait while it is being refreshed.
type healthCache struct {
	mu   sync.Mutex
	last HealthView
}

func (s *Service) getHealth(ctx context.Context, _ *rest.None) (*rest.Reply[HealthView], error) {
	v := s.cachedHealth(ctx)
	v.Verdict, v.Version = s.overallHealth(ctx, v), s.Version
	v.Proxy = s.UnnamedProxy.Address()
	return rest.Answer(v), nil
}

// cachedHealth returns the health of the components, cached for healthCacheAge.
func (s *Service) cachedHealth(ctx context.Context) HealthView {
	s.healthCache.mu.Lock()
	defer s.healthCache.mu.Unlock()
	now := s.Clock.Engine()
	if age := now.Sub(s.healthCache.last.Now); age < 0 || age >= healthCacheAge {
		s.healthCache.last = s.queryHealth(context.WithoutCancel(ctx), now) // others wait for it too
	}
	return s.healthCache.last
}

// queryHealth queries all components concurrently.
func (s *Service) queryHealth(ctx context.Context, now time.Time) HealthView {
	vitals := s.Vitals
	queues := vitals.Queues()
	v := HealthView{Now: now, Queues: make([]QueueView, len(queues))}
	var parts sync.WaitGroup
	for i, q := range queues {
		parts.Go(func() {
			v.Queues[i] = QueueView{Name: q.Name, Title: q.Title, Stops: q.Stops, Lanes: []LaneView{}}
			v.Queues[i].hasDetector = q.HasDetector
			ask := func(ctx context.Context) ([]Lane, error) { return vitals.QueueStats(ctx, q.Name) }
			lanes, failure := queryComponent(ctx, s, "「"+q.Title+"」队列", ask)
			if lanes == nil {
				v.Queues[i].Error = failure
				return
			}
			for _, l := range *lanes {
				v.Queues[i].Lanes = append(v.Queues[i].Lanes, l.view(now))
			}
		})
	}

	parts.Go(func() { v.Database.Figures, v.Database.Error = queryComponent(ctx, s, "数据库", vitals.Database) })
	parts.Go(func() { v.Engine.Figures, v.Engine.Error = queryComponent(ctx, s, "流程引擎", vitals.Engine) })
	parts.Go(func() { v.Storage = s.queryStorage(ctx) })
	parts.Wait()
	v.Troubles = v.troubles()
	return v
}

// queryComponent returns ask's result, within a timeout. On failure it logs and returns nil and an error text; what
// names the component.
func queryComponent[T any](
	ctx context.Context, s *Service, what string, ask func(context.Context) (T, error),
) (*T, string) {
	bounded, cancel := context.WithTimeout(ctx, s.componentTimeout)
	defer cancel()
	v, err := ask(bounded)
	if err == nil {
		return &v, ""
	}
	s.Logger.WarnContext(ctx, "a part of the machine has no answer", "part", what, "error", err)
	switch refusal, refused := errors.AsType[*procedure.Error](err); {
	case refused:
		return nil, procedure.FullStop(refusal.Message)
	case bounded.Err() != nil:
		return nil, fmt.Sprintf("%s在 %g 秒内未响应。", what, s.componentTimeout.Seconds())
	}
	return nil, what + "响应异常，原因已写入日志。"
}

var laneTitles = map[string]string{"workflow": "流程", "activity": "动作"}

// view returns l for display, with its recent workers and a state: "taken" (healthy), "slow" (old backlog) or
// "deserted" (no worker polls).
func (l Lane) view(now time.Time) LaneView {
	v := LaneView{
		Kind:    l.Kind,
		Title:   laneTitles[l.Kind],
		State:   "taken",
		Workers: []WorkerView{},
		Backlog: l.Backlog,
		Oldest:  seconds(l.Oldest),
		Added:   l.Added,
		Taken:   l.Taken,
	}

	v.handover = ops.DescribeIdleVersions(l.Versions, now)
	var last *time.Time
	if len(l.Pollers) > 0 {
		last = &l.Pollers[0].Seen
		v.Asked = new(seconds(now.Sub(*last)))
	}

	for _, p := range l.Pollers {
		if ops.PolledRecently(&p.Seen, now) {
			w := WorkerView{Asked: seconds(now.Sub(p.Seen)), Build: p.Build}
			w.Process, w.Host = parseWorkerIdentity(p.Identity)
			v.Workers = append(v.Workers, w)
		}
	}

	switch {
	case !ops.PolledRecently(last, now):
		v.State = "deserted"
	case ops.HasStaleBacklog(l.Backlog, l.Oldest):
		v.State = "slow"
	}

	return v
}

// parseWorkerIdentity splits an identity of the form pid@host@. Any other form may name a person, so it
// yields empty strings.
func parseWorkerIdentity(identity string) (process, host string) {
	process, rest, ok := strings.Cut(identity, "@")
	if !ok || process == "" || strings.Trim(process, "0123456789") != "" {
		return "", ""
	}
	host, _, _ = strings.Cut(rest, "@")
	return process, host
}

// seconds returns whole seconds, never negative, since the clocks of hosts may differ.
func seconds(d time.Duration) int64 { return max(0, int64(d/time.Second)) }
