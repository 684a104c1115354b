package released

import (
	"io"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/test/system/systemtest"
)

// endRefusal takes the refusal that waits for the department to its end, and returns its number.
func endRefusal(t *testing.T, w *systemtest.Town, k Kept) string {
	t.Helper()
	number, awaitsResponse := k.Cases["response"]
	if awaitsResponse {
		w.Answer(t, "swj.zhou", number, "response", refusal.Stop, "")
	} else { // in version 1 everybody acknowledges it
		number = k.Cases["department-knows"]
		w.Answer(t, "swj.zhou", number, "department-knows", procedure.Known, "")
		w.Answer(t, "dc.hua", number, "supervision-knows", procedure.Known, "")
	}

	Ends(t, w, number, procedure.Completed)
	return number
}

// setAsideReleased has the office set aside a release's refusal of work after its end. The public check of the receipt
// that the release has issued must say that it is valid before, and not afterwards.
func setAsideReleased(t *testing.T, w *systemtest.Town, number string) {
	t.Helper()
	events := w.Events(t, number)
	issued := slices.IndexFunc(events, func(e procedure.Event) bool { return e.Type == procedure.ReceiptIssued })
	require.NotEqual(t, -1, issued)
	checkPublicly := func() string {
		return fetchPage(t, w.Base+urlpath.ReceiptCheckOf(number, events[issued].Hash))
	}
	require.Contains(t, checkPublicly(), " 有效。")

	order := fields{"action": procedure.ActSetAside, "opinion": "该项工作在协助清单内。"}
	w.As(t, "office.qian").Post(t, "/cases/"+number+"/actions", order, nil)
	require.Contains(t, checkPublicly(), "撤销，不再有效")
	require.Contains(t, w.Look(t, number).Case.Result, "撤销该拒绝")
	Ends(t, w, number, procedure.Completed)
	w.RequireWhole(t, number)
}

// fetchPage returns a page that needs no account.
func fetchPage(t *testing.T, address string) string {
	t.Helper()
	get, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	require.NoError(t, err)
	page, err := http.DefaultClient.Do(get)
	require.NoError(t, err)
	defer func() { _ = page.Body.Close() }() // it is only read

	require.Equal(t, http.StatusOK, page.StatusCode)
	body, err := io.ReadAll(page.Body)
	require.NoError(t, err)
	return string(body)
}
