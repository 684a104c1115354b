package verify

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func check(tb testing.TB, w *world, k Known) Report {
	tb.Helper()
	r, err := k.Verify(w.file())
	require.NoError(tb, err)
	return r
}

func published(w *world) []string {
	var notes []string
	for _, p := range w.points {
		notes = append(notes, p.Note)
	}
	return notes
}

func TestHonestExport(t *testing.T) {
	t.Parallel()
	w := newWorld(t, tamper{})
	r := check(t, w, Known{Key: w.key, Checkpoints: published(w)})
	for _, c := range r.Checks {
		require.Equal(t, Passed, c.State, "%s: %s", c.Code, c.Detail)
	}
	require.True(t, r.OK())
	require.Equal(t, "passed", r.Outcome)
	require.Equal(t, int64(48), r.Ballots)
	require.Equal(t, int64(30), r.Totals.Yes.Heads)
	require.Equal(t, int64(6), r.Totals.No.Heads)
	require.Equal(t, Result{
		Key:     "consent.heads",
		Measure: "heads",
		Part:    "yes",
		Whole:   "participants",
		Num:     3,
		Den:     4,
		Left:    30,
		Right:   36,
		Met:     true,
		Decides: true,
	}, r.Tests[2])

	r, err := Verify(w.file())
	require.NoError(t, err)
	require.True(t, r.OK())
	require.Equal(t, []string{keyKnown, pointPublished}, ended(r, Skipped),
		"what needs something known from elsewhere is not called passed")
}

func TestSilentModes(t *testing.T) {
	t.Parallel()
	for silent, want := range map[string]struct {
		left, right int64
		outcome     string
	}{"none": {30, 36, "passed"}, "abstainIfSigned": {30, 38, "passed"}, "followMajority": {34, 40, "passed"}} {
		w := newWorld(t, tamper{
			start: func(w *world) {
				w.rule()["silent"] = silent
				w.voters[0].Signed = true // has a ballot, and so counts by it
				w.voters[38].Signed, w.voters[39].Signed = true, true
			},
		})
		r := check(t, w, Known{})
		require.Empty(t, ended(r, Failed), silent)
		require.Equal(t, want.left, r.Tests[2].Left, silent)
		require.Equal(t, want.right, r.Tests[2].Right, silent)
		require.Equal(t, want.outcome, r.Outcome)
	}
}

// A voter's own ballot goes before one from the door, in a file that says so and where ballots may be changed.
func TestOwnWordGoesBeforeTheDoor(t *testing.T) {
	t.Parallel()
	tampered := func(format, channel string, revisable bool) tamper {
		return tamper{
			start:  func(w *world) { w.ballots[0].channel = channel },
			header: func(w *world) { w.head["format"], w.head["revisable"] = format, revisable },
		}
	}
	require.Empty(t, ended(check(t, newWorld(t, tampered(formatOverruled, "door", true)), Known{}), Failed))
	require.Equal(t, []string{ballotPaper},
		ended(check(t, newWorld(t, tampered(formatPlain, "door", true)), Known{}), Failed))
	require.Equal(t, []string{ballotPaper},
		ended(check(t, newWorld(t, tampered(formatOverruled, "paper", true)), Known{}), Failed))
	require.Equal(t, []string{ballotRevision},
		ended(check(t, newWorld(t, tampered(formatOverruled, "door", false)), Known{}), Failed))
}

// of one voter without a ballot.
const silentVoter = 37

