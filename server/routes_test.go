package server

import (
	"encoding/json"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// sample is a valid request for every route, and somebody who may make it. The matrix below is complete by construction: a
// route without a sample fails.
func (w *world) samples() map[string]sample {
	n := "/cases/XW-ZR-2026-014"
	all := map[string]sample{
		"login":          {path: "/session", body: `{"login":"clerk","password":"` + testPassword + `"}`},
		"logout":         {path: "/session", by: "clerk", status: 204},
		"me":             {path: "/session", by: "clerk"},
		"switchPost":     {path: "/session/post", by: "clerk", body: `{"post":"p-clerk"}`, foreign: `{"post":"p-admin"}`},
		"changePassword": {path: "/session/password", by: "clerk", body: `{"old":"` + testPassword + `","new":"Xingwu-2027-tj"}`, status: 204},
		"demoAccounts":   {path: "/demo/accounts"},
		"procedures":     {path: "/procedures", by: "clerk"},
		"procedure":      {path: "/procedures/admission", by: "clerk"},
		"check":          {path: "/procedures/admission/check", by: "clerk", body: `{"form":{}}`},
		"standing":       {path: "/procedures/admission/standing", by: "clerk"},
		"drafts":         {path: "/drafts", by: "clerk"},
		"createDraft":    {path: "/drafts", by: "clerk", body: `{"kind":"admission","title":"x","form":{}}`},
		"draft":          {path: "/drafts/d1", by: "clerk"},
		"saveDraft":      {path: "/drafts/d1", by: "clerk", body: `{"version":1,"title":"x","form":{}}`},
		"deleteDraft":    {path: "/drafts/d1", by: "clerk", status: 204},
		"upload":         {path: "/attachments", by: "clerk", upload: true},
		"download":       {path: "/attachments/f1", by: "clerk"},
		"startCase":      {path: "/cases", by: "clerk", body: `{"kind":"admission","form":{}}`, status: 201},
		"cases":          {path: "/cases", by: "clerk"},
		"case":           {path: n, by: "clerk"},
		"caseEvents":     {path: n + "/events", by: "member"},
		"caseDeadline":   {path: n + "/deadlines/approval", by: "office"},
		"verifyCase":     {path: n + "/verify", by: "auditor"},
		"exportCase":     {path: n + "/archive.zip", by: "auditor", body: `{}`, prepare: func(w *world) { clear(w.events) }},
		"archiveKey":     {path: "/public/archive-keys/XW-ZR-2026-014"},
		"actOnCase":      {path: n + "/actions", by: "operator", body: `{"action":"terminate","opinion":"依据不足"}`},
		"tasks":          {path: "/tasks", by: "member"},
		"counts":         {path: "/tasks/counts", by: "member"},
		"task":           {path: w.taskPath(w.taskID), by: "member"},
		"actOnTask":      {path: w.taskPath(w.taskID) + "/actions", by: "member", body: `{"action":"answer","answer":"agree"}`},
		"checkCorrection": {path: w.taskPath(w.taskID) + "/check", by: "member", body: `{"form":{}}`,
			prepare: func(w *world) { w.kind.Stages[0].Corrects = true }},
		"copies":     {path: "/copies", by: "street"},
		"readCopy":   {path: "/copies/XW-ZR-2026-014.5/read", by: "street"},
		"command":    {path: "/commands/c1", by: "clerk"},
		"lists":      {path: "/lists", by: "street"},
		"list":       {path: "/lists/XW/versions/current", by: "street"},
		"listDiff":   {path: "/lists/XW/diff?from=2026.2&to=2026.3", by: "street"},
		"searchList": {path: "/lists/XW/search?q=%E6%89%AB%E7%A0%81%E7%8E%87", by: "street"},
		"askList":    {path: "/lists/XW/question?q=%E6%89%AB%E7%A0%81%E7%8E%87", by: "street"},
		"listTable":  {path: "/lists/XW/table", by: "street"},
		"checkList":  {path: "/lists/XW/check", by: "office", roll: map[string]string{}, file: "事项,类别\n居务公开,职责\n"},
		"importList": {path: "/lists/XW/versions", by: "office", roll: map[string]string{"accept": "true", "base": "2026.3"},
			file: "事项,类别\n居务公开,职责\n"},
		"retention": {path: "/cases/" + pollNumber + "/retention", by: "director", vote: func(t *testing.T) *voting { return preparing(t) }},
		"holdRoll": {path: "/cases/" + pollNumber + "/retention", by: "auditor", body: `{"held":true,"why":"诉讼未了"}`,
			vote: func(t *testing.T) *voting { return preparing(t) }},
		"caseList":         {path: n + "/list", by: "clerk"},
		"alikeCases":       {path: n + "/alike", by: "clerk"},
		"notices":          {path: "/notices?kind=list&open=true", by: "street"},
		"notice":           {path: "/notices/XW-ZR-2026-014.n6", by: "stranger"},
		"noticeFile":       {path: "/notices/XW-ZR-2026-014.n6/docx", by: "stranger"},
		"previewNotices":   {path: w.taskPath(w.taskID) + "/notices", by: "member", body: `{"answer":"agree"}`},
		"roles":            {path: "/roles", by: "street"},
		"units":            {path: "/units", by: "street"},
		"createUnit":       {path: "/units", by: "admin", body: `{"code":"0102","name":"石榴巷社区","level":"community","parent":"XW-01"}`},
		"changeUnit":       {path: "/units/XW-01", by: "admin", body: `{"name":"梧桐里街道"}`},
		"unitPeople":       {path: "/units/XW-CZ/people", by: "street"},
		"people":           {path: "/people?text=cl&levels=department", by: "street"},
		"users":            {path: "/users?text=cl", by: "street"},
		"createUser":       {path: "/users", by: "admin", body: `{"id":"newbie","name":"示例-新","password":"Lingqi-2026-ab"}`},
		"changeUser":       {path: "/users/street2", by: "admin", body: `{"disabled":true}`},
		"createPost":       {path: "/posts", by: "admin", body: `{"user":"street2","unit":"XW-01","role":"street.office","from":"2026-09-01"}`},
		"endPost":          {path: "/posts/p-street2", by: "admin", status: 204},
		"delegations":      {path: "/delegations", by: "member"},
		"createDelegation": {path: "/delegations", by: "member", body: `{"to":"clerk","begin":"2026-09-21","end":"2026-09-30"}`},
		"revokeDelegation": {path: "/delegations/g1", by: "member", status: 204},
		"officers":         {path: "/officers", by: "admin"},
		"deeds":            {path: "/deeds?kind=sign_in&person=a&from=2026-09-01&to=2026-09-30", by: "auditor"},
		"deedsXLSX":        {path: "/deeds.xlsx?thing=admin", by: "auditor"},
		"verifyDeeds":      {path: "/deeds/verify", by: "auditor"},
		"signIns":          {path: "/me/sign-ins", by: "clerk"},
		"calendars":        {path: "/calendars", by: "clerk"},
		"readCalendar":     {path: "/calendars/read", by: "admin", body: `{"text":"关于2027年部分节假日安排的通知 一、元旦：1月1日（周五）放假"}`},
		"previewCalendar":  {path: "/calendars/2026/preview", by: "admin", body: w.calendar2026()},
		"calendarChanges":  {path: "/calendars/changes", by: "admin"},
		"redate":           {path: "/calendars/redate", by: "admin", body: `{"all":true,"reason":"放假安排有误"}`},
		"saveCalendar":     {path: "/calendars/2026", by: "admin", body: w.calendar2026()},
		"clock":            {path: "/clock", by: "clerk"},
		"jump":             {path: "/clock/jump", by: "clerk", body: `{"to":"next"}`},
		"stream":           {path: "/stream", by: "clerk", streaming: true},
		"openapi":          {path: "/openapi.json"},
		"signInNotice":     {path: "/session/notice"},
	}
	maps.Copy(all, pollSamples())
	maps.Copy(all, staffSamples())
	maps.Copy(all, forecastSamples())
	maps.Copy(all, electionSamples())
	maps.Copy(all, opsSamples())
	maps.Copy(all, faultSamples())
	maps.Copy(all, notifySamples())
	maps.Copy(all, reportSamples())
	maps.Copy(all, registerSamples())
	maps.Copy(all, definitionSamples())
	maps.Copy(all, residentSamples())
	maps.Copy(all, contractSamples())
	maps.Copy(all, offerSamples())
	maps.Copy(all, signInSamples())
	maps.Copy(all, ssoSamples())
	return all
}

type sample struct {
	path, by          string
	body, foreign     string
	status            int // 200 when zero
	upload, streaming bool
	roll              map[string]string // fields of a form with the file of a roll
	file              string            // another file than a roll
	prepare           func(*world)
	vote              func(*testing.T) *voting // the vote that the route is about
}

// shared tells whether a sample needs nothing but what every world has in stock.
func (s sample) shared() bool { return s.vote == nil && s.prepare == nil }

// world is where a sample is tried. A receipt gets its number there.
func (s sample) world(t *testing.T) (*world, sample) {
	t.Helper()
	if s.vote != nil {
		v := s.vote(t)
		s.path = v.withTracker(s.path)
		return v.world, s
	}
	w := newWorld(t)
	w.stock()
	s.path = w.withIncident(s.path)
	if s.prepare != nil {
		s.prepare(w)
	}
	return w, s
}

// withIncident puts the incident in stock where an address asks for one: the store gives it its id.
func (w *world) withIncident(path string) string {
	return strings.Replace(path, "{incident}", w.incident, 1)
}

func (s sample) send(c *client, method string) int {
	var body any
	if s.body != "" {
		body = s.body
	}
	if s.upload {
		form, kind := multipartFile(c.t, "清单.txt", []byte("内容"))
		return c.do(method, s.path, form, "Content-Type", kind).Code
	}
	if s.roll != nil {
		form, kind := rollForm(c.t, "清册.csv", []byte(s.file), s.roll)
		return c.do(method, s.path, form, "Content-Type", kind).Code
	}
	return c.do(method, s.path, body).Code
}

func (w *world) calendar2026() string {
	cal, err := w.Calendar(w.t.Context(), "")
	require.NoError(w.t, err)
	for _, y := range cal.Years() {
		if y.Year == 2026 {
			raw, err := json.Marshal(y)
			require.NoError(w.t, err)
			return string(raw)
		}
	}
	w.t.Fatal("no calendar of 2026")
	return ""
}

// stock puts the things into the world that the samples name.
func (w *world) stock() {
	_, err := w.SaveDraft(w.t.Context(), draft("d1", "clerk"))
	require.NoError(w.t, err)
	w.uploaded(attachment("f1", "clerk"))
	w.blobs["sha"] = []byte("内容")
	w.commands["c1"] = command("c1", "clerk")
	w.delegates(delegation("g1", "member", "colleague"))
	w.deadlines["XW-ZR-2026-014"] = deadlines(w.t)
	w.stockOps()
	w.stockMessages()
}

// TestRoutesDocumentPolicies compares the route table, the OpenAPI document, what Gin serves, and the policies.
func TestRoutesDocumentPolicies(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	served := map[string]bool{}
	for _, r := range w.s.gin.Routes() {
		served[r.Method+" "+r.Path] = true
	}
	paths := w.s.api.OpenAPI().Paths
	documented := 0
	for _, item := range paths {
		for _, present := range []bool{item.Get != nil, item.Post != nil, item.Put != nil, item.Delete != nil, item.Patch != nil, item.Head != nil} {
			if present {
				documented++
			}
		}
	}
	require.Equal(t, len(w.s.table), documented)
	require.Len(t, served, len(w.s.table))
	ids := map[string]bool{}
	for _, r := range w.s.table {
		path := rest.Prefix + r.path
		require.True(t, served[r.method+" "+strings.NewReplacer("{", ":", "}", "").Replace(path)], "%s %s is not served", r.method, path)
		item := paths[path]
		require.NotNil(t, item, path)
		op := map[string]any{http.MethodGet: item.Get, http.MethodPost: item.Post, http.MethodPut: item.Put, http.MethodDelete: item.Delete}[r.method]
		raw, err := json.Marshal(op)
		require.NoError(t, err)
		require.Contains(t, string(raw), `"x-policy":"`+string(r.policy.Who)+`"`)
		require.Equal(t, r.needsKey(), strings.Contains(string(raw), rest.KeyHeader), "%s: key in the document", r.id)
		require.False(t, ids[r.id], "id %s twice", r.id)
		require.True(t, r.policy.declared(), r.id)
		require.True(t, chinese(r.summary), r.id)
		ids[r.id] = true
	}
}

// TestUndeclaredPolicy is the control: a route without a policy, or with an empty set of roles, cannot be registered.
func TestUndeclaredPolicy(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for _, p := range []Policy{{}, {Who: InRole}, {Who: "anyone"}, {Who: SignedIn, Roles: []procedure.Role{procedure.Admin}}} {
		err := w.s.register([]route{{http.MethodGet, "/secret", "secret", p, "秘密", rest.Bind(w.s.me), 0}})
		require.ErrorContains(t, err, "has no policy")
	}
}

// apiActions are the actions that the API accepts on a task, or on a case.
func apiActions(w *world, schema string) (actions []procedure.Action) {
	for _, a := range w.s.api.OpenAPI().Components.Schemas.Map()[schema].Properties["action"].Enum {
		actions = append(actions, procedure.Action(a.(string)))
	}
	return actions
}

// TestEveryActionIsJudged holds the rules of who may do what against the actions that the API accepts.
func TestEveryActionIsJudged(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	m, err := w.s.matter(asPrincipal(t, w, "member"), "XW-ZR-2026-014")
	require.NoError(t, err)
	for schema, task := range map[string]string{"TaskAction": w.taskID, "CaseAction": ""} {
		for _, a := range apiActions(w, schema) {
			require.NotEqual(t, string(a), a.Title())
			no := m.judged().docket.May(procedure.Command{Action: a, Task: task, Actor: m.who.actor()})
			require.True(t, no == nil || no.Code != "action.unknown", "%s is not judged", a)
		}
	}
}

// TestDocumentFile holds the console's copy of the document against the server.
func TestDocumentFile(t *testing.T) {
	t.Parallel()
	stored, err := os.ReadFile("../web/src/api/openapi.json")
	require.NoError(t, err)
	fresh, err := Document()
	require.NoError(t, err)
	require.True(t, strings.TrimSpace(string(stored)) == string(fresh), "the document is old; run: go run ./cmd/openapi > web/src/api/openapi.json")
}

// TestEveryDescriptionHasItsRoute keeps descriptions from outliving their routes.
func TestEveryDescriptionHasItsRoute(t *testing.T) {
	t.Parallel()
	s, err := build(Options{}, newRegistry())
	require.NoError(t, err)
	left := maps.Clone(descriptions)
	for _, r := range s.table {
		delete(left, r.id)
	}
	require.Empty(t, left)
}

// TestDistrictRoles fixes who sees a whole district.
func TestDistrictRoles(t *testing.T) {
	t.Parallel()
	for login, wide := range map[string]bool{"operator": true, "admin": true, "auditor": true, "office": true, "member": false, "clerk": false, "street": false} {
		w := newWorld(t)
		a, err := w.s.readAccount(t.Context(), login)
		require.NoError(t, err)
		units, err := w.s.unitsByCode(t.Context())
		require.NoError(t, err)
		p := newPrincipal(a, a.posts[0], units)
		require.Len(t, p.Scope, 1)
		require.Equal(t, wide, slices.Contains(p.Scope[0].Paths, "/YT/XW/"), login)
		require.False(t, p.Scope[0].Everything)
		require.Len(t, p.Scope[0].Paths, 1)
	}
}
