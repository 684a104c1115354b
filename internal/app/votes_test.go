package app

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/maintenance/repair"
	"gongzhi/internal/polls/ballot"
	pollstore "gongzhi/internal/polls/store"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/rules"
	"gongzhi/server/auth"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

const votesCase = "XW-BJ-2026-001"

// oneCase stands for the case of the vote: its workflow is not needed here.
type oneCase struct{ storeReader }

func (oneCase) Case(context.Context, record.Scope, string) (record.Case, error) {
	return record.Case{Number: votesCase, Kind: "consent", Unit: "0101"}, nil
}

func (c oneCase) CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error) {
	kase, err := c.Case(ctx, scope, number)
	return record.Desk{Case: kase}, err
}

func (oneCase) CaseTasks(context.Context, string) ([]record.Task, error) { return nil, nil }

type noEngine struct{}

func (noEngine) Position(context.Context, string) (flow.Position, error) {
	return flow.Position{}, procedure.CaseOver()
}

func (noEngine) Send(context.Context, record.Command) (procedure.Receipt, error) {
	return procedure.Receipt{}, context.Canceled
}

func (noEngine) Sweep(context.Context, string) error { return context.Canceled }

func (noEngine) StartBatch(context.Context, string) error { return context.Canceled }

// votes is what a test uses of the module of polls.
type votes struct {
	core  *stores.Store
	store *pollstore.Store
	acts  *pollactivities.Activities
}

// startVotes starts the modules on a store, without an engine.
func startVotes(t *testing.T, s *stores.Store, cfg config.Config) (*App, *services, *votes) {
	t.Helper()
	a := &App{Store: s, log: slog.New(slog.DiscardHandler)}
	t.Cleanup(func() { require.NoError(t, a.Close()) })
	cfg.BlobURL = "file://" + t.TempDir()
	c, err := a.newServices(cfg, nil, nil, nil, &clock{mapping: procedure.RealClock(), store: s}, repair.Repairer{})
	require.NoError(t, err)
	require.NoError(t, a.addServerDeps(t.Context(), c))
	c.engine, c.signal = noEngine{}, nil
	require.NoError(t, a.startModules(t.Context(), c, features))
	return a, c, &votes{s, pollstore.New(s.Core), c.feature(catalog.Polls).Activities[0].(*pollactivities.Activities)}
}

// storeVoteForm stores the filing of votesCase, from which the voters' pages read the organiser's office.
func storeVoteForm(t *testing.T, s *stores.Store) {
	t.Helper()
	director := procedure.Actor{User: "director", Unit: "0101", Role: procedure.CommunityDirector}
	command := record.Command{
		Command: procedure.Command{ID: "filing", Action: procedure.ActStart, Actor: director, At: servertest.Monday},
		Request: "digest",
		Filing:  &procedure.Filing{Kind: "consent", District: "XW", Initiator: director},
	}

	stored, _, err := s.StartCase(t.Context(), record.StartCase{Command: command, Prefix: "BJ", Form: []byte("{}")})
	require.NoError(t, err)
	require.Equal(t, votesCase, stored.Case)
}

