package backupfile

import (
	"database/sql"
	"testing"
	"uuid"

	"github.com/stretchr/testify/require"
	enumspb "go.temporal.io/api/enums/v1"
	historypb "go.temporal.io/api/history/v1"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
)

// The workflow was reset after event 4, and a failed transaction has left a node in its own branch.
func TestFindReadsTheWholeHistory(t *testing.T) {
	t.Parallel()
	tree := uuid.UUID{1}
	former := uuid.UUID{2}
	current := uuid.UUID{3}
	in := func(number protowire.Number, value []byte) []byte {
		return protowire.AppendBytes(protowire.AppendTag(nil, number, protowire.BytesType), value)
	}
	ancestor := protowire.AppendVarint(protowire.AppendTag(in(1, []byte(former.String())), 3, protowire.VarintType), 5)

	token := append(append(in(1, []byte(tree.String())), in(2, []byte(current.String()))...), in(3, ancestor)...)
	for change, want := range map[string]error{
		"SELECT 1":                                               nil,
		"DELETE FROM executions":                                 ErrNotRunning,
		"UPDATE executions SET data = x'00'":                     ErrDamaged,
		"DELETE FROM history_node WHERE node_id = 3":             ErrDamaged,
		"DELETE FROM history_node WHERE txn_id = -12":            ErrDamaged,
		"DELETE FROM history_node WHERE node_id = 7":             ErrDamaged,
		"UPDATE history_node SET data = x'f5' WHERE node_id = 3": ErrDamaged,
		"UPDATE history_node SET data = (SELECT data FROM history_node WHERE node_id = 1) WHERE node_id = 3": ErrDamaged,
	} {
		db, err := sql.Open("sqlite", ":memory:")
		require.NoError(t, err)
		db.SetMaxOpenConns(1)
		exec := func(query string, args ...any) {
			_, err := db.Exec(query, args...)
			require.NoError(t, err)
		}
		exec("CREATE TABLE history_node (shard_id, tree_id, branch_id, node_id, txn_id, data)")
		exec("CREATE TABLE executions (shard_id, namespace_id, workflow_id, run_id, next_event_id, data)")
		exec("INSERT INTO executions VALUES (1, x'01', 'w', x'01', 9, ?)", in(54, in(2, in(1, token))))

		for _, n := range []struct {
			branch     uuid.UUID
			first, txn int64
		}{{former, 1, 1}, {former, 3, 2}, {former, 5, 3}, {current, 5, 12}, {current, 6, 11}, {current, 7, 13}} {
			const kind = enumspb.EVENT_TYPE_MARKER_RECORDED
			data, err := proto.Marshal(&historypb.History{
				Events: []*historypb.HistoryEvent{
					{EventId: n.first, EventType: kind},
					{EventId: n.first + 1, EventType: kind},
				},
			})
			require.NoError(t, err)
			exec("INSERT INTO history_node VALUES (1, ?, ?, ?, ?, ?)", tree[:], n.branch[:], n.first, -n.txn, data)
		}

		exec(change)
		_, err = (&Engine{
			tables:    db,
			namespace: []byte{1},
			running:   map[string]run{"w": {1, []byte{1}}},
		}).ReadHistory(t.Context(), "w", func(*historypb.HistoryEvent) {})
		require.Equal(t, want, err, change)
		require.NoError(t, db.Close())
	}
}

func TestStartable(t *testing.T) {
	t.Parallel()
	for _, table := range []string{"", "shards", "namespaces", "cluster_metadata_info"} {
		db, err := sql.Open("sqlite", ":memory:")
		require.NoError(t, err)
		db.SetMaxOpenConns(1)
		_, err = db.Exec(
			`CREATE TABLE shards AS SELECT x'0801' AS data; CREATE TABLE namespaces AS SELECT * FROM shards;
			CREATE TABLE cluster_metadata_info AS SELECT * FROM shards`,
		)
		require.NoError(t, err)
		if table != "" {
			_, err = db.Exec("UPDATE " + table + " SET data = x'ffffffff'")
			require.NoError(t, err)
		}
		require.Equal(t, table != "", IsDamage(CheckStartable(t.Context(), db)), table)
		require.NoError(t, db.Close())
	}
}