func TestEveryCheckFails(t *testing.T) {
	t.Parallel()
	_, otherKey := makeKey()
	otherSecret, _ := makeKey()
	first := func(edit func(*ballotLeaf)) tamper {
		return tamper{start: func(w *world) { edit(&w.ballots[3]) }}
	}
	header := func(edit func(*world)) tamper { return tamper{header: edit} }

	cases := []struct {
		name  string
		codes []string // exactly these fail
		c     tamper
		known func(*world) Known
	}{
		{
			name:  "no question",
			codes: []string{formatHeader},
			c:     header(func(w *world) { delete(w.head, "question") }),
			known: nil,
		},
		{
			name:  "another format",
			codes: []string{formatHeader},
			c:     header(func(w *world) { w.head["format"] = "gongzhi.vote/5" }),
			known: nil,
		},
		{
			name:  "a strange line",
			codes: []string{formatLines},
			c:     tamper{lines: func(w *world) { w.lines = slices.Insert(w.lines, 4, []byte("{\"other\":1}\n")) }},
			known: nil,
		},
		{
			name:  "a field that is not known",
			codes: []string{formatLines},
			c: tamper{
				lines: func(w *world) {
					w.lines = append(w.lines, []byte(`{"checkpoint":{"size":49,"rood":"00"}}`+"\n"))
				},
			},
			known: nil,
		},
		{
			name:  "more behind the line",
			codes: []string{formatLines, pointCount},
			c: tamper{
				lines: func(w *world) {
					w.lines[len(w.lines)-1] = append(bytes.TrimSpace(w.lines[len(w.lines)-1]), []byte("{}\n")...)
				},
				points: func(w *world) { w.points = append(w.points, w.points[len(w.points)-1]) },
			},
			known: nil,
		},
		{
			name:  "two kinds in a line",
			codes: []string{formatLines},
			c: tamper{
				lines: func(w *world) {
					w.lines = append(w.lines, []byte(`{"leaf":{"index":0,"text":""},"masked":{"voters":1}}`+"\n"))
				},
			},
			known: nil,
		},
		{
			name:  "not JSON",
			codes: []string{formatLines},
			c:     tamper{lines: func(w *world) { w.lines = slices.Insert(w.lines, 4, []byte("x\n")) }},
			known: nil,
		},
		{
			name:  "a voter among the leaves",
			codes: []string{formatLines},
			c:     tamper{lines: func(w *world) { w.lines = slices.Insert(w.lines, 50, w.lines[1]) }},
			known: nil,
		},
		{
			name:  "an endless line",
			codes: []string{formatLines},
			c:     tamper{sealed: func(w *world) { w.sealed = append(w.sealed, bytes.Repeat([]byte("x"), 2<<20)...) }},
			known: nil,
		},
		{
			name:  "a pseudonym that is none",
			codes: []string{formatLines},
			c:     tamper{start: func(w *world) { w.voters[silentVoter].Pseudonym = "ABC" }},
			known: nil,
		},
		{
			name:  "the title changed after the export",
			codes: []string{formatSeal},
			c: tamper{
				sealed: func(w *world) {
					w.sealed = bytes.Replace(w.sealed, []byte("外墙"), []byte("屋面"), 1)
				},
			},
			known: nil,
		},
		{
			name:  "no seal",
			codes: []string{formatSeal},
			c: tamper{
				sealed: func(w *world) {
					w.sealed = w.sealed[:bytes.LastIndex(w.sealed, []byte(`{"seal"`))]
				},
			},
			known: nil,
		},
		{
			name:  "the seal written in another way",
			codes: []string{formatSeal},
			c: tamper{
				sealed: func(w *world) {
					w.sealed = bytes.Replace(w.sealed, []byte(`{"seal":`), []byte(`{"seal": `), 1)
				},
			},
			known: nil,
		},
		{
			name:  "another key",
			codes: []string{formatSeal, keyKnown, pointSignature},
			c:     tamper{},
			known: func(*world) Known { return Known{Key: otherKey} },
		},
		{
			name:  "the origin of another poll",
			codes: []string{keyOrigin},
			c:     header(func(w *world) { w.head["origin"] = "gongzhi/XW-ZR-2026-001" }),
			known: nil,
		},
		{
			name:  "a test without a denominator",
			codes: []string{ruleTests, resultTests, resultOutcome},
			c: header(func(w *world) {
				w.rule()["tests"].([]any)[0].(map[string]any)["ratio"].(map[string]any)["den"] = 0
			}),
			known: nil,
		},
		{
			name:  "a test twice",
			codes: []string{ruleTests, resultTests, resultOutcome},
			c: tamper{
				start: func(w *world) {
					tests := w.rule()["tests"].([]any)
					w.rule()["tests"] = append(tests, tests[0])
				},
			},
			known: nil,
		},
		{
			name:  "a test of a test",
			codes: []string{ruleTests, resultTests, resultOutcome},
			c: header(func(w *world) {
				w.rule()["tests"].([]any)[0].(map[string]any)["part"] = "all"
			}),
			known: nil,
		},
		{
			name:  "a mode of silence that is none",
			codes: []string{ruleTests, resultTests, resultOutcome},
			c:     header(func(w *world) { w.rule()["silent"] = "yes" }),
			known: nil,
		},
		{
			name:  "a unit that the rule does not admit",
			codes: []string{ruleCounting},
			c:     header(func(w *world) { w.rule()["counting"] = []string{"household"} }),
			known: nil,
		},
		{
			name:  "a window without length",
			codes: []string{windowSane, ballotWindow},
			c:     header(func(w *world) { w.head["opens"] = w.head["closes"] }),
			known: nil,
		},
		{
			name:  "a voter twice",
			codes: []string{rollUnique},
			c:     tamper{start: func(w *world) { w.voters = append(w.voters, w.voters[2]) }},
			known: nil,
		},
		{
			name:  "two heads",
			codes: []string{rollWeight},
			c:     tamper{start: func(w *world) { w.voters[silentVoter].Heads = 2 }},
			known: nil,
		},
		{
			name:  "an owner without area",
			codes: []string{rollWeight},
			c:     tamper{start: func(w *world) { w.voters[silentVoter].Area = 0 }},
			known: nil,
		},
		{
			name:  "a name changed",
			codes: []string{rollMasked},
			c: tamper{
				lines: func(w *world) { w.lines[3] = bytes.Replace(w.lines[3], []byte("张"), []byte("李"), 1) },
			},
			known: nil,
		},
		{
			name:  "no fingerprint",
			codes: []string{rollMasked},
			c:     tamper{lines: func(w *world) { w.lines = slices.Delete(w.lines, 41, 42) }},
			known: nil,
		},
		{
			name:  "0.01 m² more published",
			codes: []string{rollTotal},
			c: header(func(w *world) {
				w.head["roll"].(map[string]any)["all"] = Weight{40, 40*8000 + 780 + 1}
			}),
			known: nil,
		},
		{
			name:  "a gap",
			codes: []string{ledgerIndex},
			c:     tamper{points: func(w *world) { w.leaves[5].Index++ }},
			known: nil,
		},
		{
			name:  "one leaf more",
			codes: []string{ledgerSize},
			c:     header(func(w *world) { w.head["leaves"] = 50 }),
			known: nil,
		},
		{
			name:  "a leaf that says nothing",
			codes: []string{ledgerSyntax},
			c:     tamper{leaves: func(w *world) { insertLeaf(w, "hello\n") }},
			known: nil,
		},
		{
			name:  "a leaf with a number in another form",
			codes: []string{ledgerSyntax},
			c: tamper{
				leaves: func(w *world) {
					insertLeaf(w, strings.Replace(w.leaves[0].Text, "n 1", "n 01", 1))
				},
			},
			known: nil,
		},
		{
			name:  "a leaf with a time in another form",
			codes: []string{ledgerSyntax},
			c: tamper{
				leaves: func(w *world) {
					insertLeaf(w, strings.Replace(w.leaves[0].Text, ".000000Z", ",000000Z", 1))
				},
			},
			known: nil,
		},
		{
			name:  "a leaf that goes on",
			codes: []string{ledgerSyntax},
			c:     tamper{leaves: func(w *world) { insertLeaf(w, w.leaves[0].Text+"more 1\n") }},
			known: nil,
		},
		{
			name:  "a leaf of another poll",
			codes: []string{ledgerPoll},
			c:     first(func(b *ballotLeaf) { b.poll = "XW-ZR-2026-001" }),
			known: nil,
		},
		{
			name:  "a closing leaf of another poll",
			codes: []string{ledgerPoll},
			c:     tamper{closing: func(w *world) { w.closing.poll = "XW-ZR-2026-001" }},
			known: nil,
		},
		{
			name:  "back in time",
			codes: []string{ledgerOrder},
			c:     first(func(b *ballotLeaf) { b.at = b.at.Add(-1001 * time.Millisecond) }),
			known: nil,
		},
		{
			name:  "another rule",
			codes: []string{ballotRule},
			c:     first(func(b *ballotLeaf) { b.rule = "cc278.ordinary" }),
			known: nil,
		},
		{
			name:  "a stranger",
			codes: []string{ballotVoter},
			c: tamper{
				start: func(w *world) {
					b := w.ballots[len(w.ballots)-1]
					b.voter, b.n = id(99), 1
					w.ballots = append(w.ballots, b)
				},
			},
			known: nil,
		},
		{
			name:  "a version is missing",
			codes: []string{ballotVersion},
			c:     first(func(b *ballotLeaf) { b.n = 2; b.voter = id(silentVoter); b.area = 8000 + silentVoter }),
			known: nil,
		},
		{
			name:  "changed though not allowed",
			codes: []string{ballotRevision},
			c:     header(func(w *world) { w.head["revisable"] = false }),
			known: nil,
		},
		{
			name:  "paper replaced",
			codes: []string{ballotPaper},
			c:     first(func(b *ballotLeaf) { b.channel = "paper" }),
			known: nil,
		},
		{name: "0.01 m² more", codes: []string{ballotWeight}, c: first(func(b *ballotLeaf) { b.area++ }), known: nil},
		{
			name:  "two heads in a ballot",
			codes: []string{ballotWeight},
			c:     first(func(b *ballotLeaf) { b.heads++ }),
			known: nil,
		},
		{
			name:  "perhaps",
			codes: []string{ballotChoice},
			c:     tamper{start: func(w *world) { w.ballots[47].choice = "perhaps" }},
			known: nil,
		},
		{
			name:  "by fax",
			codes: []string{ballotChannel},
			c:     first(func(b *ballotLeaf) { b.channel = "fax" }),
			known: nil,
		},
		{
			name:  "at the close",
			codes: []string{ballotWindow},
			c:     tamper{start: func(w *world) { w.ballots[47].at = closes }},
			known: nil,
		},
		{name: "a web ballot marked as late", codes: []string{ballotWindow}, c: enteredLate("web", 47, 1), known: nil},
		{
			name:  "a timely ballot marked as late",
			codes: []string{ballotWindow},
			c:     enteredLate("paper", 46, 2),
			known: nil,
		},
		{
			name:  "fewer late ballots than the ledger has",
			codes: []string{ballotLate},
			c:     enteredLate("paper", 47, 0),
			known: nil,
		},
		{
			name:  "late ballots that were signed before the close",
			codes: []string{ballotLate, ballotWindow},
			c:     enteredLate("paper", 0, 48),
			known: nil,
		},
		{
			name:  "before the opening",
			codes: []string{ballotWindow},
			c:     tamper{start: func(w *world) { w.ballots[0].at = opens.Add(-time.Microsecond) }},
			known: nil,
		},
		{
			name:  "never closed",
			codes: []string{closeOnce},
			c:     tamper{closing: func(w *world) { w.closing = nil }},
			known: nil,
		},
		{
			name:  "closed twice",
			codes: []string{closeOnce, closeLast},
			c: tamper{
				leaves: func(w *world) {
					w.leaves = append(w.leaves, leafLine{Index: int64(len(w.leaves)), Text: w.closing.String()})
				},
			},
			known: nil,
		},
		{
			name:  "a ballot behind the close",
			codes: []string{closeLast, ballotWindow},
			c: tamper{
				closing: func(w *world) {
					b := w.ballots[0]
					b.n = 3
					b.at = w.closing.at
					b.channel = "paper"
					b.choice = "yes"
					w.after = append(w.after, b)
				},
			},
			known: nil,
		},
		{
			name:  "closed early",
			codes: []string{closeTime},
			c:     tamper{closing: func(w *world) { w.closing.at = closes.Add(-time.Microsecond) }},
			known: nil,
		},
		{
			name:  "one ballot more in the closing leaf",
			codes: []string{closeBallots},
			c:     tamper{closing: func(w *world) { w.closing.ballots++ }},
			known: nil,
		},
		{
			name:  "0.01 m² more in the closing leaf",
			codes: []string{closeTotals},
			c:     tamper{closing: func(w *world) { w.closing.totals.Yes.Area++ }},
			known: nil,
		},
		{
			name:  "more signed than are silent",
			codes: []string{closeSigned},
			c:     tamper{closing: func(w *world) { w.closing.totals.Signed.Heads = 5 }},
			known: nil,
		},
		{
			name:  "one signed that the rule does not know of",
			codes: []string{closeSigned},
			c: tamper{
				start:   func(w *world) { w.rule()["silent"] = "abstainIfSigned" },
				closing: func(w *world) { w.closing.totals.Signed = Weight{1, 8000} },
			},
			known: nil,
		},
		{
			name:  "a root beside the signed one",
			codes: []string{pointForm},
			c:     tamper{points: func(w *world) { w.points[1].Root = w.points[0].Root }},
			known: nil,
		},
		{
			name:  "a size beside the signed one",
			codes: []string{pointForm},
			c:     tamper{points: func(w *world) { w.points[1].Size++ }},
			known: nil,
		},
		{
			name:  "a checkpoint of another hand",
			codes: []string{pointSignature},
			c: tamper{
				points: func(w *world) {
					w.secret = otherSecret
					w.points[1] = w.point(t, 20, w.root(t, 20), opens.Add(21*time.Second))
					w.secret = signKey
				},
			},
			known: nil,
		},
		{
			name:  "a checkpoint that goes back",
			codes: []string{pointGrowth},
			c:     tamper{points: func(w *world) { w.points[1], w.points[2] = w.points[2], w.points[1] }},
			known: nil,
		},
		{
			name:  "a checkpoint twice",
			codes: []string{pointGrowth},
			c:     tamper{points: func(w *world) { w.points = slices.Insert(w.points, 1, w.points[1]) }},
			known: nil,
		},
		{
			name:  "a checkpoint of another ledger",
			codes: []string{pointRoot},
			c: tamper{
				points: func(w *world) {
					w.points[1] = w.point(t, 20, w.root(t, 19), opens.Add(21*time.Second))
				},
			},
			known: nil,
		},
		{
			name:  "a checkpoint of more than there is",
			codes: []string{pointRoot, pointFinal},
			c: tamper{
				points: func(w *world) {
					w.points = append(w.points, w.point(t, 60, w.root(t, 49), closes.Add(time.Minute)))
				},
			},
			known: nil,
		},
		{
			name:  "the last checkpoint is missing",
			codes: []string{pointFinal},
			c:     tamper{points: func(w *world) { w.points = w.points[:len(w.points)-1] }},
			known: nil,
		},
		{
			name:  "everything written anew after publication",
			codes: []string{pointPublished},
			c:     first(func(b *ballotLeaf) { b.at = b.at.Add(time.Microsecond) }),
			known: func(*world) Known {
				return Known{Key: verifyKey, Checkpoints: published(newWorld(t, tamper{}))}
			},
		},
		{
			name:  "a known checkpoint of another hand",
			codes: []string{pointPublished},
			c:     tamper{},
			known: func(w *world) Known {
				return Known{
					Checkpoints: []string{(&world{secret: otherSecret}).point(t, 20, w.root(t, 20), opens).Note},
				}
			},
		},
		{
			name:  "a checkpoint is missing",
			codes: []string{pointCount},
			c: tamper{
				lines: func(w *world) {
					w.lines = slices.Delete(w.lines, len(w.lines)-3, len(w.lines)-2)
				},
			},
			known: nil,
		},
		{
			name:  "another root in the result",
			codes: []string{resultLedger},
			c:     header(func(w *world) { w.result()["root"] = strings.Repeat("0", 64) }),
			known: nil,
		},
		{
			name:  "one vote more in the result",
			codes: []string{resultTotals},
			c: header(func(w *world) {
				w.result()["totals"].(map[string]any)["yes"] = w.totals().Yes.plus(Weight{1, 0})
			}),
			known: nil,
		},
		{
			name:  "another numerator",
			codes: []string{resultTests},
			c:     header(func(w *world) { w.result()["tests"].([]testResult)[2].Left++ }),
			known: nil,
		},
		{
			name:  "a test said to be met",
			codes: []string{resultTests},
			c:     header(func(w *world) { w.result()["tests"].([]testResult)[2].Met = false }),
			known: nil,
		},
		{
			name:  "a test is missing",
			codes: []string{resultTests},
			c:     header(func(w *world) { w.result()["tests"] = w.result()["tests"].([]testResult)[:3] }),
			known: nil,
		},
		{
			name:  "another verdict",
			codes: []string{resultOutcome},
			c:     header(func(w *world) { w.result()["outcome"] = "rejected" }),
			known: nil,
		},
		{
			name:  "art. 278 said to be missed",
			codes: []string{resultArticle278},
			c: tamper{
				start:  func(w *world) { w.rule()["art278"] = false },
				header: func(w *world) { w.result()["law278"] = law278{Known: true} },
			},
			known: nil,
		},
		{
			name:  "art. 278 left out",
			codes: []string{resultArticle278},
			c: tamper{
				start:  func(w *world) { w.rule()["art278"] = false },
				header: func(w *world) { delete(w.result(), "law278") },
			},
			known: nil,
		},
	}

	tested := map[string]bool{pointPace: true} // TestPaceWarns
	for _, tc := range cases {
		for _, code := range tc.codes {
			tested[code] = true
		}
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, tc.c)
			known := Known{Key: w.key}
			if tc.known != nil {
				known = tc.known(w)
			}
			r := check(t, w, known)
			require.False(t, r.OK())
			got := ended(r, Failed)
			slices.Sort(got)
			slices.Sort(tc.codes)
			require.Equal(t, tc.codes, got, "%+v", r.Checks)
			for _, c := range r.Checks {
				require.Equal(t, c.State == Failed, c.Found > 0 && c.State != Warned, c.Code)
				require.True(t, c.State != Failed || c.Detail != "", "%s says what it found", c.Code)
			}
		})
	}

	for _, c := range allChecks() { // internal/polls/ballot, which can seal ballots, tests the others
		require.True(t, tested[c.Code] || slices.Contains(onlySealed, c.Code), "no test makes %s fail", c.Code)
	}
}

