package stores

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/personal"
	"gongzhi/internal/platform/seal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
)

const (
	phonePrefix = "1390000"
	filedForm   = `{"phone":"13900000001","place":"大厅"}`
	amendedForm = `{"phone":"13900000002","place":"门口"}`
	privateUI   = `{"only":{"phone":["review"]}}`
)

// openWith opens the database again, with one procedure whose form has the given layout.
func openWith(t *testing.T, b bundle, ui string) *stores.Store {
	t.Helper()
	s, err := stores.Open(t.Context(), store.Options{
		URL:     b.URL,
		Catalog: []procedure.Procedure{{Kind: storetest.Kind, UI: []byte(ui)}},
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	return s
}

func unlockedWith(t *testing.T, b bundle, ui string) *stores.Store {
	t.Helper()
	s := openWith(t, b, ui)
	require.NoError(t, s.EncryptWith(t.Context(), storetest.SealKey))
	return s
}

// correctedCase files, corrects and closes a case, and leaves a kept answer and a preparation behind.
func correctedCase(t *testing.T, b bundle, s *stores.Store) string {
	t.Helper()
	ctx, start := t.Context(), storetest.Filing("start")
	storetest.SaveTree(t, b.Bundle)
	start.Form, start.Command.Request = []byte(filedForm), "digest of "+phonePrefix
	filed, _, err := s.StartCase(ctx, start)
	require.NoError(t, err)

	c := record.Command{
		Request: "another digest of " + phonePrefix,
		Fields:  []byte(amendedForm),
		Command: procedure.Command{
			ID:      "again",
			Case:    filed.Case,
			Action:  procedure.ActAnswer,
			Actor:   storetest.Initiator,
			Amended: &procedure.Amended{Title: "门口的事"},
		},
	}

	for _, want := range []bool{true, false} {
		stored, fresh, err := s.SubmitCommand(ctx, c)
		require.NoError(t, err)
		require.Equal(t, want, fresh)
		require.Equal(t, amendedForm, string(stored.Fields))
	}

	script := storetest.NewScript(filed.Case)
	task := script.Task(storetest.Office, 3)
	script.Add(procedure.TaskAnswered, storetest.Initiator, c.ID, procedure.Answered{
		Task:   task,
		Answer: procedure.Agree,
		Amends: &procedure.Amends{Version: 2},
	})

	script.Ends(procedure.Completed)
	for range 2 {
		_, err = s.Append(ctx, filed.Case, script.Events)
		require.NoError(t, err)
	}

	kase, err := s.Case(ctx, record.Scope{{Everything: true}}, filed.Case)
	require.NoError(t, err)
	require.Equal(t, "门口的事", kase.Title, "the title comes from the command, not from the engine")
	require.NoError(t, s.KeepOpinion(ctx, c))

	_, err = s.SavePreparation(ctx, record.Preparation{
		ID:      "p",
		Unit:    "XW",
		Case:    filed.Case,
		State:   record.PreparationWaiting,
		Content: record.PreparedContent{Form: c.Fields},
	})
	require.NoError(t, err)
	return filed.Case
}

// readable is all that the store gives out of a case.
func readable(t *testing.T, s *stores.Store, number string) string {
	t.Helper()
	ctx := t.Context()
	filing, err1 := s.CaseFiling(ctx, number)
	events, err2 := s.Events(ctx, number, 0, 0)
	command, err3 := s.Command(ctx, "again")
	drafts, err4 := s.Drafts(ctx, storetest.Initiator.User)
	prepared, err5 := s.Preparations(ctx, []string{"XW"}, storetest.Now)
	text, err6 := json.Marshal([]any{filing, events, command, command.Request, drafts, prepared})
	require.Equal(t, make([]error, 6), []error{err1, err2, err3, err4, err5, err6})
	return string(text)
}

func rawRows(t *testing.T, b bundle) string {
	t.Helper()
	return fmt.Sprint(storetest.Dump(t, b.Bundle, "filings", "commands", "events", "drafts", "preparations", "cases",
		"tasks", "case_words", "outbox"))
}

func verifies(t *testing.T, s *stores.Store, number string) bool {
	t.Helper()
	v, err := s.VerifyCase(t.Context(), number)
	require.NoError(t, err)
	return v.IsIntact()
}

func eraseOn(t *testing.T, s *stores.Store, days ...int) {
	t.Helper()
	for _, day := range days {
		require.NoError(t,
			s.EraseExpired(t.Context(), personal.Periods{Private: 100}, storetest.Now.AddDate(0, 0, day)))
	}
}

func testPrivateSealedAndErased(t *testing.T, b bundle) {
	s, locked := unlockedWith(t, b, privateUI), openWith(t, b, privateUI)
	number := correctedCase(t, b, s)
	require.NotContains(t, rawRows(t, b), phonePrefix)
	require.Contains(t, rawRows(t, b), "大厅")
	require.NotContains(t, rawRows(t, b), fmt.Sprintf("%x", sha256.Sum256([]byte(filedForm))),
		"a guess cannot be tested")
	whole := readable(t, s, number)
	require.Contains(t, whole, filedForm)
	require.Contains(t, whole, amendedForm)
	require.True(t, verifies(t, locked, number))
	_, err := locked.CaseFiling(t.Context(), number)
	require.ErrorIs(t, err, store.ErrPrivateLocked)

	hold := personal.Hold{By: "示例-审", Why: "诉讼", At: storetest.Now}
	require.NoError(t, s.HoldRoll(storetest.Administers(t, storetest.Now), number, true, hold))
	eraseOn(t, s, 200, 300)
	require.NoError(t, s.HoldRoll(storetest.Administers(t, storetest.Now), number, false, hold))
	eraseOn(t, s, 300, 330)
	require.Equal(t, whole, readable(t, s, number), "held, and then announced")
	eraseOn(t, s, 331)
	require.NotContains(t, readable(t, s, number), phonePrefix)
	require.Contains(t, readable(t, s, number), `{"place":"门口"}`)
	_, err = locked.Rebuild(t.Context())
	require.NoError(t, err)
	require.True(t, verifies(t, s, number))
}

func TestPrivateValuesOfALostKeyCountAsErased(t *testing.T) {
	t.Parallel()
	url := storetest.SQLite(t)
	b := bundle{Bundle: storetest.Bundle{Store: storetest.OpenURL(t, url), URL: url}}
	s := unlockedWith(t, b, privateUI)
	number := correctedCase(t, b, s)
	ctx, next := t.Context(), seal.Key{9, 9}
	whole := readable(t, s, number)

	require.NoError(t, s.EncryptWith(ctx, next))
	require.True(t, damage.IsLasting(s.CheckCase(ctx, number)), "no key has been given up")

	require.NoError(t, s.EncryptWithRing(ctx, seal.Ring{Keys: []seal.Key{next}, First: next, HasLost: true}))
	require.NoError(t, s.CheckCase(ctx, number))
	require.NotContains(t, readable(t, s, number), phonePrefix)
	require.Contains(t, readable(t, s, number), `{"place":"门口"}`)

	filing, err := s.CaseFiling(ctx, number)
	require.NoError(t, err)
	require.True(t, filing.PrivateErased)
	waiting, err := s.WaitingPreparations(ctx, nil)
	require.NoError(t, err)
	require.Empty(t, waiting)

	s.Unlock(seal.Ring{Keys: []seal.Key{next, storetest.SealKey}, First: next})
	require.Equal(t, whole, readable(t, s, number), "the key has been found again")
}

func testPrivateRetained(t *testing.T, b bundle) {
	s := unlockedWith(t, b, `{"only":{"phone":["review"]},"retained":"15 年"}`)
	number := correctedCase(t, b, s)
	eraseOn(t, s, 200, 300)
	require.Contains(t, readable(t, s, number), filedForm)
	require.NotContains(t, rawRows(t, b), phonePrefix)
}

// testPrivateFormer stores a case as earlier releases did, in plain text, by hiding from the store that a
// field is private.
func testPrivateFormer(t *testing.T, b bundle) {
	former := unlockedWith(t, b, "")
	number := correctedCase(t, b, former)
	storetest.Exec(t, b.Bundle,
		`UPDATE drafts SET title = '标题', form = '{"case":"`+number+`","fields":`+amendedForm+`}'`)
	storetest.Exec(t, b.Bundle,
		`UPDATE preparations SET body = '{"case":"`+number+`","content":{"form":`+amendedForm+`}}'`)
	require.Contains(t, rawRows(t, b), phonePrefix)

	before := readable(t, former, number)
	for range 2 {
		s := unlockedWith(t, b, privateUI)
		require.NoError(t, s.WipePlainText(t.Context()))
		require.NotContains(t, rawRows(t, b), phonePrefix)
		require.Equal(t, before, readable(t, s, number), "with every hash")
	}

	s, locked := unlockedWith(t, b, privateUI), openWith(t, b, privateUI)
	for _, days := range [][]int{nil, {200, 300}} {
		eraseOn(t, s, days...)
		for _, reader := range []*stores.Store{s, locked} {
			require.True(t, verifies(t, reader, number))
			for _, column := range [][2]string{{"events", "fields"}, {"filings", "form"}} {
				const swap = "UPDATE %s SET %s = replace(%[2]s, '%s', '%s')"
				storetest.Exec(t, b.Bundle, fmt.Sprintf(swap, column[0], column[1], "place", "plaza"))
				require.False(t, verifies(t, reader, number), column)
				storetest.Exec(t, b.Bundle, fmt.Sprintf(swap, column[0], column[1], "plaza", "place"))
			}
		}
	}

	require.NotContains(t, readable(t, s, number), phonePrefix)
	storetest.Exec(t, b.Bundle, "UPDATE private_keys SET former = former || ' '")
	require.False(t, verifies(t, s, number), "the list of hashes was rewritten")
}

// testPrivateInterrupted makes the encryption fail in the middle of the second case, after its form and
// events were rewritten.
func testPrivateInterrupted(t *testing.T, b bundle) {
	ctx, former := t.Context(), unlockedWith(t, b, "")
	start := storetest.Filing("earlier")
	start.Form = []byte(`{"phone":"13800000003","place":"大厅"}`)
	first, _, err := former.StartCase(ctx, start)
	require.NoError(t, err)
	second := correctedCase(t, b, former)
	before := readable(t, former, second)
	setBody := func(value string) {
		storetest.Exec(t, b.Bundle, "UPDATE commands SET body = "+value+" WHERE id = 'again'")
	}

	setBody("'x' || body")
	require.ErrorContains(t, openWith(t, b, privateUI).EncryptWith(ctx, storetest.SealKey),
		"encrypt the private fields of "+second)
	setBody("substr(body, 2)")
	require.NotContains(t, rawRows(t, b), "13800000003", "the first case is done")
	require.Equal(t, 2, strings.Count(fmt.Sprint(storetest.Dump(t, b.Bundle, "filings", "events")), phonePrefix),
		"the second is untouched")
	require.True(t, verifies(t, former, second))

	s := unlockedWith(t, b, privateUI)
	require.NotContains(t, rawRows(t, b), phonePrefix)
	require.Equal(t, before, readable(t, s, second))
	require.True(t, verifies(t, s, second))
	filing, err := s.CaseFiling(ctx, first.Case)
	require.NoError(t, err)
	require.JSONEq(t, string(start.Form), string(filing.Form), "encrypted once, and its key is kept")
}
