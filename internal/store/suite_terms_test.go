package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

func listTermsOfLin(t *testing.T, b storetest.Bundle) []string {
	t.Helper()
	user, _, err := b.UserByLogin(t.Context(), "lin")
	require.NoError(t, err)
	return slicex.Map(user.Posts, func(p record.Post) string { return p.ID + " " + p.From + "/" + p.To + p.Office })
}

func testOneTermAtATime(t *testing.T, b storetest.Bundle) {
	ctx := storetest.Administers(t, storetest.Now)
	require.NoError(t, b.ApplyStaffing(ctx, record.Staffing{
		Units:  []record.Unit{{Code: "NEW", Name: "银杏社区", Level: procedure.Community, Path: "/T/XW/NEW/"}},
		Users:  []record.User{{ID: "lin", Name: "示例-林杏"}},
		Hashes: map[string]string{"lin": "hash"},
	}))
	appoint := func(id, from, to string) {
		post := record.Post{ID: id, User: "lin", Unit: "NEW", Role: procedure.CommunityDirector, From: from, To: to}
		require.NoError(t, b.SavePost(ctx, post))
	}

	appoint("a", "2026-01-01", "2026-12-31")
	log := storetest.Dump(t, b, "deeds")
	appoint("b", "2026-03-01", "2026-06-30")
	require.Equal(t, log, storetest.Dump(t, b, "deeds"), "a repetition changes nothing")

	appoint("c", "2027-01-01", "")
	require.ElementsMatch(t, []string{"a 2026-01-01/2026-12-31", "c 2027-01-01/"}, listTermsOfLin(t, b))
	appoint("d", "2026-09-01", "2027-03-01")
	require.Equal(t, []string{"c 2026-01-01/"}, listTermsOfLin(t, b))

	require.NoError(t, b.EndPost(ctx, "b", "2026-09-20"), "by the id of any of the appointments")
	require.Equal(t, []string{"c 2026-01-01/2026-09-20"}, listTermsOfLin(t, b))
}

func TestStoredTermsAreMerged(t *testing.T) {
	t.Parallel()
	for name, url := range map[string]func(testing.TB) string{"sqlite": storetest.SQLite, "postgres": pgtest.Schema} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := storetest.Bundle{URL: url(t)}
			require.NoError(t, db.Migrate(t.Context(), b.URL, storetest.Through(t, "0101")))
			storetest.Exec(t, b, `INSERT INTO units (code, name, level, parent, path, district)
				VALUES ('A', '甲', 'district', '', '/A/', 'A'), ('B', '乙', 'district', '', '/B/', 'B')`)
			storetest.Exec(t, b, `INSERT INTO users (id, name, disabled, password_hash)
				VALUES ('lin', '林', FALSE, ''), ('wu', '吴', FALSE, '')`)
			storetest.Exec(t, b, `INSERT INTO posts
				(id, user_id, unit, role, role_name, custom, from_day, to_day, office) VALUES
				('before', 'lin', 'A', 'r', '', '', '2019-01-01', '2019-12-31', ''),
				('ended',  'lin', 'A', 'r', '', '', '2020-01-01', '2021-06-30', '旧'),
				('middle', 'lin', 'A', 'r', '', '', '2021-06-30', '2999-12-31', '办'),
				('open',   'lin', 'A', 'r', '', '', '2023-01-01', '', ''),
				('role',   'lin', 'A', 's', '', '', '2020-01-01', '', ''),
				('twin',   'lin', 'A', 's', '', '', '2020-01-01', '', ''),
				('unit',   'lin', 'B', 'r', '', '', '2020-01-01', '', ''),
				('undone', 'lin', 'B', 'r', '', '', '2020-01-01', '2019-12-31', ''),
				('custom', 'lin', 'A', 'r', '', 'c', '2020-01-01', '', ''),
				('other',  'wu',  'A', 'r', '', '', '2020-01-01', '', '')`)

			b.Store = storetest.OpenURL(t, b.URL)
			require.ElementsMatch(t, []string{
				"before 2019-01-01/2019-12-31", "open 2020-01-01/办", "role 2020-01-01/", "unit 2020-01-01/",
				"custom 2020-01-01/",
			}, listTermsOfLin(t, b))
			post, err := b.Post(t.Context(), "middle")
			require.NoError(t, err)
			require.Equal(t, "open", post.ID)

			outlasted := func() []string {
				posts, err := b.OutlastedTerms(t.Context(), "2026-09-21")
				require.NoError(t, err)
				return slicex.Map(posts, func(p record.Post) string { return p.ID })
			}
			require.Equal(t, []string{"open", "unit"}, outlasted())

			post.ID = ""
			require.NoError(t, b.SavePost(t.Context(), post))
			require.NoError(t, b.EndPost(t.Context(), "undone", "2026-09-20"))
			require.Empty(t, outlasted(), "one is confirmed and one dismissed")
		})
	}
}
