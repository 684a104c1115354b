package purchases_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/server/purchases/contracts"
	"gongzhi/server/servertest"
)

// formProbe is a request that a form of the console sends, complete or without one field. The console's test
// required.test.tsx writes them down, and fails when its forms no longer agree with the file.
type formProbe struct {
	Form    string
	Book    string // a key of sampleBooks, or "none" for the registration
	Without string
	Marked  bool // as 必填
	Body    json.RawMessage
}

func readFormProbes(t *testing.T) (probes []formProbe) {
	t.Helper()
	content, err := os.ReadFile("testdata/forms.jsonl")
	require.NoError(t, err)

	for line := range bytes.Lines(content) {
		var probe formProbe
		require.NoError(t, json.Unmarshal(line, &probe))
		probes = append(probes, probe)
	}
	return probes
}

// sampleBook is a contract in some state: how its terms differ from the usual ones, and the entries after its review.
type sampleBook struct {
	terms        map[string]any
	entries      []string
	isUnreviewed bool
}

const (
	advanceAndTwoPeriods = `[
		{"name":"预付","due":"2026-08-10","advance":true,"items":[{"name":"预付款","fen":500000}]},
		{"name":"第一期","due":"2026-09-15","items":[{"name":"助餐","fen":250000}]},
		{"name":"第二期","due":"2027-07-31","items":[{"name":"助餐","fen":250000}]}]`
	twoItems = `[{"name":"全年","due":"2027-07-31","items":[{"name":"助餐","fen":600000},{"name":"助浴","fen":400000}]}]`

	advancePaid = `{"payment":{"milestone":1,"fen":500000,"day":"2026-08-10","voucher":"P1"}}`
	firstPassed = `{"acceptance":{"milestone":2,"day":"2026-09-20","items":[{"item":1,"verdict":"passed"}],
		"asked":0,"satisfied":0,"opinion":""}}`
	terminated = `{"termination":{"ground":"agreement","day":"2026-09-20","why":"双方协商一致"}}`
)

var sampleBooks = map[string]sampleBook{
	"plain":         {},
	"unreviewed":    {isUnreviewed: true},
	"accepted":      {entries: []string{purchasestest.AcceptedAll}},
	"under the law": {terms: map[string]any{"channel": "talks"}},
	"grant":         {terms: map[string]any{"channel": "grant"}},
	"two items":     {terms: map[string]any{"milestones": json.RawMessage(twoItems)}},
	"advance earned": {
		terms:   map[string]any{"milestones": json.RawMessage(advanceAndTwoPeriods)},
		entries: []string{advancePaid, firstPassed},
	},
	"overpaid": {
		terms:   map[string]any{"milestones": json.RawMessage(advanceAndTwoPeriods)},
		entries: []string{advancePaid, terminated},
	},
}

// sendToSampleBook sends a request to a new contract in a named state, as the person whose turn it is.
func sendToSampleBook(t *testing.T, name, body string) *httptest.ResponseRecorder {
	t.Helper()
	w := purchasestest.New(t)
	w.Stock()
	clerk := w.As("street")
	if name == "none" {
		return clerk.Do(http.MethodPost, "/contracts", body)
	}

	book, isKnown := sampleBooks[name]
	require.True(t, isKnown, name)
	registered := clerk.Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, book.terms))
	id := servertest.Read[contracts.ContractView](t, registered).ID
	path := "/contracts/" + id + "/entries"
	if book.isUnreviewed {
		w.Hires("chief", "示例-邵街", "XW-01", procedure.StreetHead)
		return w.As("chief").Do(http.MethodPost, path, body)
	}

	purchasestest.Confirm(w, id)
	for _, entry := range book.entries {
		servertest.Expect(t, http.StatusOK, clerk.Do(http.MethodPost, path, entry))
	}
	return clerk.Do(http.MethodPost, path, body)
}

func TestFormsMarkWhatTheServerRefuses(t *testing.T) {
	t.Parallel()
	for _, probe := range readFormProbes(t) {
		name := probe.Form
		if probe.Without != "" {
			name += " without " + probe.Without
		}

		t.Run(name, func(t *testing.T) {
			t.Parallel()
			response := sendToSampleBook(t, probe.Book, string(probe.Body))
			isRefused := response.Code != http.StatusOK
			require.Less(t, response.Code, http.StatusInternalServerError)

			require.Equal(t, probe.Marked, isRefused, "marked as required, and refused: %.300s", response.Body)
		})
	}
}

func TestEveryKindOfEntryHasAProbedForm(t *testing.T) {
	t.Parallel()
	probes := readFormProbes(t)
	for field := range reflect.TypeFor[contracts.ContractEntry]().Fields() {
		kind, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		isProbed := slices.ContainsFunc(probes, func(p formProbe) bool { return p.Form == kind && p.Without != "" })
		isEntry := field.IsExported() && field.Type.Kind() == reflect.Pointer
		require.True(t, isProbed || !isEntry, "add %s to required.test.tsx", kind)
	}
}

func TestATerminationWithoutTheEarnedAdvanceGetsTheProposedOne(t *testing.T) {
	t.Parallel()
	terminate := func(body string) contracts.ContractView {
		return servertest.Read[contracts.ContractView](t, sendToSampleBook(t, "advance earned", body))
	}

	omitted := terminate(terminated)
	require.Zero(t, omitted.Back, "the accepted half is worth the advance")
	require.Empty(t, omitted.Lines[0].Warnings)

	stated := terminate(strings.Replace(terminated, `"day"`, `"earned":0,"day"`, 1))
	require.EqualValues(t, 2_500_00, stated.Back)
}

func TestAReducedAmountIncludesItsShareOfTheAdvance(t *testing.T) {
	t.Parallel()
	const reduced = `{"acceptance":{"milestone":3,"day":"2026-09-20","asked":0,"satisfied":0,"opinion":"",
		"items":[{"item":1,"verdict":"reduced","fen":200000,"why":"少做"}]}}`

	view := servertest.Read[contracts.ContractView](t, sendToSampleBook(t, "advance earned", reduced))
	require.EqualValues(t, 2_000_00, view.Stages[2].Items[0].Worth)
}

func TestAnEntryHasNoSwitches(t *testing.T) {
	t.Parallel()
	for name, body := range map[string]string{
		"at_once":   strings.Replace(purchasestest.AcceptedAll, `{`, `{"at_once":false,`, 1),
		"ends_task": strings.Replace(purchasestest.AcceptedAll, `{`, `{"ends_task":false,`, 1),
		"gross":     strings.Replace(purchasestest.AcceptedAll, `"day"`, `"gross":false,"day"`, 1),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			refusal := sendToSampleBook(t, "plain", body)
			servertest.Expect(t, http.StatusUnprocessableEntity, refusal)
			require.Contains(t, refusal.Body.String(), name)
		})
	}
}
