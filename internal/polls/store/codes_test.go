package store_test

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	pollstore "gongzhi/internal/polls/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

// TestCodesOfARelease: the letters that were handed out before an update go on opening the vote.
func TestCodesOfARelease(t *testing.T) {
	t.Parallel()
	for name, url := range map[string]func(testing.TB) string{"sqlite": storetest.SQLite, "postgres": pgtest.Schema} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			old := url(t)
			require.NoError(t, db.Migrate(t.Context(), old, storetest.Through(t, "0011")))
			raw := storetest.Bundle{URL: old}.Raw(t)
			digest := sha256.Sum256([]byte("gongzhi code 1\nABCD0123EFGH4567"))
			for no, hash := range map[string]string{"0001": "", "0002": hex.EncodeToString(digest[:]), "0003": ""} {
				_, err := raw.ExecContext(
					t.Context(),
					fmt.Sprintf("INSERT INTO poll_voters VALUES ('XW-1', '%s', '', '', '', 1, 0, '%s', '', '', 0, -1, '', FALSE)",
						no, hash),
				)
				require.NoError(t, err)
			}
			number, no, err := pollstore.New(storetest.OpenURL(t, old).Core).
				VoterByCode(t.Context(), ballot.CodeHash("abcd-O123-ＥFGH-4567"))
			require.NoError(t, err)
			require.Equal(t, []string{"XW-1", "0002"}, []string{number, no})
		})
	}
}
