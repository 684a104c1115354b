package embedded

import (
	"fmt"
	"maps"
	"net"
	"strconv"
	"time"

	"go.temporal.io/server/common/authorization"
	"go.temporal.io/server/common/cluster"
	"go.temporal.io/server/common/config"
	"go.temporal.io/server/common/dynamicconfig"
	"go.temporal.io/server/common/log"
	"go.temporal.io/server/common/membership/static"
	"go.temporal.io/server/common/primitives"
	"go.temporal.io/server/temporal"
)

// This file builds the configuration of the embedded Temporal server, which the comments call the engine.

const (
	loopback    = "127.0.0.1"
	clusterName = "active"
	storeName   = "gongzhi"
	shards      = 1 // fixed for ever when the file is made; more shards gain nothing on one SQLite connection
)

// storeConfig returns the engine's SQL configuration for the data file at path. instance must differ for each start in
// a process: the SQLite plugin keeps its connections for ever, by name, and would otherwise return one to a file that a
// migration has renamed since. instance is passed as the parameter "setup", which SQLite ignores.
func storeConfig(path, instance string) *config.SQL {
	return &config.SQL{
		PluginName:   pluginName,
		DatabaseName: uriPath(path),
		MaxConns:     1, // SQLite has one writer; eight connections halved the throughput
		MaxIdleConns: 1,
		ConnectAttributes: map[string]string{
			"mode":               "rw", // never make an empty file: prepare has made a whole one
			"setup":              instance,
			"busy_timeout":       "10000", // milliseconds
			"cache_size":         "-4096", // KiB; the driver's allocator takes twice as much
			"journal_mode":       "wal",
			"journal_size_limit": "67108864", // bytes; a burst of writes does not leave a huge log for ever
			"synchronous":        "2",        // FULL: what the engine acknowledged survives a power cut
		},
	}
}

// dynamicValues are the settings that differ from the engine's defaults.
func (o Options) dynamicValues() dynamicconfig.StaticClient {
	values := dynamicconfig.StaticClient{
		// Operators see a failing workflow at its first failed task (26 ms), not at the fifth (30 to 54 s).
		dynamicconfig.NumConsecutiveWorkflowTaskProblemsToTriggerSearchAttribute.Key(): 1,
		// The console's lists share one frontend; the default of 10 a second refuses them.
		dynamicconfig.FrontendMaxNamespaceVisibilityRPSPerInstance.Key(): 100,
		// Each page of a list is found from the beginning of the index: a hundred thousand open cases are listed in ten
		// pages, not in a hundred.
		dynamicconfig.FrontendVisibilityMaxPageSize.Key(): 10_000,
		// The columns of the SQL schema hold 255 characters.
		dynamicconfig.MaxIDLengthLimit.Key(): 255,
		// After a repair a failing workflow goes on within a minute, not within ten.
		dynamicconfig.WorkflowTaskRetryMaxInterval.Key(): time.Minute,
		// Operators may hold a case.
		dynamicconfig.WorkflowPauseEnabled.Key(): true,
		// Nothing leaves the machine: by default the frontend reports its version to the maker once a day.
		dynamicconfig.EnableServerVersionCheck.Key(): false,
		// One process and one connection: four partitions of every task queue only cost memory and latency.
		dynamicconfig.MatchingNumTaskqueueReadPartitions.Key():  1,
		dynamicconfig.MatchingNumTaskqueueWritePartitions.Key(): 1,
		// By default a shard writes one thing at a time, and no commits could share an fsync (writes.go).
		dynamicconfig.ShardIOConcurrency.Key(): 16,
		// The default of 512 goroutines for each queue would wait for the same connection. Two are enough to let timers
		// run out: when thousands do at once, what they wake has to be worked on as fast as it comes.
		dynamicconfig.TransferProcessorSchedulerWorkerCount.Key(): schedulerWorkers,
		dynamicconfig.TimerProcessorSchedulerWorkerCount.Key():    2,
		// Timers are looked up through an index (plugin.go): with the default of 20 lookups of 100 a second, thousands
		// that run out at once would wait to be read while the processor rests.
		dynamicconfig.TimerProcessorMaxPollRPS.Key(): 50,
		dynamicconfig.TimerTaskBatchSize.Key():       400,
		// A queue goes through all tasks that it has not struck off whenever it looks for new ones, and by default
		// strikes off twice a minute.
		dynamicconfig.TimerProcessorUpdateAckInterval.Key():      2 * time.Second,
		dynamicconfig.TransferProcessorUpdateAckInterval.Key():   5 * time.Second,
		dynamicconfig.VisibilityProcessorUpdateAckInterval.Key(): 5 * time.Second,
		// A queue with 9,000 tasks in memory drops them and rests for ten seconds. Here it stops reading before that,
		// and goes on as soon as there is room.
		dynamicconfig.QueuePendingTaskMaxCount.Key():          5_000,
		dynamicconfig.TimerProcessorPollBackoffInterval.Key(): 200 * time.Millisecond,
		// Nor does it put a busy namespace behind the others, which left the processor idle for a sixth of a morning's
		// reminders.
		dynamicconfig.QueueMoveGroupTaskCountBase.Key(): 0,
		// A second with more timers than two pages hold is normal: by default the third look at it puts it
		// behind all later ones.
		dynamicconfig.QueueReaderStuckCriticalAttempts.Key():                    1000,
		dynamicconfig.VisibilityProcessorSchedulerWorkerCount.Key():             schedulerWorkers,
		dynamicconfig.MemoryTimerProcessorSchedulerWorkerCount.Key():            schedulerWorkers,
		dynamicconfig.ReplicationProcessorSchedulerWorkerCount.Key():            1, // there is no second cluster
		dynamicconfig.ReplicationLowPriorityProcessorSchedulerWorkerCount.Key(): 1,
		// the cache of events to replicate
		dynamicconfig.XDCCacheMaxSizeBytes.Key(): 64 << 10,
	}
	maps.Copy(values, o.idleValues())
	if o.CachedWorkflows > 0 {
		values[dynamicconfig.HistoryCacheHostLevelMaxSize.Key()] = o.CachedWorkflows
	}
	return values
}

