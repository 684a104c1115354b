package backupfile

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"uuid"

	commonpb "go.temporal.io/api/common/v1"
	enumspb "go.temporal.io/api/enums/v1"
	historypb "go.temporal.io/api/history/v1"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"
)

// The errors of ReadHistory for a workflow that could not continue after a restore.
var (
	ErrNotRunning = errors.New("the workflow is not running")
	ErrDamaged    = errors.New("the workflow's history cannot be read to its end")
)

// Engine reads Temporal's own tables, without a server.
type Engine struct {
	tables    Tables
	namespace []byte
	running   map[string]run // by workflow id
}

type run struct {
	shard int64
	id    []byte
}

// CheckStartable returns an error if a row that Temporal's server needs to start is damaged. The server itself reports
// such damage as a timeout or a panic.
func CheckStartable(ctx context.Context, t Tables) error {
	var broken error
	err := eachPair(ctx, t, `SELECT 'shards', data FROM shards UNION ALL SELECT 'namespaces', data FROM namespaces
		UNION ALL SELECT 'cluster_metadata_info', data FROM cluster_metadata_info`, func(table, data string) {
		if data == "" || proto.Unmarshal([]byte(data), &emptypb.Empty{}) != nil {
			broken = damageError("表 " + table + " 里有读不出来的行")
		}
	})
	return errors.Join(err, broken)
}

// ReadEngine checks the tables with CheckStartable, and returns an Engine that knows the running
// workflows of a namespace.
func ReadEngine(ctx context.Context, t Tables, namespace string) (*Engine, error) {
	e := &Engine{tables: t, running: map[string]run{}}
	if err := CheckStartable(ctx, t); err != nil {
		return nil, err
	}

	err := t.QueryRowContext(ctx, "SELECT id FROM namespaces WHERE name = $1", namespace).Scan(&e.namespace)
	if errors.Is(err, sql.ErrNoRows) {
		return nil, fmt.Errorf("里面没有命名空间 %s", namespace)
	}
	if err != nil {
		return nil, err
	}

	const createdOrRunning = "state IN (1, 2)" // WorkflowExecutionState; a paused workflow is running too
	rows, err := t.QueryContext(ctx,
		"SELECT workflow_id, shard_id, run_id FROM current_executions WHERE namespace_id = $1 AND "+createdOrRunning,
		e.namespace,
	)
	if err != nil {
		return nil, err
	}
	defer rows.Close()

	for rows.Next() {
		var id string
		var r run
		if err := rows.Scan(&id, &r.shard, &r.id); err != nil {
			return nil, err
		}
		e.running[id] = r
	}

	return e, rows.Err()
}

// ReadHistory calls each with every event of a running workflow, and returns the workflow's input, or
// ErrNotRunning or ErrDamaged.
func (e *Engine) ReadHistory(
	ctx context.Context, workflow string, each func(*historypb.HistoryEvent),
) (*commonpb.Payload, error) {
	r, running := e.running[workflow]
	if !running {
		return nil, ErrNotRunning
	}

	var state []byte
	var end int64
	err := e.tables.QueryRowContext(ctx, `SELECT data, next_event_id FROM executions
		WHERE shard_id = $1 AND namespace_id = $2 AND workflow_id = $3 AND run_id = $4`, r.shard, e.namespace,
		workflow, r.id).Scan(&state, &end)
	if errors.Is(err, sql.ErrNoRows) {
		return nil, ErrNotRunning
	}
	if err != nil {
		return nil, err
	}

	// The server's types are not imported, for their weight. The fields are WorkflowExecutionInfo.version_histories,
	// .histories and .branch_token, which is a HistoryBranch: tree_id, branch_id, ancestors. After a reset the history
	// begins in the ancestors.
	token := field(field(field(state, 54), 2), 1)
	h := history{tables: e.tables, shard: r.shard, tree: field(token, 1), next: 1, each: each}
	for _, ancestor := range fields(token, 3) { // HistoryBranchRange: branch_id, begin_node_id, end_node_id
		until, _ := protowire.ConsumeVarint(field(ancestor, 3))
		if err := h.readBranch(ctx, field(ancestor, 1), int64(until)); err != nil {
			return nil, err
		}
	}

	if err := h.readBranch(ctx, field(token, 2), end); err != nil {
		return nil, err
	}
	return h.input, nil
}

// history is the position of a reader in a workflow's history. A node is a batch of events, named after the first.
type history struct {
	tables Tables
	shard  int64
	tree   []byte
	next   int64 // the id that the next event must have
	txnID  int64 // the transaction id of the last node read
	input  *commonpb.Payload
	each   func(*historypb.HistoryEvent)
}

// readBranch calls h.each with a branch's events from h.next to before end, sets h.input, and returns ErrDamaged if one
// is missing. Like the server (filterHistoryNodes) it skips nodes of failed transactions, which have older transaction
// ids. txn_id is stored negated.
func (h *history) readBranch(ctx context.Context, branchID []byte, end int64) error {
	tree, err := uuid.Parse(string(h.tree))
	branch, err2 := uuid.Parse(string(branchID))
	if err != nil || err2 != nil {
		return ErrDamaged
	}

	rows, err := h.tables.QueryContext(ctx, `SELECT node_id, -txn_id, data FROM history_node
		WHERE shard_id = $1 AND tree_id = $2 AND branch_id = $3 AND node_id >= $4 AND node_id < $5 ORDER BY node_id, txn_id`,
		h.shard, tree[:], branch[:], h.next, end)
	if err != nil {
		return err
	}
	defer rows.Close()

	for rows.Next() {
		var node, txnID int64
		var data []byte
		if err := rows.Scan(&node, &txnID, &data); err != nil {
			return err
		}
		if txnID < h.txnID {
			continue
		}

		h.txnID = txnID
		var batch historypb.History
		if node != h.next || proto.Unmarshal(data, &batch) != nil || len(batch.GetEvents()) == 0 {
			return ErrDamaged
		}

		for _, event := range batch.GetEvents() {
			if event.GetEventId() != h.next || event.GetEventType() == enumspb.EVENT_TYPE_UNSPECIFIED {
				return ErrDamaged
			}
			if in := event.GetWorkflowExecutionStartedEventAttributes().GetInput().GetPayloads(); len(in) > 0 {
				h.input = in[0]
			}
			h.each(event)
			h.next++
		}
	}

	if err := rows.Err(); err != nil || h.next == end {
		return err
	}
	return ErrDamaged
}

// field returns the first value of a field of a protobuf message, or nil.
func field(message []byte, number protowire.Number) []byte {
	if all := fields(message, number); len(all) > 0 {
		return all[0]
	}
	return nil
}

// fields returns the raw values of all occurrences of a field in a protobuf message, without length prefixes. It
// stops at bad data.
func fields(message []byte, number protowire.Number) (values [][]byte) {
	for {
		n, kind, tag := protowire.ConsumeTag(message)
		if tag < 0 {
			return values
		}
		size := protowire.ConsumeFieldValue(n, kind, message[tag:])
		if size < 0 {
			return values
		}
		value := message[tag : tag+size]
		if n == number {
			if kind == protowire.BytesType {
				value, _ = protowire.ConsumeBytes(value)
			}
			values = append(values, value)
		}
		message = message[tag+size:]
	}
}
