package system

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

// mutant spoils valid requests at random.
type mutant struct{ *rand.Rand }

func pick[T any](m mutant, from []T) T { return from[m.IntN(len(from))] }

// odd are values that programs stumble over.
func (m mutant) odd() any {
	return pick(m, []any{
		nil,
		true,
		false,
		0,
		-1,
		1,
		int64(1) << 62,
		-9_007_199_254_740_993,
		0.1,
		json.Number("1e400"),
		json.Number("-0"),
		json.Number("99999999999999999999999999"),
		"",
		" ",
		"0",
		"null",
		"true",
		"é",
		"甲\x00乙",
		"甲\u202e乙",
		"甲\r\n乙",
		"😀😀",
		"../../etc/passwd",
		"' OR 1=1 --",
		"%s%n%d",
		"${jndi:x}",
		"<script>",
		"2026-02-30",
		"0000-00-00",
		"9999-12-31",
		"-1-1-1",
		"2026-10-26",
		"XW-ZR-2026-014",
		"XW-ZR-2026-014.99999999999999999999",
		strings.Repeat("长", 3000),
		strings.Repeat("x", 70_000),
		"\u2028",
		"\ufeff",
		[]any{},
		[]any{nil},
		[]any{[]any{[]any{}}},
		map[string]any{},
		map[string]any{"": nil},
		map[string]any{"title": map[string]any{"title": 1}},
		slices.Repeat([]any{"0101"}, 200),
		slices.Repeat([]any{"x"}, 60),
	})
}

// spoil changes one thing somewhere in a tree.
func (m mutant) spoil(v any) any {
	switch x := v.(type) {
	case map[string]any:
		names := slices.Sorted(maps.Keys(x))
		if len(names) == 0 || m.IntN(8) == 0 {
			x[pick(m, []string{
				"x",
				"",
				"Title",
				"title",
				"__proto__",
				"id",
				strings.Repeat("n", 500),
				"a\x00b",
			})] = m.odd()
			return x
		}

		name := pick(m, names)
		switch m.IntN(6) {
		case 0:
			delete(x, name)
		case 1:
			x[strings.ToUpper(name)] = x[name]
			if m.IntN(2) == 0 {
				delete(x, name)
			}
		case 2:
			x[name] = x[pick(m, names)]
		case 3:
			x[name] = m.odd()
		default:
			x[name] = m.spoil(x[name])
		}

		return x
	case []any:
		if len(x) > 0 && m.IntN(3) > 0 {
			i := m.IntN(len(x))
			x[i] = m.spoil(x[i])
			return x
		}
		return append(x, m.odd())
	}
	return m.odd()
}

// scramble changes the bytes of a body.
func (m mutant) scramble(b []byte) []byte {
	b = slices.Clone(b)
	for range 1 + m.IntN(3) {
		if len(b) == 0 {
			return b
		}
		i := m.IntN(len(b))
		switch m.IntN(4) {
		case 0:
			b[i] = byte(m.IntN(256))
		case 1:
			b = b[:i]
		case 2:
			b = slices.Insert(b, i, byte(m.IntN(256)))
		default:
			j := min(len(b), i+1+m.IntN(20))
			b = append(b[:j:j], b[i:]...)
		}
	}
	return b
}

// change spoils a request: its tree, its bytes, its headers or its address.
func (m mutant) change(q request) request {
	raw, err := json.Marshal(q.Body)
	if err != nil {
		panic(err) // never: the valid requests are plain data
	}

	q.Body = raw
	switch n := m.IntN(20); {
	case n < 13:
		var v any
		if err := json.Unmarshal(raw, &v); err != nil {
			panic(err)
		}
		for range 1 + m.IntN(2) {
			v = m.spoil(v)
		}
		if q.Body, err = json.Marshal(v); err != nil {
			panic(err)
		}
	case n < 16:
		q.Body = m.scramble(raw)
	case n < 17:
		q.Key = pick(m, []string{
			apiclient.NoKey,
			"x",
			strings.Repeat("k", 64),
			strings.Repeat("k", 65),
			"0123456789 abcdef",
			"0123456789abcde;",
		})
	case n < 18:
		q.Header = map[string]string{
			"Content-Type": pick(m, []string{
				"text/plain", "application/json; charset=utf-16", "multipart/form-data", "a/b/c", "application/xml",
			}),
		}
	default:
		i := strings.LastIndexByte(q.Path, '/') + 1
		q.Path = q.Path[:i] +
			url.PathEscape(pick(m, []string{
				"x",
				"\x00",
				"\xff",
				"..",
				"XW-ZR-2026-014.1",
				strings.Repeat("y", 300),
				"' OR 1=1",
			})) +
			pick(m, []string{"", "/actions", "?limit=-1", "?after=%ff", "/"})
	}

	return q
}

