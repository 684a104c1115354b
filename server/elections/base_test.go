package elections_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/byelection"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/rules"
	"gongzhi/server/servertest"
)

func TestAByElectionWithoutARollIsToldOfUnlistedRepresentatives(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	for _, listed := range [][]string{nil, {"甲", "乙", "丙"}} {
		form := byelection.Form{Size: 5}
		form.Version = byelection.Procedure().Versions().Latest()
		form.Community = "0101"
		form.Mode = rules.ResidentReps
		form.Voters, form.Representatives = 3, listed
		form.Members = 4
		form.Day = calendar.Date{Year: 2027, Month: 5, Day: 30}
		facts, err := form.Facts(rules.District{}, calendar.Official(), "槐荫社区", "梧桐里街道")
		require.NoError(t, err)
		number := electionstest.Files(w, t, byelection.Kind, "BX", form, facts)

		for _, path := range []string{"/cases/", "/elections/"} {
			page := servertest.Expect(t, http.StatusOK, w.As("street").Do(http.MethodGet, path+number, nil))
			require.Equal(t, listed == nil, strings.Contains(page.Body.String(), "未列出居民代表"), path)
		}
	}
}
