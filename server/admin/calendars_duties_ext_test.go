package admin_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/servertest"
)

// table2024 has the statutory days of a year that the program does not bring.
const table2024 = `{"year":2024,"source":"测试","version":"","work":[],"off":["2024-01-01","2024-02-12","2024-04-04",
	"2024-05-01","2024-05-02","2024-06-10","2024-09-17","2024-10-01","2024-10-02","2024-10-03"]}`

func TestAdministratorsAreAskedForTheHolidays(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	moveTo := func(year int, month time.Month, day int) {
		defer w.Lock()()
		w.Now = time.Date(year, month, day, 0, 0, 0, 0, calendar.Zone)
		w.Clock = procedure.Clock{Since: w.Now, At: servertest.Monday, Speed: 1} // the posts are held in case time
	}
	daysAsked := func(login string) []string {
		return slicex.FilterMap(w.DutiesOf(login), func(d awaited.DutyView) (string, bool) {
			return d.Day, d.Page == "/admin/calendars"
		})
	}

	moveTo(2023, time.November, 30)
	require.Equal(t, []string{"2022-12-31"}, daysAsked("admin"), "only the current year is missing")

	moveTo(2023, time.December, 1)
	require.Equal(t, []string{"2022-12-31", "2023-12-31"}, daysAsked("admin"))
	require.Empty(t, daysAsked("clerk"))

	moveTo(2024, time.January, 1)
	require.Equal(t, []string{"2023-12-31"}, daysAsked("admin"))

	w.Hires("city", "示例-市一", "YT", procedure.Admin)
	require.Equal(t, []string{"2023-12-31"}, daysAsked("city"))
	require.Empty(t, daysAsked("admin"), "only the city's administrator may load a year")

	loaded := w.As("city").Do(http.MethodPut, "/calendars/2024", table2024)
	require.Equal(t, http.StatusOK, loaded.Code, loaded.Body.String())
	require.Empty(t, daysAsked("city"))

	moveTo(2024, time.December, 1)
	require.Empty(t, daysAsked("city"), "the program brings 2025")
}