// valid builds requests that would be taken, on the open task of a case.
func valid(t *testing.T, number, task string) map[string]func() (string, request) {
	t.Helper()
	target := map[string]any{"unit": "XW-02", "role": procedure.StreetOffice}
	post := func(login, path string, body any) func() (string, request) {
		return func() (string, request) { return login, request{Method: "POST", Path: path, Body: body} }
	}
	onCase := "/cases/" + number + "/actions"

	return map[string]func() (string, request){
		"file":   post("tjj.sun", "/cases", systemtest.Filing(admission.Kind, systemtest.Application("变异"))),
		"urgent": post("wjj.wu", "/cases", systemtest.Filing(admission.Kind, urgent(t, "变异"))),
		"refuse": post("sq0101.tao", "/cases",
			systemtest.Filing(refusal.Kind, sampleform.Refusal("XW-SWJ", released.Civil("2026-09-04")))),
		"revise": post("office.qian", "/cases", systemtest.Filing(revision.Kind, sampleform.Revision())),
		"check":  post("tjj.sun", "/procedures/admission/check", map[string]any{"form": systemtest.Application("变异")}),
		"draft": post("tjj.sun", "/drafts", map[string]any{
			"kind":  "admission",
			"title": "变异",
			"form":  map[string]any{"title": "变异"},
			"files": []string{},
		}),
		"answer": post("jd01.jin", systemtest.ActionsPath(task), systemtest.Decision(procedure.AgreeIf, "变异")),
		"transfer": post("jd01.jin", systemtest.ActionsPath(task), map[string]any{
			"action":  "transfer",
			"target":  target,
			"opinion": "变异",
		}),
		"delegate": post("jd01.jin", systemtest.ActionsPath(task),
			map[string]any{"action": "delegate", "target": target}),
		"add": post("jd01.jin", systemtest.ActionsPath(task),
			map[string]any{"action": "add_before", "target": target}),
		"urge": post("tjj.sun", systemtest.ActionsPath(task), map[string]any{"action": "urge"}),
		"copy": post("tjj.sun", onCase, map[string]any{"action": "copy", "target": target}),
		"pause": post("office.qian", onCase, map[string]any{
			"action":  "pause",
			"ground":  "hearing",
			"opinion": "变异",
		}),
		"terminate": post("ops.bai", "/cases/"+number+"/remedies",
			map[string]any{"remedy": "terminate", "reason": "变异"}),
		"delegation": post("jd01.jin", "/delegations", map[string]any{
			"to":    "jd02.wei",
			"kinds": []string{"admission"},
			"begin": "2026-09-07",
			"end":   "2026-09-30",
		}),
		"user": post("admin.shui", "/users", map[string]any{
			"id":       "mole",
			"name":     "示例-变异",
			"password": "Nine-Rivers-2026",
		}),
		"post": post("admin.shui", "/posts", map[string]any{
			"user": "sq0103.qi",
			"unit": "0102",
			"role": procedure.CommunityDirector,
			"from": "2026-09-07",
			"to":   "2026-09-30",
		}),
		"unit": post("admin.shui", "/units", map[string]any{
			"code":   "XW-77",
			"name":   "变异局",
			"level":  "department",
			"parent": "XW",
		}),
		"calendar": func() (string, request) {
			return "admin.shui", request{
				Method: "PUT",
				Path:   "/calendars/2027",
				Body: map[string]any{
					"year":    2027,
					"source":  "变异",
					"version": "1",
					"off": []string{
						"2027-01-01", "2027-02-05", "2027-02-08", "2027-04-05", "2027-06-09", "2027-09-15",
						"2027-10-01",
					},
					"work": []string{},
				},
			}
		},
	}
}

// TestRandomMutations: whatever is sent, the answer is a result or a refusal with its reason, and a
// refusal changes nothing.
func TestRandomMutations(t *testing.T) {
	t.Parallel()
	const rounds = 1000
	m := mutant{systemtest.Random(t)}
	_, w := systemtest.Demonstration(t)

	number, task := freshTask(t, w)
	last := lastEvent(t, w, number, 1)
	refused, taken := 0, map[string]int{}
	for round := range rounds {
		requests := valid(t, number, task)
		kind := pick(m, slices.Sorted(maps.Keys(requests)))
		login, q := requests[kind]()
		q = m.change(q)
		r, err := w.As(t, login).Send(q)
		what := fmt.Sprintf("round %d, %s as %s: %s %.200q %.1500s", round, kind, login, q.Method, q.Path, q.Body)
		require.NoError(t, err, what)
		if fault := r.Fault(); fault != "" {
			t.Errorf("%s\n  %s", what, fault)
		}

		now := lastEvent(t, w, number, last.Seq)
		switch {
		case r.Status >= 400:
			refused++
			require.Equal(t, last.Hash, now.Hash, "refused, and yet something happened: %s\n  %s", what, r)
		default:
			taken[kind]++
		}

		if now.Hash != last.Hash { // it was valid after all: go on with a fresh case
			number, task = freshTask(t, w)
			last = lastEvent(t, w, number, 1)
		}
	}

	t.Logf("%d refused, taken: %v", refused, taken)
	require.Greater(t, refused, rounds/2, "the mutations are too tame")
	require.NotEmpty(t, taken, "the requests are not valid even before they are spoiled")
}

// lastEvent returns the last event of a case, which has at least seq events. It costs the program much less than the
// page of the case.
func lastEvent(t *testing.T, w *systemtest.Town, number string, seq int64) procedure.Event {
	t.Helper()
	var events []procedure.Event
	w.As(t, "ops.bai").Get(t, fmt.Sprintf("/cases/%s/events?after_seq=%d", number, seq-1), &events)
	require.NotEmpty(t, events)
	last := events[len(events)-1]
	require.NotEmpty(t, last.Hash)
	return last
}

// freshTask files a case and brings it to a hearing, where all its tasks stand.
func freshTask(t *testing.T, w *systemtest.Town) (number, task string) {
	t.Helper()
	number = w.File(t, "tjj.sun", admission.Kind, systemtest.Application("变异的对象", "0101"))
	w.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	w.Task(t, number, "community-hearing", "sq0101.tao")
	return number, w.Task(t, number, "street-hearing", "jd01.jin").ID
}
