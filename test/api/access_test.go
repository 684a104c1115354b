package api

import (
	"flag"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

// accessFile says of every route which kind of person it lets in. It is written by TestAccess with -update.
const accessFile = "testdata/access.md"

var update = flag.Bool("update", false, "write "+accessFile+" anew")

// callers are the kinds of people, as the file names them: who is nobody, and the people of the town.
var callers = []struct{ login, title string }{
	{"", "未登录"}, {"clerk", "部门经办"}, {"member", "联审成员"}, {"colleague", "联审成员的同事"}, {"office", "准入办"}, {"street", "街道"},
	{"director", "社区主任"}, {"committee", "选举委员会"}, {"witness", "监票人"}, {"street2", "另一街道"}, {"stranger", "外区"},
	{"operator", "运行监控"}, {"admin", "系统管理"}, {"auditor", "审计"}, {"inspector", "督查"}, {systemLogin, "对接系统"},
}

// systemLogin stands for a service account of the applying department that has every scope.
const systemLogin = "service:platform"

// What a route says to somebody.
const (
	letIn   = "●"
	notHim  = "○"
	nothing = "" // what he asks for does not exist for him
)

// verdict reads an answer. Whoever asks for what is his own, and has nothing, is let in.
func verdict(t *testing.T, r rest.Route, status int) string {
	t.Helper()
	require.Less(t, status, http.StatusInternalServerError)
	switch {
	case status == http.StatusUnauthorized || status == http.StatusForbidden:
		return notHim
	case status == http.StatusNotFound && (r.Policy.Object != policy.Own || strings.Contains(r.Path, "{")):
		return nothing
	}
	return letIn
}

// TestAccess sends to every route a request that succeeds for the right person, as everybody, and holds the answers
// against the policy and the committed file. Whoever is not let in leaves everything as it was, and so does whoever
// reads: other sites can make a browser send a GET.
func TestAccess(t *testing.T) {
	t.Parallel()
	common := arrive(t, sample{})
	samples := samples(common.World)
	table := common.App.Server.Routes()
	known := readAccess(t)
	for _, c := range callers {
		common.enter(t, c.login)
	}

	common.before = common.Kept()
	var mu sync.Mutex
	found := map[string][]string{}

	t.Run("routes", func(t *testing.T) {
		for _, r := range table {
			s, ok := samples[r.ID]
			if !ok {
				t.Errorf("route %s has no sample", r.ID)
				continue
			}
			t.Run(r.ID, func(t *testing.T) {
				t.Parallel()
				row := tryEverybody(t, r, s, known[r.ID], common)
				mu.Lock()
				defer mu.Unlock()
				found[r.ID] = row
			})
		}
	})
	require.Equal(t, common.before, common.Kept(), "somebody who reads, or was not let in, has changed something")

	common.enter(t, "clerk").Do(http.MethodDelete, "/drafts/d1", nil)
	require.NotEqual(t, common.before, common.Kept(), "control")
	require.Len(t, samples, len(table), "a sample without a route")
	if *update {
		require.NoError(t, os.WriteFile(accessFile, []byte(accessText(table, found)), 0o600))
		return
	}

	for id, row := range found {
		require.Equal(t, known[id], row,
			"%s lets in others than %s says; if that is meant, run: go test ./test/api -run 'TestAccess$' -update",
			id, accessFile)
	}

	if len(found) < len(table) { // some routes were chosen with -run
		return
	}
	require.Equal(t, string(filetest.Read(t, accessFile)), accessText(table, found))
}

// tryEverybody gives a verdict for each of the callers. Whoever only reads, or is not let in by what the file says,
// comes to the world that all routes have in common; a write that succeeds has its own.
func tryEverybody(t *testing.T, r rest.Route, s sample, known []string, common *visited) []string {
	t.Helper()
	row := make([]string, len(callers))
	order := make([]int, len(callers))
	for i := range order {
		order[i] = i
	}

	rank := func(i int) int {
		switch {
		case known != nil && known[i] != letIn:
			return 0
		case callers[i].login == s.by:
			return 1
		}
		return 2
	}

	slices.SortStableFunc(order, func(a, b int) int { return rank(a) - rank(b) })
	var own *visited
	for _, i := range order {
		login := callers[i].login
		if s.shared() && (r.Method == http.MethodGet || rank(i) == 0) {
			if row[i] = common.tries(t, r, s, login); known == nil || row[i] == known[i] {
				continue
			}
		}
		if own == nil {
			own = arrive(t, s)
		}
		if rank(i) == 1 && r.Method != http.MethodGet {
			own.unchanged(t)
		}

		row[i] = own.tries(t, r, own.sample, login)
		// whoever came before him may have changed what he asks for
		if own.changed && (known == nil || row[i] != known[i]) {
			own = arrive(t, s)
			row[i] = own.tries(t, r, own.sample, login)
		}

		own.changed = own.changed || (row[i] == letIn && r.Method != http.MethodGet)
	}

	if own != nil && r.Method == http.MethodGet {
		own.unchanged(t)
	}
	return row
}

// visited is a world to which people come one after the other.
type visited struct {
	*servertest.World
	sample  // as it is tried there
	inside  map[string]guest
	before  string // all that was stored; empty: those who are not let in do not come here
	changed bool
}

// unchanged proves that nobody has written anything yet.
func (v *visited) unchanged(t *testing.T) {
	t.Helper()
	if v.before != "" {
		require.Equal(t, v.before, v.Kept(), "somebody who reads, or was not let in, has changed something")
	}
}

// guest is a browser in which somebody has signed in, and who that is.
type guest struct {
	servertest.Client
	who *access.Principal
}

func arrive(t *testing.T, s sample) *visited {
	t.Helper()
	v := &visited{inside: map[string]guest{}}
	v.World, v.sample = s.world(t)
	system := v.System("platform", "XW-TJ", record.Scopes()...)
	who, err := v.App.Access.ServicePrincipal(t.Context(), "platform")
	require.NoError(t, err)
	v.inside[systemLogin] = guest{*system, who}
	if s.shared() {
		return v
	}
	v.before = v.Kept()
	return v
}

// enter signs somebody in, once.
func (v *visited) enter(t *testing.T, login string) *guest {
	t.Helper()
	g, ok := v.inside[login]
	if !ok {
		g.Client = *v.Client()
		if login != "" {
			g = guest{*v.As(login), access.From(servertest.AsPrincipal(t, v.World, login))}
		}
		v.inside[login] = g
	}
	g.T = t
	return &g
}

// tries sends a sample as somebody. The right person gets what the sample says.
func (v *visited) tries(t *testing.T, r rest.Route, s sample, login string) string {
	t.Helper()
	s.path = withIncident(v.World, s.path)
	g := v.enter(t, login)
	if no := access.Admit(r.Policy, g.who); s.streaming && no == nil {
		return letIn // stream_test.go
	} else if no != nil {
		require.Equal(t, notHim, verdict(t, r, s.send(&g.Client, r.Method)), "%s: the policy refuses %q", r.ID, login)
		return notHim
	}

	if s.foreign != "" && login == s.by {
		require.Equal(t, http.StatusNotFound, g.Do(r.Method, s.path, s.foreign).Code)
	}

	status := s.send(&g.Client, r.Method)
	if login == s.by {
		want := s.status
		if want == 0 {
			want = http.StatusOK
		}
		require.Equal(t, want, status, "%s as %q", r.ID, login)
		return letIn
	}

	return verdict(t, r, status)
}

const accessHead = `# 权限表：谁能看什么、做什么

每行是一项操作，每列是一种人。● 可以；○ 被拒绝，并记入操作日志；空白表示对他来说不存在。

例子：区统计局申请的一项社区工作，区财政局参加联审；槐荫社区的一次表决和一次换届选举，都在同一个街道。「可以」指这个岗位能用，本人还要符合这一步的条件。最后一列是区统计局的一个对接系统，三项权限都有。

`

func accessText(table []rest.Route, found map[string][]string) string {
	var b strings.Builder
	b.WriteString(accessHead + "| 操作 | 接口 |")
	for _, c := range callers {
		b.WriteString(" " + c.title + " |")
	}
	b.WriteString("\n| --- | --- |" + strings.Repeat(" :-: |", len(callers)) + "\n")
	for _, r := range table {
		fmt.Fprintf(&b, "| %s | `%s %s` | %s |\n", r.Summary, r.Method, r.Path, strings.Join(found[r.ID], " | "))
	}
	return b.String()
}

// readAccess reads the rows of the file by the ids of their routes.
func readAccess(t *testing.T) map[string][]string {
	t.Helper()
	raw, err := os.ReadFile(accessFile)
	if os.IsNotExist(err) {
		return nil
	}

	require.NoError(t, err)
	ids := map[string]string{}
	for _, r := range newWorld(t).App.Server.Routes() {
		ids["`"+r.Method+" "+r.Path+"`"] = r.ID
	}

	rows := map[string][]string{}
	for line := range strings.Lines(string(raw)) {
		cells := strings.Split(strings.TrimSpace(line), "|")
		if len(cells) != len(callers)+4 {
			continue
		}
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		if id := ids[cells[2]]; id != "" {
			rows[id] = cells[3 : len(cells)-1]
		}
	}

	return rows
}