// newVoting returns the API over a real store, box and ledger, and the file of its database.
func newVoting(t *testing.T) (http.Handler, *votes, string) {
	t.Helper()
	ctx, database := t.Context(), filepath.Join(t.TempDir(), "gongzhi.db")
	url := "sqlite:" + database
	require.NoError(t, store.Migrate(ctx, url))

	s, err := stores.Open(ctx, store.Options{
		URL:   url,
		Now:   time.Now,
		Kinds: map[procedure.Kind]string{"consent": "表决"},
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	require.NoError(t, demo.Seed(ctx, s, auth.HashPublished))
	storeVoteForm(t, s)
	a, c, v := startVotes(t, s, config.Config{BallotKey: strings.Repeat("0d", 32), PublicURL: "https://vote.example"})
	c.access.Reader, c.cases.Reader = oneCase{c.reader}, oneCase{c.reader}
	api, err := a.newAPIServer(c)
	require.NoError(t, err)

	t.Cleanup(api.Close)
	return api.Handler(), v, database
}

// TestAVoteOverHTTP carries a small vote from the roll to the checked receipt, through the real roll reader,
// store, box and ledger.
func TestAVoteOverHTTP(t *testing.T) {
	t.Parallel()
	handler, votes, database := newVoting(t)
	ctx := t.Context()
	acts := votes.acts
	number := votesCase
	api := "/polls/" + number
	rule, err := rules.FindConsentRule("seed75.of_all")
	require.NoError(t, err)
	require.NoError(t, acts.PreparePoll(ctx, ballot.Terms{
		Number:    number,
		District:  "XW",
		Unit:      "0101",
		LegalKind: ballot.Resident,
		Title:     "楼道照明更新",
		Question:  "是否同意更新楼道照明？",
		Estate:    "槐荫社区",
		Rule:      rule,
		Options:   rules.RollOptions{Counting: rules.ByHousehold},
		Revisable: true,
	}))

	anybody := servertest.NewClient(t, handler)
	director := servertest.NewClient(t, handler)
	street := servertest.NewClient(t, handler)
	servertest.Expect(t, http.StatusOK, servertest.Login(director, "sq0101.tao", demo.Password))
	servertest.Expect(t, http.StatusOK, servertest.Login(street, "jd01.jin", demo.Password))
	download := func(c *servertest.Client, path string) string {
		return servertest.Expect(t, http.StatusOK, c.Do(http.MethodGet, path, nil)).Body.String()
	}
	roll := []byte(download(director, "/polls/roll-template?counting=household&format=csv"))
	for i := range 12 {
		roll = fmt.Appendf(roll, "1-1-%d01,1,1,%d,%d01,示例-住户%d,3301**********%04d,1990000%04d\r\n",
			i+1, i+1, i+1, i+1, i, i)
	}
	version := servertest.ReadOK[ballot.RollVersion](t,
		director.Roll(api+"/roll", "清册.csv", roll, map[string]string{"accept": "true"}))
	require.Equal(t, 12, version.Voters)

	objection := map[string]any{"about": "roll", "who": "示例-住户3", "text": "电话应为 19900000003"}
	said := servertest.ReadOK[ballot.Objection](t, director.Do(http.MethodPost, api+"/objections", objection))
	director.Do(http.MethodPost, api+"/objections/"+said.ID+"/answer", map[string]any{"answer": "已核对", "upheld": false})

	frozen, err := acts.FreezeRoll(ctx, number)
	require.NoError(t, err)
	require.Empty(t, frozen.Why)
	closes := time.Now().Add(time.Hour)
	require.NoError(t, acts.OpenPoll(ctx, pollactivities.Window{
		Number: number,
		Opens:  time.Now().Add(-time.Hour),
		Closes: closes,
	}))

	letters := servertest.ReadOK[polls.Letters](t,
		director.Do(http.MethodPost, api+"/letters", map[string]any{"limit": 200}))
	require.Len(t, letters.Items, 12)
	var receipt polls.ReceiptView
	for _, l := range letters.Items[:9] {
		opened := servertest.ReadOK[polls.OpenedVote](t,
			anybody.Do(http.MethodPost, "/vote/open", map[string]any{"code": l.Code}))
		require.Empty(t, opened.Ballots)
		receipt = servertest.ReadOK[polls.ReceiptView](t,
			anybody.Do(http.MethodPost, "/vote/cast", map[string]any{"code": l.Code, "choice": "yes"}))
	}
	servertest.Expect(t, http.StatusNotFound,
		anybody.Do(http.MethodPost, "/vote/open", map[string]any{"code": "0000-0000-0000-0000"}))

	sheet := servertest.ReadOK[polls.SheetResult](t,
		director.Do(http.MethodPost, api+"/sheets", map[string]any{"voter": "0010", "choice": "no"}))
	require.Nil(t, sheet.Receipt)
	servertest.Expect(t, http.StatusConflict,
		director.Do(http.MethodPost, api+"/sheets", map[string]any{"voter": "0010", "choice": "no"}))
	sheet = servertest.ReadOK[polls.SheetResult](t,
		street.Do(http.MethodPost, api+"/sheets", map[string]any{"voter": "0010", "choice": "no"}))
	require.NotNil(t, sheet.Receipt)

	board := servertest.ReadOK[polls.Board](t, director.Do(http.MethodGet, api, nil))
	require.Equal(t, int64(9), board.Totals.Yes.Heads)
	require.Equal(t, rules.WillPass, board.Forecast.Prospect)
	require.False(t, board.Forecast.Certain)

	proof := servertest.ReadOK[ballot.Proof](t,
		anybody.Do(http.MethodGet, "/public/polls/"+number+"/receipts/"+receipt.Tracker, nil))
	public := servertest.ReadOK[polls.PublicPoll](t, anybody.Do(http.MethodGet, "/public/polls/"+number, nil))
	require.NoError(t, ballot.VerifyProof(proof, public.Verifier))
	require.Equal(t, receipt.Leaf, proof.Leaf)
	require.Equal(t, version.Fingerprint, public.Roll.Fingerprint)

	// The database's clock closes the vote; here it has come to the close.
	later := func(t time.Time) time.Time { return t.Add(2 * time.Hour) }
	_, err = votes.store.ClosePoll(ctx, number, later)
	require.NoError(t, err)
	servertest.Expect(t, http.StatusConflict, anybody.Do(http.MethodPost, "/vote/cast", map[string]any{
		"code":   letters.Items[11].Code,
		"choice": "yes",
	}))
	require.NoError(t, acts.Checkpoint(ctx, number))
	tally, err := acts.CountPoll(ctx, number)
	require.NoError(t, err)
	require.True(t, tally.Passed)
	require.NoError(t, votes.store.FinishPoll(ctx, number)) // an unchecked count is not public
	export := download(anybody, "/public/polls/"+number+"/export")
	require.Contains(t, export, ballot.ExportFormat)
	require.NotContains(t, export, letters.Items[0].Names[0])
	page := download(anybody, "//gs/"+number+"?receipt="+receipt.Tracker)
	require.Contains(t, page, "75.00%（9/12）")
	require.Contains(t, page, "choice yes")

	// Whoever has a copy of the database learns that there was a vote, and of no voter the name or the
	// telephone number.
	require.Contains(t, letters.Items[2].Names, "示例-住户3")
	var copied []byte
	for _, suffix := range []string{"", "-wal"} {
		file := filetest.Read(t, database+suffix)
		copied = append(copied, file...)
	}
	require.Contains(t, string(copied), "楼道照明更新", "the control")
	for _, text := range []string{"示例-住户", "1990000"} {
		if at := bytes.Index(copied, []byte(text)); at >= 0 {
			require.Fail(t, text, "%q", copied[max(0, at-200):at+100])
		}
	}
}

// TestOlderCopy: whoever opens an older copy of the data is told what is missing, and nobody votes until an
// administrator has decided.
func TestOlderCopy(t *testing.T) {
	t.Parallel()
	ctx, folder := t.Context(), t.TempDir()
	cfg := config.Config{BallotKey: strings.Repeat("0d", 32), CheckpointDir: filepath.Join(folder, "elsewhere")}
	open := func(file string) *votes {
		s, err := stores.Open(ctx, store.Options{URL: "sqlite:" + filepath.Join(folder, file), Now: time.Now})
		require.NoError(t, err)
		t.Cleanup(func() { require.NoError(t, s.Close()) })
		_, _, v := startVotes(t, s, cfg)
		return v
	}
	require.NoError(t, store.Migrate(ctx, "sqlite:"+filepath.Join(folder, "now.db")))
	now := open("now.db")
	options := rules.RollOptions{Counting: rules.ByHousehold}
	require.NoError(t, now.store.PreparePoll(ctx, ballot.Terms{Number: votesCase, Options: options, Sealed: true}))
	lines := []ballot.Line{
		{Code: "1-1-101", Building: "1"},
		{Code: "1-1-102", Building: "1"},
		{Code: "1-1-103", Building: "1"},
	}
	count, err := ballot.CountVoters(lines, options)
	require.NoError(t, err)
	_, err = now.store.AddRoll(ctx, votesCase, lines, ballot.RollVersion{
		Fingerprint: "f",
		Voters:      3,
		Total:       count.Total,
	})
	require.NoError(t, err)
	frozen, err := now.acts.FreezeRoll(ctx, votesCase)
	require.NoError(t, err)
	require.Empty(t, frozen.Why)
	require.NoError(t, now.store.OpenPoll(ctx, votesCase, time.Now().Add(-time.Hour), time.Now().Add(time.Hour)))
	cast := func(v *votes, no string) error {
		return v.store.Cast(ctx, []ballot.Cast{
			{Number: votesCase, Voter: no, Choice: ballot.Yes, Channel: ballot.Web, Request: no},
		}, v.acts.Clock)[0].Err
	}
	require.NoError(t, cast(now, "0001"))
	pools, err := now.core.Pools()
	require.NoError(t, err)
	_, err = pools["write"].ExecContext(ctx, "VACUUM INTO ?", filepath.Join(folder, "backup.db"))
	require.NoError(t, err)
	require.NoError(t, cast(now, "0002"))
	require.NoError(t, now.acts.Checkpoint(ctx, votesCase))
	require.NoError(t, cast(open("now.db"), "0002"), "control: the same data goes on, and gives the same receipt")

	older := open("backup.db")
	require.ErrorContains(t, cast(older, "0003"), "较早的备份")
	gaps, err := older.store.Gaps(ctx, votesCase)
	require.NoError(t, err)
	require.Equal(t, "缺少表决记录第 2 条", gaps[0].Text())
	require.NoError(t, older.store.ResumePoll(ctx, votesCase, "没有更新的备份", procedure.Actor{User: "admin"}, time.Now()))
	require.NoError(t, cast(older, "0003"))
	require.NoError(t, older.acts.Checkpoint(ctx, votesCase))
	require.NoError(t, cast(open("backup.db"), "0002"), "it was decided, also for the next start")
}