const schedulerWorkers = 32

// idleValues are the settings that make the engine wake less often while it has no work.
func (o Options) idleValues() dynamicconfig.StaticClient {
	return dynamicconfig.StaticClient{
		// Each of the four services reads all namespaces, by default every two seconds. They are made before the start.
		dynamicconfig.NamespaceCacheRefreshInterval.Key(): 10 * time.Second,
		// Every poller asks anew each minute. The two scanners run twice a day, and have 16 each by default.
		dynamicconfig.WorkerScannerMaxConcurrentWorkflowTaskPollers.Key(): 2, // the least that the SDK allows
		dynamicconfig.WorkerScannerMaxConcurrentActivityTaskPollers.Key(): 1,
		// That worker only serves workflows with ten or more children. Without it the history service does its work.
		dynamicconfig.EnableParentClosePolicyWorker.Key(): false,
		// How often a task queue stores how far it has got. After a crash it offers the later tasks again, and the
		// history service drops those that have been started.
		dynamicconfig.MatchingUpdateAckInterval.Key(): 5 * time.Minute,
		// How often a task queue looks whether it has a backlog to tell its pollers of. Only cases build one.
		dynamicconfig.MatchingEphemeralDataUpdateInterval.Key(): []dynamicconfig.ConstrainedValue{
			{Constraints: dynamicconfig.Constraints{Namespace: o.Namespace}, Value: 5 * time.Second},
			{Value: time.Minute},
		},
	}
}

// newEngine builds the Temporal server and binds its listeners. ports has one port for each of its services, the
// frontend's first.
func newEngine(
	store *config.SQL, dynamic dynamicconfig.StaticClient, ports []int, secured mutualTLS, logger log.Logger,
) (temporal.Server, error) {
	frontend := net.JoinHostPort(loopback, strconv.Itoa(ports[0]))
	off := config.HistoryArchival{State: "disabled"}
	settings := &config.Config{
		Global: config.Global{
			Membership: config.Membership{
				MaxJoinDuration:  30 * time.Second,
				BroadcastAddress: loopback,
			},
		}, // Metrics and PProf stay unset: each would open a port
		Persistence: config.Persistence{
			DefaultStore:     storeName,
			VisibilityStore:  storeName,
			NumHistoryShards: shards,
			DataStores:       map[string]config.DataStore{storeName: {SQL: store}},
		},
		ClusterMetadata: &cluster.Config{
			FailoverVersionIncrement: 10,
			MasterClusterName:        clusterName,
			CurrentClusterName:       clusterName,
			ClusterInformation: map[string]cluster.ClusterInformation{
				clusterName: {
					Enabled:                true,
					InitialFailoverVersion: 1,
					RPCAddress:             frontend,
				},
			},
		},
		DCRedirectionPolicy: config.DCRedirectionPolicy{Policy: "noop"},
		Archival:            config.Archival{History: off, Visibility: config.VisibilityArchival{State: "disabled"}},
		NamespaceDefaults: config.NamespaceDefaults{
			Archival: config.ArchivalNamespaceDefaults{
				History:    config.HistoryArchivalNamespaceDefaults{State: "disabled"},
				Visibility: config.VisibilityArchivalNamespaceDefaults{State: "disabled"},
			},
		},
		PublicClient: config.PublicClient{HostPort: frontend},
		Services:     map[string]config.Service{},
	}

	hosts := map[primitives.ServiceName]static.Hosts{}
	for i, service := range temporal.DefaultServices {
		settings.Services[service] = config.Service{RPC: config.RPC{BindOnIP: loopback, GRPCPort: ports[i]}}
		hosts[primitives.ServiceName(service)] = static.SingleLocalHost(
			net.JoinHostPort(loopback, strconv.Itoa(ports[i])),
		)
	}

	engine, err := temporal.NewServer(
		temporal.WithConfig(settings),
		temporal.ForServices(temporal.DefaultServices),
		temporal.WithStaticHosts(hosts),
		temporal.WithLogger(logger),
		// With static hosts there is no membership port, and without an HTTP port none is opened: every
		// port is one of gRPC.
		temporal.WithTLSConfigFactory(secured),
		// Whoever has the credential may do everything; what a person may do is decided by the platform's own API.
		temporal.WithAuthorizer(authorization.NewNoopAuthorizer()),
		temporal.WithClaimMapper(func(*config.Config) authorization.ClaimMapper {
			return authorization.NewNoopClaimMapper()
		}),
		temporal.WithDynamicConfigClient(dynamic),
	)
	if err != nil {
		return nil, fmt.Errorf("new server: %w", err)
	}

	return engine, nil
}

// pickPorts returns n different free ports on the loopback address. If first is not 0, it is the first port, and an
// error if it is in use. The ports are released on return, for the engine to bind.
func pickPorts(n, first int) ([]int, error) {
	ports := make([]int, 0, n)
	for i := range n {
		wanted := 0
		if i == 0 {
			wanted = first
		}
		listener, err := net.Listen("tcp", net.JoinHostPort(loopback, strconv.Itoa(wanted)))
		if err != nil {
			return nil, err
		}
		defer func() { _ = listener.Close() }() // only held for a moment, nothing was accepted
		ports = append(ports, listener.Addr().(*net.TCPAddr).Port)
	}
	return ports, nil
}
