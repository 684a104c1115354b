package polls

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/events"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/test/sim"
)

// restoreStory restores one backup again and again, and remembers what people and other systems have been
// given in between.
type restoreStory struct {
	t *testing.T
	w *sim.World
	// unnoticed puts the backup in place without the command restore, as the rollback of a disk does.
	unnoticed bool

	backup   []byte
	backedUp time.Time
	kept     []string // numbers of the cases in the backup
	actors   []*sim.Actor

	numbers map[string]bool
	codes   map[string]bool
	lost    []string // a code of each vote that a restore has undone
	printed []string // the same since the last restore

	cursor   string
	eventIDs map[string]bool
	received map[feedKey]bool // since the last restore
	told     bool             // of the last restore
}

type feedKey struct {
	number string
	seq    int64
}

func (s *restoreStory) takeBackup() {
	w := s.w
	file := filepath.Join(s.t.TempDir(), sim.DatabaseFile)
	require.NoError(s.t, store.CopyFile(s.t.Context(), strings.TrimPrefix(w.Config.DatabaseURL, "sqlite:"), file))
	var err error
	s.backup, err = os.ReadFile(file)
	require.NoError(s.t, err)
	s.backedUp = w.Now()
	s.actors = slices.Clone(w.Actors)
	for _, c := range w.Cases {
		s.kept = append(s.kept, c.Number)
	}
}

// restoreBackup starts the program on a copy of the backup, and rebuilds its cases in an empty engine.
func (s *restoreStory) restoreBackup() {
	w, ctx := s.w, context.Background()
	w.Logf("the backup is restored")
	w.Engine.Erase()
	w.Engine.Changed()
	require.NoError(s.t, w.Program.Close())
	file := filepath.Join(s.t.TempDir(), sim.DatabaseFile)
	require.NoError(s.t, os.WriteFile(file, s.backup, 0o600))
	w.Config.DatabaseURL = "sqlite:" + file
	require.NoError(s.t, w.StartProgram(ctx))
	if !s.unnoticed {
		_, err := w.Program.Store.RecordRestore(ctx, s.backedUp, w.Now())
		require.NoError(s.t, err)
	}

	batch := w.Program.Recovery.Batch(record.RepairRequest{}, false)
	for _, number := range s.kept {
		require.NoError(s.t, batch.Recover(ctx, number))
	}
	require.NoError(s.t, batch.Finish(ctx))
	w.Cases = nil
	w.Actors = slices.Clone(s.actors)
	w.Observe()
	s.lost = append(s.lost, s.printed...)
	s.printed = nil
	s.received = map[feedKey]bool{}
	s.told = false
}

// fileVote files a vote on this platform, whose number must be new.
func (s *restoreStory) fileVote() *consentPoll {
	aim := voteAim{rule: "cc278.ordinary", threshold: consentHeads, side: justMet}
	p := fileVote(s.w, aim, sim.Object{"vote_only": true, "platform": "", "extension": 0})
	if s.numbers[p.Number] {
		s.w.Failf("restore.number", p.Number, "the number is given out twice")
	}
	s.numbers[p.Number] = true
	return p
}

// openVote plays a vote until it takes ballots. Its codes must be new, and no letter of a lost vote may cast a ballot.
func (s *restoreStory) openVote(p *consentPoll) {
	w := s.w
	withoutDetours(p.Case, "roll")
	sim.StepUntil(p.Case, func() bool { return p.letters != nil })
	if opens := p.window().opens; w.Now().Before(opens) {
		w.Advance(opens)
	}

	for _, letter := range p.letters {
		if s.codes[letter.Code] {
			w.Failf("restore.code", p.Number, "a personal code is given out twice")
		}
		s.codes[letter.Code] = true
	}

	for _, code := range s.lost {
		if w.Stranger("voter").Post("/vote/cast", sim.Object{"code": code, "choice": "no"}).OK() {
			w.Failf("restore.letter", p.Number, "the letter of a lost vote has cast a ballot")
		}
	}

	code := p.letters[slices.Min(slices.Collect(maps.Keys(p.letters)))].Code
	w.Stranger("voter").Post("/vote/open", sim.Object{"code": code}).Must()
	s.printed = append(s.printed, code)
}

