package admin_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

func TestPeopleOfTheUnitComeFirstAndThenItsStreet(t *testing.T) {
	t.Parallel()
	c := servertest.New(t).As("clerk")
	first := func(query string) (logins []string) {
		for _, p := range servertest.Read[admin.FoundPeople](t, c.Do(http.MethodGet, "/people?"+query, nil)).People {
			logins = append(logins, p.User)
		}
		return logins
	}
	require.Equal(t, []string{"clerk"}, first("limit=1"))
	found := first("near=0101&limit=4")
	require.ElementsMatch(t, []string{"director", "committee", "witness"}, found[:3])
	require.Equal(t, "street", found[3])
}
