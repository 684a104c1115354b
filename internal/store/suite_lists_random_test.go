package store_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

func oneOf[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// saveRandomCases writes cases of two procedures with random titles, tasks and copies. Most are closed, and some
// are kept from 0101.
func saveRandomCases(t *testing.T, b storetest.Bundle, r *rand.Rand, n int) {
	t.Helper()
	storetest.SaveTree(t, b)
	director := procedure.Actor{User: "tao", Name: "示例-陶", Unit: "0101", Role: procedure.CommunityDirector}
	for i := range n {
		number := fmt.Sprintf("XW-ZR-2026-%03d", i+1)
		by := oneOf(r, storetest.Initiator, storetest.Initiator, storetest.Initiator, director)
		title := ""
		for range 2 + r.IntN(5) {
			title += oneOf(r, "防", "汛", "物资", "𠮷", "a", "B", "７", "-", " ", "%", `"`, "é")
		}

		filing := procedure.Filing{
			Case:      number,
			Kind:      oneOf(r, storetest.Kind, storetest.Kind, storetest.Kind, "other"),
			Version:   1,
			District:  "XW",
			Initiator: by,
			Clock:     procedure.RealClock(),
			KeptFrom:  oneOf(r, "", "", "", "0101"),
		}

		s := (&storetest.Script{Number: number, Next: storetest.Now.Add(time.Duration(r.IntN(20)) * time.Hour)}).
			Add(procedure.CaseStarted, by, "", procedure.Started{Filing: filing, Title: title})
		closes := r.IntN(4) > 0
		for range 1 + r.IntN(2) {
			holder := oneOf(r, storetest.Office, storetest.Office, storetest.Office, storetest.StreetA,
				storetest.StreetA, storetest.StreetB, storetest.Helper)
			answer := storetest.Answered(s.Task(holder, r.IntN(4)))
			answer.Holder = holder
			if closes || r.IntN(2) == 0 {
				s.Add(procedure.TaskAnswered, oneOf(r, storetest.Officer, storetest.Delegate), "", answer)
			}
			storetest.AppendAll(t, b, s)
			if r.IntN(4) == 0 {
				s.Add(procedure.TaskReopened, storetest.Officer, "", procedure.Tasked{Task: answer.Task}).
					Add(procedure.TaskAnswered, oneOf(r, storetest.Officer, storetest.Delegate), "", answer)
			}
		}

		s.Add(procedure.CaseCopied, storetest.Officer, "", procedure.Copied{
			Copy: number + "/c",
			To:   oneOf(r, storetest.Office, storetest.StreetA, storetest.Helper),
		})
		storetest.AppendAll(t, b, s)
		if r.IntN(3) == 0 {
			s.Add(procedure.TaskRead, storetest.Officer, "", procedure.Tasked{Task: number + "/c"})
		}
		if closes {
			state := oneOf(r, procedure.Completed, procedure.Completed, procedure.Completed, procedure.Withdrawn)
			s.Ends(state)
		}

		storetest.AppendAll(t, b, s)
	}
}

func randomScopes() []record.Scope {
	own := record.Grant{
		Users:   []string{"wang"},
		Holders: []procedure.Holder{storetest.StreetA},
		Paths:   []string{"/T/XW/XW-01/"},
	}

	deputy := record.Grant{
		Users:   []string{"li", "zhao"},
		Holders: []procedure.Holder{storetest.Office, storetest.Helper},
	}
	limited, kept := deputy, deputy
	limited.Kinds, kept.KeptFrom = []procedure.Kind{"other"}, []record.Exclusion{{Unit: "0101"}}
	many := record.Grant{Holders: []procedure.Holder{storetest.StreetA}}
	for i := range 300 {
		many.Holders = append(many.Holders, procedure.Holder{Unit: fmt.Sprint("C", i), Role: procedure.GridWorker})
	}

	return []record.Scope{
		storetest.Everything,
		{own},
		{deputy},
		{limited},
		{kept},
		{own, kept},
		{kept, limited},
		{{Holders: []procedure.Holder{{Unit: "0101", Role: procedure.CommunityDirector, User: "tao"}}}},
		{many},
	}
}

// part returns a random piece of a text.
func part(r *rand.Rand, text string) string {
	letters := []rune(text)
	from := r.IntN(len(letters))
	return string(letters[from:min(len(letters), from+1+r.IntN(5))])
}

// Whichever way the store finds a page, the list is what checking every case by itself gives. Pages are short, so
// that windows are too.
func testRandomLists(t *testing.T, b storetest.Bundle) {
	ctx, r := t.Context(), rand.New(rand.NewPCG(41, 1))
	saveRandomCases(t, b, r, 70)
	all := storetest.AllPages(t, func(after string) (record.Page[record.Case], error) {
		return b.Cases(ctx, storetest.Everything, record.CaseFilter{After: after, Limit: 200})
	})
	require.Len(t, all, 70)

	found := 0
	for range 80 {
		scope := oneOf(r, randomScopes()...)
		f := record.CaseFilter{
			Sort:  oneOf(r, "due", "started", "changed"),
			Limit: oneOf(r, 1, 3, 8),
			Kind:  oneOf(r, "", "", "", storetest.Kind, "other"),
			State: oneOf(r, "", "", "", procedure.Withdrawn),
			Unit:  oneOf(r, "", "", "", "XW-01"),
			Open:  oneOf(r, nil, nil, nil, new(true), new(false)),
		}

		if r.IntN(2) == 0 {
			c := oneOf(r, all...)
			f.Phrase = part(r, oneOf(r, c.Title, c.Title, c.Number[6:]))
		}

		want := slices.DeleteFunc(slices.Clone(all), func(c record.Case) bool {
			text := record.NormalizeForSearch(
				strings.Join([]string{c.Number, c.Title, c.Initiator, c.InitiatorName}, "\n"),
			)
			if (f.Kind != "" && c.Kind != f.Kind) ||
				(f.State != "" && c.State != f.State) ||
				(f.Unit != "" && c.Unit != "0101") ||
				(f.Open != nil && c.State.Open() != *f.Open) ||
				(strings.TrimSpace(f.Phrase) != "" && !strings.Contains(text, record.NormalizeForSearch(f.Phrase))) {
				return true
			}
			_, hidden := b.Case(ctx, scope, c.Number)
			return hidden != nil
		})

		if f.Sort != "due" {
			slices.SortFunc(want, func(x, y record.Case) int {
				if f.Sort == "started" {
					return cmp.Or(y.StartedAt.Compare(x.StartedAt), strings.Compare(y.Number, x.Number))
				}
				return cmp.Or(y.ChangedAt.Compare(x.ChangedAt), strings.Compare(y.Number, x.Number))
			})
		}

		got := storetest.AllPages(t, func(after string) (record.Page[record.Case], error) {
			f.After = after
			return b.Cases(ctx, scope, f)
		})
		require.Equal(t, numbersOf(want), numbersOf(got), "%+v in %+v", f, scope)
		found += len(got)
	}

	require.Greater(t, found, 300)
}

func numbersOf(list []record.Case) (numbers []string) {
	for _, c := range list {
		numbers = append(numbers, c.Number)
	}
	return numbers
}

// The stored counts are the lengths of their lists, for deputies too, and a rebuild arrives at the same.
func testRandomCounts(t *testing.T, b storetest.Bundle) {
	ctx, r := t.Context(), rand.New(rand.NewPCG(41, 2))
	saveRandomCases(t, b, r, 50)
	check := func() (done []int) {
		for _, scope := range randomScopes() {
			answered := func(f record.TaskFilter) []record.Task {
				return storetest.AllPages(t, func(after string) (record.Page[record.Task], error) {
					f.Box = record.BoxDone
					f.After = after
					f.Limit = 20
					return b.Tasks(ctx, scope, f)
				})
			}

			tasks := answered(record.TaskFilter{})
			require.True(t, slices.IsSortedFunc(tasks, func(x, y record.Task) int {
				return y.ClosedAt.Compare(*x.ClosedAt)
			}))
			copies := storetest.AllPages(t, func(after string) (record.Page[record.Copy], error) {
				return b.Copies(ctx, scope, true, after, 7)
			})

			all := storetest.AllPages(t, func(after string) (record.Page[record.Copy], error) {
				return b.Copies(ctx, scope, false, after, 20)
			})
			require.Equal(t,
				copies,
				append([]record.Copy(nil),
					slices.DeleteFunc(all, func(c record.Copy) bool { return c.ReadAt != nil })...),
			)

			counts, err := b.Counts(ctx, scope, "2026-09-01")
			require.NoError(t, err)
			require.Equal(t, []int{len(tasks), len(copies)}, []int{counts.Done, counts.Copied}, "%+v", scope)
			done = append(done, counts.Done)
			want := slices.DeleteFunc(tasks, func(task record.Task) bool {
				return task.Kind != storetest.Kind || !strings.Contains(task.CaseTitle, "物资")
			})
			require.ElementsMatch(t, want, answered(record.TaskFilter{Kind: storetest.Kind, Text: "形式 物资"}))
		}
		return done
	}

	done := check()
	require.Less(t, done[4], done[2], "a deputy does not count what is kept from his community")
	require.Positive(t, done[3])
	require.NoError(t, b.Refold(ctx, "XW-ZR-2026-001"))
	require.Equal(t, done, check())

	rebuild(t, b)
	require.Equal(t, done, check())
}

// A closed case is found by its text once the index is filled, also if it has more terms than the index takes.
func testFullTextIndex(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	var long strings.Builder
	for i := range 60_000 {
		long.WriteString(string([]rune{rune(0x4e00 + i%300), rune(0x5e00 + i/300)}))
	}

	for i := range 30 { // the first two lie beyond the first window
		s := storetest.NewScript(fmt.Sprintf("XW-ZR-2026-%03d", i+1))
		s.Ends(procedure.Completed)
		storetest.AppendAll(t, b, s)
	}

	storetest.Exec(t, b,
		"INSERT INTO case_words (case_number, words) VALUES ('XW-ZR-2026-001', '防汛物资'), ('XW-ZR-2026-002', '"+long.String()+"防汛')")
	storetest.Exec(t, b, "DELETE FROM fts_cases")
	f := record.CaseFilter{Text: "防汛", Sort: "started", Limit: 2}
	require.Empty(t, listed(t, b, storetest.Everything, f), "the search goes through the index")
	require.NoError(t, b.IndexForms(ctx))
	require.Equal(t, []string{"XW-ZR-2026-002", "XW-ZR-2026-001"}, listed(t, b, storetest.Everything, f))
}

// The messages about the tasks of a closed case are marked, whether they are fanned out before or after it closes.
func testObsoleteMessages(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	require.NoError(t, b.CreateUser(ctx, record.User{ID: "li", Name: "示例-李四"}, "hash"))
	require.NoError(t, b.SavePost(ctx, record.Post{
		ID:   "li",
		User: "li",
		Unit: storetest.Office.Unit,
		Role: storetest.Office.Role,
		From: "2026-01-01",
	}))

	now := notify.Tick{Engine: storetest.Now, Case: storetest.Now}
	for i, fannedEarly := range []bool{true, false, true} {
		s := storetest.NewScript(fmt.Sprintf("XW-ZR-2026-%03d", i+1))
		task := s.Task(storetest.Office, 3)
		storetest.AppendAll(t, b, s)
		if fannedEarly {
			fanOut(t, b, now)
		}

		s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(task))
		if i == 2 { // it stays open, and the answer is taken back
			storetest.AppendAll(t, b, s)
			s.Add(procedure.TaskReopened, storetest.Officer, "", procedure.Tasked{Task: task})
		} else {
			s.Ends(procedure.Completed)
		}

		storetest.AppendAll(t, b, s)
		if !fannedEarly {
			fanOut(t, b, now)
		}
		require.Len(t, storetest.QueryRows(t, b.Raw(t), "SELECT id FROM deliveries WHERE obsolete"), 1,
			"a task that closed first has no message")
	}

	require.Equal(t, 1, countUnread(t, b, "li"))
}