// readFeed reads on from the saved cursor, and drops the events whose ids it has seen.
func (s *restoreStory) readFeed() {
	for more := true; more; {
		var page struct {
			Items []events.FeedEvent
			Next  string
			More  bool
		}
		s.w.Auditor.Get("/events?after=" + s.cursor).Into(&page)
		s.cursor, more = page.Next, page.More
		for _, e := range page.Items {
			if !s.eventIDs[e.ID] {
				s.received[feedKey{e.Data.Case, e.Data.Seq}] = true
				s.told = s.told || e.Type == record.Restored
			}
			s.eventIDs[e.ID] = true
		}
	}
}

// checkFeed: the reader has learnt of the restore and has every event since, and none of those has an id from before.
func (s *restoreStory) checkFeed(since time.Time) {
	w := s.w
	before := maps.Clone(s.eventIDs)
	s.readFeed()
	if !s.told {
		w.Failf("restore.untold", "", "the feed does not mention the restore")
	}

	for _, c := range w.Cases {
		var page struct{ Items []events.FeedEvent }
		w.Auditor.Get("/events?limit=200&case=" + c.Number).Into(&page)
		for _, e := range page.Items {
			if e.Type != record.Restored && e.Timestamp.After(since) && before[e.ID] {
				w.Failf("restore.event-id", c.Number, "%s is given out twice", e.ID)
			}
		}
		for _, e := range c.Events {
			if events.IsKnownType(e.Type) && e.At.After(since) && !s.received[feedKey{c.Number, e.Seq}] {
				w.Failf("restore.missed", c.Number, "the reader has missed event %d", e.Seq)
			}
		}
	}
}

// play has a vote without a roll in the backup. After the backup and after each restore that vote gets another roll,
// and more are filed.
func (s *restoreStory) play(restores int) {
	w := s.w
	s.numbers = map[string]bool{}
	s.codes = map[string]bool{}
	s.eventIDs = map[string]bool{}
	s.received = map[feedKey]bool{}
	kept := s.fileVote()
	s.takeBackup()

	for round := 0; round <= restores; round++ {
		if round > 0 {
			s.restoreBackup()
		}
		since := w.Now()
		w.Advance(since.Add(time.Second))
		p := w.Memory[votePollKey+kept.Number].(*consentPoll)
		p.aim = kept.aim
		s.openVote(p)
		for range 2*round + 1 { // more than before, so that the feed passes the reader's cursor
			s.openVote(s.fileVote())
		}
		if round > 0 {
			s.checkFeed(since)
		}
		s.readFeed()
	}

	// The reminders that fell due between the backup and its restore come late.
	w.Violations = slices.DeleteFunc(w.Violations, func(v sim.Violation) bool {
		return v.Case == kept.Number && strings.HasPrefix(v.Rule, "reminder.")
	})
}

func TestRestore_NothingIsGivenOutTwice(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) { (&restoreStory{t: t, w: w}).play(2) })
}

// playUnnoticedRestore returns the rules that are broken by a restore which the program does not notice.
func playUnnoticedRestore(t *testing.T, withoutIDs bool) []string {
	t.Helper()
	r, finished := sim.RunScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		if withoutIDs {
			const triggers = `
				CREATE TRIGGER no_uid AFTER INSERT ON filings BEGIN UPDATE filings SET uid = '' WHERE case_number = new.case_number; END;
				CREATE TRIGGER no_tag AFTER INSERT ON changes BEGIN UPDATE changes SET tag = '' WHERE id = new.id; END`
			require.NoError(t, w.Program.Store.DB().Write(t.Context()).Exec(triggers).Error)
		}
		(&restoreStory{t: t, w: w, unnoticed: true}).play(1)
	})
	require.True(t, finished, "%v", r.Violations)

	broken := map[string]bool{}
	for _, v := range r.Violations {
		broken[v.Rule] = true
	}
	return slices.Sorted(maps.Keys(broken))
}

func TestRestore_CodesAndEventIDsAreNewEvenIfItIsNotNoticed(t *testing.T) {
	t.Parallel()
	require.Equal(t, []string{"restore.missed", "restore.number", "restore.untold"}, playUnnoticedRestore(t, false))
}

// The control: without random ids too, every invariant is broken.
func TestRestore_InvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	broken := playUnnoticedRestore(t, true)
	require.Subset(t, broken, []string{
		"restore.code", "restore.event-id", "restore.letter", "restore.missed", "restore.number", "restore.untold",
	})
}
