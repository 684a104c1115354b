package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testPollPapers: what comes in with a ballot belongs to its case from the moment on at which it is accepted, and a
// file that is not there, that somebody else uploaded or that another case uses is refused with the whole ballot.
func testPollPapers(t *testing.T, bundle bundle) {
	ctx := t.Context()
	some := terms(poll)
	some.Proxies = 2
	openPoll(t, bundle, some, 10)
	openPoll(t, bundle, terms("XW-YZ-2026-002"), 10)
	file := func(id string) record.Attachment {
		a, err := bundle.Attachment(ctx, id)
		require.NoError(t, err)
		return a
	}
	is := func(id, number string) {
		t.Helper()
		a := file(id)
		require.Equal(t, number, a.Case, id)
		require.Equal(t, number != "", a.Ballot, id)
	}
	for _, id := range []string{"photo", "mandate", "scan", "list", "loose"} {
		uploads(t, bundle, ballot.Cast{By: reader1, Files: []string{id}})
	}
	uploads(t, bundle, ballot.Cast{By: reader2, Files: []string{"theirs"}})

	c := door(poll, 1, ballot.Yes, "a")
	c.Proxy, c.Files = "示例-钱", []string{"photo", "mandate"}
	casts(t, bundle, c)
	is("photo", poll)
	is("mandate", poll)
	got, err := bundle.Papers(ctx, poll, "0001")
	require.NoError(t, err)
	require.Equal(t, map[int]ballot.Papers{
		1: {By: reader1, Second: witness, Proxy: "示例-钱", Files: []string{"photo", "mandate"}},
	}, got)

	refused := func(c ballot.Cast, want string) {
		t.Helper()
		before := storetest.Dump(t, bundle.Bundle, append([]string{"attachments"}, pollTables...)...)
		end := bundle.Cast(ctx, []ballot.Cast{c}, within)[0]
		storetest.Refused(t, end.Err, want)
		storetest.SameDump(t, before,
			storetest.Dump(t, bundle.Bundle, append([]string{"attachments"}, pollTables...)...))
	}
	c = door(poll, 2, ballot.Yes, "b")
	c.Files = []string{"loose", "missing"}
	refused(c, record.CodeAttachment)
	c.Files = []string{"loose", "theirs"}
	refused(c, record.CodeAttachment)
	c.Files, c.Signed = []string{"loose"}, "theirs"
	refused(c, record.CodeAttachment)
	foreign := door("XW-YZ-2026-002", 2, ballot.Yes, "b")
	foreign.Files = []string{"loose", "photo"}
	refused(foreign, record.CodeAttached)
	is("loose", "")

	// Two polls in one transaction: the first one has the file.
	c, foreign = door(poll, 3, ballot.No, "c"), door("XW-YZ-2026-002", 3, ballot.No, "c")
	c.Files, foreign.Files = []string{"loose"}, []string{"loose"}
	ends := bundle.Cast(ctx, []ballot.Cast{c, foreign}, within)
	require.NoError(t, ends[0].Err)
	storetest.Refused(t, ends[1].Err, record.CodeAttached)
	is("loose", poll)
	c = door(poll, 4, ballot.No, "d") // the same case may show it again
	c.Files = []string{"loose"}
	casts(t, bundle, c)

	// Paper: each reader brings files of one's own, and the second need not bring any. What two people read
	// differently is kept.
	casts(t, bundle, web(poll, 5, ballot.No, "e"))
	first := sheet(poll, 5, ballot.Yes, reader1, "f")
	first.Files, first.Signed = []string{"scan"}, "theirs"
	_, _, err = bundle.EnterPaper(ctx, first, within)
	storetest.Refused(t, err, record.CodeAttachment)
	is("scan", "")
	first.Signed = "list"
	_, _, err = bundle.EnterPaper(ctx, first, within)
	require.NoError(t, err)
	is("scan", poll)
	is("list", poll)
	second := sheet(poll, 5, ballot.Yes, reader2, "g")
	second.Files = []string{"scan"}
	_, _, err = bundle.EnterPaper(ctx, second, within)
	storetest.Refused(t, err, record.CodeAttachment) // another person's
	second.Files = []string{"theirs"}
	_, receipt, err := bundle.EnterPaper(ctx, second, within)
	require.NoError(t, err)
	require.NotNil(t, receipt)
	got, err = bundle.Papers(ctx, poll, "0005")
	require.NoError(t, err)
	require.Empty(t, got[1].Files, "on the web nothing comes in")
	require.Equal(t, ballot.Papers{By: reader1, Second: reader2, Files: []string{"scan", "theirs", "list"}}, got[2])
	exact(t, bundle, poll)
}

