package backup

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/google/uuid"
	commonpb "go.temporal.io/api/common/v1"
	historypb "go.temporal.io/api/history/v1"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
)

// Tables is a database, or a snapshot of one. The queries here work on SQLite and PostgreSQL, and on the schema of every release, because
// a backup is taken before the upgrade.
type Tables interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

// Count reads the counts of a record.
func Count(ctx context.Context, record Tables) (c Counts, _ error) {
	err := record.QueryRowContext(ctx, `SELECT (SELECT count(*) FROM cases), (SELECT count(*) FROM cases WHERE open), (SELECT count(*) FROM events),
		(SELECT count(*) FROM users), (SELECT count(*) FROM attachments)`).Scan(&c.Cases, &c.OpenCases, &c.Events, &c.Accounts, &c.Attachments)
	return c, err
}

// Describe fills in what a manifest says of the record.
func (m *Manifest) Describe(ctx context.Context, record Tables) (err error) {
	if err := record.QueryRowContext(ctx, "SELECT max(version_id) FROM gongzhi_schema WHERE is_applied").Scan(&m.Schema); err != nil {
		return err
	}
	if m.Counts, err = Count(ctx, record); err != nil {
		return err
	}
	m.Keys = map[string]string{}
	return eachPair(ctx, record, "SELECT id, value FROM settings WHERE id LIKE 'ballot.key%' OR id LIKE 'payload.key%'",
		func(name, fingerprint string) { m.Keys[name] = fingerprint })
}

// OpenCases returns the numbers of the open cases of a record.
func OpenCases(ctx context.Context, record Tables) (numbers []string, _ error) {
	err := eachPair(ctx, record, "SELECT number, '' FROM cases WHERE open ORDER BY number", func(number, _ string) { numbers = append(numbers, number) })
	return numbers, err
}

// EachAttachment calls f with case and hash of each file that is attached to a case.
func EachAttachment(ctx context.Context, record Tables, f func(number, sha256 string)) error {
	return eachPair(ctx, record, "SELECT case_number, sha256 FROM attachments WHERE case_number <> '' ORDER BY case_number", f)
}

func eachPair(ctx context.Context, t Tables, query string, f func(a, b string)) error {
	rows, err := t.QueryContext(ctx, query)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		var a, b string
		if err := rows.Scan(&a, &b); err != nil {
			return err
		}
		f(a, b)
	}
	return rows.Err()
}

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

// ReadEngine reads which workflows of a namespace are running.
func ReadEngine(ctx context.Context, t Tables, namespace string) (*Engine, error) {
	e := &Engine{tables: t, running: map[string]run{}}
	err := t.QueryRowContext(ctx, "SELECT id FROM namespaces WHERE name = $1", namespace).Scan(&e.namespace)
	if errors.Is(err, sql.ErrNoRows) {
		return nil, fmt.Errorf("里面没有命名空间 %s", namespace)
	}
	if err != nil {
		return nil, err
	}
	const createdOrRunning = "state IN (1, 2)" // WorkflowExecutionState; a paused workflow is running too
	rows, err := t.QueryContext(ctx, "SELECT workflow_id, shard_id, run_id FROM current_executions WHERE namespace_id = $1 AND "+createdOrRunning, e.namespace)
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

// Find looks for a running workflow with its state and the first and last events of its history, and returns its input.
func (e *Engine) Find(ctx context.Context, workflow string) (input *commonpb.Payload, found bool, _ error) {
	r, running := e.running[workflow]
	if !running {
		return nil, false, nil
	}
	var state, first []byte
	err := e.tables.QueryRowContext(ctx, "SELECT data FROM executions WHERE shard_id = $1 AND namespace_id = $2 AND workflow_id = $3 AND run_id = $4",
		r.shard, e.namespace, workflow, r.id).Scan(&state)
	if err != nil {
		return nil, false, unlessAbsent(err)
	}
	// The server's types are not imported, for their weight. The fields are WorkflowExecutionInfo.version_histories, .histories,
	// .branch_token, .tree_id, and WorkflowExecutionInfo.last_first_event_id. After a reset the tree is not named after the run.
	tree, err := uuid.ParseBytes(field(field(field(field(state, 54), 2), 1), 1))
	if err != nil {
		return nil, false, nil
	}
	last, _ := protowire.ConsumeVarint(field(state, 18))
	err = e.tables.QueryRowContext(ctx, `SELECT data FROM history_node WHERE shard_id = $1 AND tree_id = $2 AND node_id = 1
		AND EXISTS (SELECT 1 FROM history_node WHERE shard_id = $1 AND tree_id = $2 AND node_id = $3) LIMIT 1`, r.shard, tree[:], int64(last)).Scan(&first)
	if err != nil {
		return nil, false, unlessAbsent(err)
	}
	var history historypb.History
	if proto.Unmarshal(first, &history) != nil || len(history.GetEvents()) == 0 {
		return nil, false, nil
	}
	if in := history.GetEvents()[0].GetWorkflowExecutionStartedEventAttributes().GetInput().GetPayloads(); len(in) > 0 {
		input = in[0]
	}
	return input, true, nil
}

func unlessAbsent(err error) error {
	if errors.Is(err, sql.ErrNoRows) {
		return nil
	}
	return err
}

// field returns the first value of a field of a protobuf message, without its length; nil if there is none.
func field(message []byte, number protowire.Number) []byte {
	for {
		n, kind, tag := protowire.ConsumeTag(message)
		if tag < 0 {
			return nil
		}
		size := protowire.ConsumeFieldValue(n, kind, message[tag:])
		if size < 0 {
			return nil
		}
		if value := message[tag : tag+size]; n == number {
			if kind == protowire.BytesType {
				value, _ = protowire.ConsumeBytes(value)
			}
			return value
		}
		message = message[tag+size:]
	}
}
