package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

// TestUpgradeOfUnits: a street that was set up alone becomes its own district, and namesakes are qualified.
func TestUpgradeOfUnits(t *testing.T) {
	t.Parallel()
	for name, url := range map[string]func(testing.TB) string{"sqlite": storetest.SQLite, "postgres": pgtest.Schema} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			url := url(t)
			require.NoError(t, db.Migrate(t.Context(), url, storetest.Through(t, "0042")))

			_, err := storetest.Bundle{URL: url}.Raw(t).ExecContext(t.Context(),
				`INSERT INTO units (code, name, level, parent, path, district) VALUES
				('DG', '东关街道', 'street', '', '/DG/', ''), ('D1', '新华社区', 'community', 'DG', '/DG/D1/', ''),
				('T', '示例市', 'city', '', '/T/', ''),
				('A', '甲街道办事处', 'street', 'XW', '/XW/A/', 'XW'), ('A1', '新华社区', 'community', 'A', '/XW/A/A1/', 'XW'),
				('B', '乙街道', 'street', 'XW', '/XW/B/', 'XW'), ('B1', '新华社区', 'community', 'B', '/XW/B/B1/', 'XW'),
				('B2', '新华社区', 'community', 'B', '/XW/B/B2/', 'XW')`)
			require.NoError(t, err)
			require.NoError(t, store.Migrate(t.Context(), url))
			units, err := storetest.OpenURL(t, url).Units(t.Context())
			require.NoError(t, err)

			var got []string
			for _, u := range units {
				got = append(got, u.District+" "+u.Name)
			}
			require.Equal(t, []string{
				"DG 东关街道", "DG 新华社区", " 示例市", "XW 甲街道办事处", "XW 甲街道新华社区", "XW 乙街道", "XW 新华社区（B1）", "XW 新华社区（B2）",
			}, got)
		})
	}
}