// testPollLetters: each run of letters is kept, page by page as one, and another filter, person or
// beginning is another run.
func testPollLetters(t *testing.T, bundle bundle) {
	ctx := t.Context()
	run := func(first, last string, letters int64) ballot.LetterRun {
		return ballot.LetterRun{
			By:       "ye",
			Name:     "示例-业一",
			At:       opens.UTC(),
			Building: "1",
			First:    first,
			Last:     last,
			Letters:  letters,
		}
	}
	lines, voters, total := estate(poll, 10)
	require.NoError(t, bundle.PreparePoll(ctx, terms(poll)))
	_, err := bundle.AddRoll(ctx, poll, lines, version(lines, voters, total))
	require.NoError(t, err)
	storetest.Refused(t, bundle.AddLetters(ctx, poll, "", run("0001", "0004", 4)), ballot.CodeRoll)
	require.NoError(t, freeze(t, bundle, poll, 1, voters))

	require.NoError(t, bundle.AddLetters(ctx, poll, "", run("0001", "0004", 4)))
	goesOn := run("0005", "0008", 4)
	goesOn.At = opens.AddDate(0, 0, 1).UTC()
	require.NoError(t, bundle.AddLetters(ctx, poll, "0004", goesOn))
	require.NoError(t, bundle.AddLetters(ctx, poll, "", run("0001", "0004", 4))) // printed again
	unprinted, err := bundle.CountUnprinted(ctx, poll, time.Time{})
	require.NoError(t, err)
	require.EqualValues(t, len(voters)-8, unprinted)
	unprinted, err = bundle.CountUnprinted(ctx, poll, goesOn.At.Add(time.Second))
	require.NoError(t, err)
	require.EqualValues(t, len(voters), unprinted)
	other := run("0005", "0008", 4)
	other.By, other.Name = "he", "示例-何二"
	require.NoError(t, bundle.AddLetters(ctx, poll, "0004", other))
	silent := run("0009", "0010", 2)
	silent.By = "he"
	silent.Name = "示例-何二"
	silent.Silent = true
	require.NoError(t, bundle.AddLetters(ctx, poll, "0008", silent))

	whole := run("0001", "0008", 8)
	whole.At, whole.N = goesOn.At, 1
	again := run("0001", "0004", 4)
	again.N = 2
	other.N = 3
	silent.N = 4
	list, err := bundle.LetterRuns(ctx, poll, 10)
	require.NoError(t, err)
	require.Equal(t, []ballot.LetterRun{silent, other, again, whole}, list)
	list, err = bundle.LetterRuns(ctx, poll, 1)
	require.NoError(t, err)
	require.Len(t, list, 1)

	storetest.Refused(t, bundle.AddLetters(ctx, "XW-YZ-2026-009", "", again), ballot.CodePoll)
	storetest.Refused(t, bundle.AddLetters(ctx, poll, "", ballot.LetterRun{By: "ye"}), ballot.CodeVoter)
	require.NoError(t, bundle.OpenPoll(ctx, poll, opens, closes))
	require.NoError(t, bundle.AddLetters(ctx, poll, "", run("0001", "0001", 1)))
	_, err = bundle.ClosePoll(ctx, poll, at(closes))
	require.NoError(t, err)
	storetest.Refused(t, bundle.AddLetters(ctx, poll, "", run("0001", "0001", 1)), ballot.CodeRoll)
}

// testPollDoor: a ballot from the door counts when its witness has confirmed it, and only then; the voter's own
// word goes before it.
func testPollDoor(t *testing.T, bundle bundle) {
	ctx := t.Context()
	free := terms(poll)
	free.Revisable = true
	openPoll(t, bundle, free, 4)
	enter := func(by procedure.Actor, named, request string) (ballot.PaperBallot, *ballot.Receipt, error) {
		c := door(poll, 1, ballot.Yes, request)
		c.By = by
		c.Second = procedure.Actor{Name: named}
		c.Files = []string{"photo"}
		if named == "" || by.User == reader2.User {
			c.Files = nil
		}
		uploads(t, bundle, c)
		return bundle.EnterPaper(ctx, c, within)
	}
	_, _, err := enter(witness, "", "early")
	storetest.Refused(t, err, ballot.CodeSheet)
	_, _, err = enter(reader1, "示例-错", "mistaken")
	require.NoError(t, err)
	_, _, err = enter(reader2, witness.Name, "not the visitor")
	storetest.Refused(t, err, ballot.CodeSheet)
	s, receipt, err := enter(reader1, witness.Name, "first")
	require.NoError(t, err, "the visitor names another witness")
	require.Len(t, s.Past, 1)
	require.Nil(t, receipt)
	require.Equal(t, ballot.Door, s.Channel)
	require.Zero(t, exact(t, bundle, poll).Yes, "nobody votes alone for somebody else")
	_, _, err = enter(reader2, "", "another")
	storetest.Refused(t, err, ballot.CodeSheet)
	qualified := witness
	qualified.Name += "（东关街道）"
	_, receipt, err = enter(qualified, "", "second")
	require.NoError(t, err, "the witness has a namesake in the district")
	require.Equal(t, ballot.Door, receipt.Channel)
	require.EqualValues(t, 1, exact(t, bundle, poll).Yes.Heads)
	_, again, err := enter(witness, "", "second")
	require.NoError(t, err)
	require.Equal(t, receipt, again)

	refuses(t, bundle, web(poll, 1, ballot.No, "own"), ballot.CodeVoted)
}

// testDoorBallotIsOverruledByCode: where a code is enough, the voter's own word replaces what was taken at the door.
func testDoorBallotIsOverruledByCode(t *testing.T, bundle bundle) {
	ctx := t.Context()
	free := codeOnlyTerms(poll)
	free.Revisable = true
	openPoll(t, bundle, free, 5)
	casts(t, bundle, door(poll, 1, ballot.Yes, "door"))

	overruled, err := bundle.Overruled(ctx, poll)
	require.NoError(t, err)
	require.False(t, overruled)
	casts(t, bundle, web(poll, 1, ballot.No, "own"))
	overruled, err = bundle.Overruled(ctx, poll)
	require.NoError(t, err)
	require.True(t, overruled)
	totals := exact(t, bundle, poll)
	require.Zero(t, totals.Yes)
	require.EqualValues(t, 1, totals.No.Heads)

	// What stands on the signed list is replaced by nothing.
	casts(t, bundle, web(poll, 2, ballot.No, "web"))
	listed := door(poll, 2, ballot.Yes, "list")
	listed.Signed = "signed-list"
	casts(t, bundle, listed)
	refuses(t, bundle, web(poll, 2, ballot.No, "late"), ballot.CodeVoted)
}
