package api

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/servertest"
)

// replacement says how two people change the same settings, with the path and the user of the route's sample.
type replacement struct {
	read          string // where the settings are read, if not at the sample's path
	revision      string // a pattern for the text before the revision, if the first revision there is another one
	first, second string // bodies; the first is the sample's if it is empty
}

// otherPuts are the routes with PUT that replace no settings by rest.Revised.
var otherPuts = []string{
	// They require the revision or the version under which the thing is stored.
	"draftDefinition", "retireDefinition", "saveDraft", "saveConnection", "changeServiceAccount", "changeCustomPost",
	"saveIndicatorSheet",
	// They change only the values that the user has typed, or make a new thing.
	"changeUnit", "changeUser", "changeContact", "bindIdentity", "enterTerms", "saveView",
	// They are acts in a session or a case.
	"switchPost", "changePassword", "startFactor", "setDemoFault", "enterMeetingResult", "prepareAnswer", "closePolls",
	"chooseRecount", "handOut", "confirmPhrase",
}

func listReplacements(w *servertest.World) map[string]replacement {
	year := func(source string) string {
		var table map[string]any
		require.NoError(w.T, json.Unmarshal([]byte(w.Calendar2026()), &table))
		table["source"], table["version"] = source, ""
		text, err := json.Marshal(table)
		require.NoError(w.T, err)
		return string(text)
	}

	const board, people = "/polls/" + servertest.PollNumber, `{"users":["member"]}`
	return map[string]replacement{
		"saveSignInRules": {
			first:  `{"factor":false,"days":0,"former":5}`,
			second: `{"factor":false,"days":90,"former":0}`,
		},
		"saveSiteInfo": {second: `{"contact":"12345"}`},
		"saveCalendar": {read: "/calendars", first: year("甲"), second: year("乙")},
		"changeSetup":  {second: `{"district":"XW","in_use":[]}`},
		"placePost": {
			read:     "/users?text=witness",
			revision: `"deputy-post"[^}]*"`,
			second:   `{"office":"社区办"}`,
		},
		"saveNotifyChannels": {second: `{"routes":[{"kind":"urged","workplace":false,"mail":true,"sms":"always"}]}`},
		"saveNotifyTemplate": {second: `{"subject":"催办","text":"请办理"}`},
		"saveNotifyChoice":   {second: `{"channels":[],"quiet":true,"from":"20:00","to":"08:00","digest":true}`},
		"changeSubscription": {
			read:     "/service-accounts",
			revision: `"receiver"[^}]*"`,
			first:    `{"types":["case.closed"]}`,
			second:   `{"types":["case.started"]}`,
		},
		"holdRoll":       {second: `{"held":true,"why":"审计未了"}`},
		"setOpenData":    {second: `{"prefix":"ocds-aaaaaa"}`},
		"nameClerks":     {second: `{"users":[]}`},
		"nameCanvassers": {read: board, revision: `"canvassers_`, second: people},
		"nameEnterers":   {read: board, revision: `"enterers_`, second: people},
	}
}

func withRevision(body, revision string) string { return `{"revision":` + revision + "," + body[1:] }

func readRevision(t *testing.T, c *servertest.Client, path, before string) string {
	t.Helper()
	page := servertest.Expect(t, http.StatusOK, c.Do(http.MethodGet, path, nil)).Body.String()
	found := regexp.MustCompile(before + `revision":(\d+)`).FindStringSubmatch(page)
	require.NotNil(t, found, page)
	return found[1]
}

func TestAStalePageOverwritesNothing(t *testing.T) {
	t.Parallel()
	common := newWorld(t)
	all, replacements := samples(common), listReplacements(common)

	for _, route := range common.App.Server.Routes() {
		if !route.Replaces {
			require.True(t, route.Method != http.MethodPut || slices.Contains(otherPuts, route.ID), route.ID)
			continue
		}

		t.Run(route.ID, func(t *testing.T) {
			t.Parallel()
			require.Contains(t, replacements, route.ID)
			r := replacements[route.ID]
			w, s := all[route.ID].world(t)
			c := w.As(s.by)
			first, status := cmp.Or(r.first, s.body), cmp.Or(s.status, http.StatusOK)
			read := func() string { return readRevision(t, c, cmp.Or(r.read, s.path), r.revision) }

			stale := read()
			servertest.Expect(t, status, c.Do(route.Method, s.path, withRevision(first, stale)))
			require.Equal(t, 1, w.Number("SELECT count(*) FROM claims WHERE subject = 'settings/"+route.ID+"'"),
				"the write has taken the lock")
			saved := read()

			servertest.RefusedWith(t, c.Do(route.Method, s.path, withRevision(r.second, stale)), 409, "settings.stale")
			servertest.Expect(t, status, c.Do(route.Method, s.path, withRevision(first, stale))) // a retry
			require.Equal(t, saved, read())

			servertest.Expect(t, status, c.Do(route.Method, s.path, withRevision(r.second, saved)))
			servertest.Expect(t, status, c.Do(route.Method, s.path, first)) // without a revision
			require.Equal(t, saved, read())
		})
	}
}

func TestOneOfSimultaneousSavesWins(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	revision := readRevision(t, w.As("admin"), "/site", "")

	statuses := make([]int, 8)
	var saving sync.WaitGroup
	for i := range statuses {
		c, body := w.As("admin"), withRevision(fmt.Sprintf(`{"contact":"%d"}`, i), revision)
		saving.Go(func() { statuses[i] = c.Do(http.MethodPut, "/site", body).Code })
	}
	saving.Wait()

	slices.Sort(statuses)
	require.Equal(t, []int{200, 409, 409, 409, 409, 409, 409, 409}, statuses)
}