// enteredLate has the last ballot entered at the close, and the header mark some ballots from an index on.
func enteredLate(channel string, from, ballots int64) tamper {
	return tamper{
		start: func(w *world) { w.ballots[47].at, w.ballots[47].channel = closes, channel },
		points: func(w *world) {
			w.points = slices.DeleteFunc(w.points, func(p checkpointLine) bool { return p.Size == 48 })
		},
		header: func(w *world) { w.head["late"] = map[string]int64{"from": from, "ballots": ballots} },
	}
}

func TestMarkedPaperBallotsCountAfterTheClose(t *testing.T) {
	t.Parallel()
	w := newWorld(t, enteredLate("paper", 47, 1))
	r := check(t, w, Known{Key: w.key})
	require.True(t, r.OK(), "%+v", r.Checks)
	require.EqualValues(t, 1, r.Late)
}

func insertLeaf(w *world, text string) {
	w.leaves = slices.Insert(w.leaves, 7, leafLine{Text: text})
	for i := range w.leaves {
		w.leaves[i].Index = int64(i)
	}
}

func TestPaceWarns(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		wait time.Duration
		want []string
	}{
		"60 s":                 {60 * time.Second, []string{}},
		"one microsecond more": {60*time.Second + time.Microsecond, []string{pointPace}},
	} {
		w := newWorld(t, tamper{
			points: func(w *world) {
				w.points = w.points[4:] // the one that covers all ballots, and the last
				w.points[0] = w.point(t, 48, w.root(t, 48), opens.Add(time.Second+tc.wait))
			},
		})
		r := check(t, w, Known{})
		require.True(t, r.OK(), name)
		require.Equal(t, tc.want, ended(r, Warned), name)
	}
}

func TestNoHeaderSkipsTheRest(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"",
		"\n",
		"{}",
		"x",
		`{"format":"gongzhi.vote/1","leaves":"1"}`,
		strings.Repeat("x", 2<<20),
	} {
		r, err := Verify(strings.NewReader(text))
		require.NoError(t, err)
		require.False(t, r.OK())
		require.Equal(t, []string{formatHeader}, ended(r, Failed))
		require.Equal(t, []string{formatLines}, ended(r, Passed))
	}

	broken := fmt.Errorf("the disk is broken")
	_, err := Verify(failing{broken})
	require.ErrorIs(t, err, broken)
}

type failing struct{ err error }

func (f failing) Read([]byte) (int, error) { return 0, f.err }

func TestReportIsJSON(t *testing.T) {
	t.Parallel()
	b, err := json.Marshal(check(t, newWorld(t, tamper{}), Known{}))
	require.NoError(t, err)
	require.Contains(t, string(b), `"code":"close.totals","title":"截止记录的各项合计等于重新计票","state":"passed"`)
}
