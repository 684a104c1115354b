// Package pollstest sets up polls in the test servers (worlds) of package servertest.
package pollstest

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	pollstore "gongzhi/internal/polls/store"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/roll"
	"gongzhi/rules"
	pollapi "gongzhi/server/polls"
	"gongzhi/server/servertest"
)

// Secret returns the installation secret of the tests.
func Secret() ballot.Secret { return ballot.Secret{1, 2, 3} }

// Voting is a world in which the owners of an estate vote, on the real store. The engine is fake.
type Voting struct {
	*servertest.World
	Polls      *pollstore.Store
	Activities *pollactivities.Activities
	API        *pollapi.Handlers
}

// With adds votes to a world.
func With(c *servertest.Config) {
	c.Features = append(c.Features, func(w *servertest.World) servertest.Feature {
		a, s := w.App, pollstore.New(w.Core)
		box := &ballot.Box{Store: s, Clock: func(at time.Time) time.Time { return a.Clock.Mapping().Case(at) }}
		w.T.Cleanup(box.Wait)

		return pollapi.New(pollapi.Deps{
			Access:       a.Access,
			Cases:        a.Cases,
			Reader:       a.Reader,
			Messages:     w.Store,
			TableAnswers: w.Store,
			Readings:     roll.Readings{AuditLog: w.Store},
			Proxies:      a.Auth.Proxies,
			Clock:        a.Clock,
			Logger:       a.Logger,
			Store:        s,
			Box:          box,
			Secret:       Secret(),
			PublicURL:    a.PublicURL,
			TextsVoters:  true,
			Hooks:        map[procedure.Kind]polls.Hooks{consent.Kind: consent.Hooks(nil)},
			Checkpointer: &ballot.Checkpointer{Store: s, Secret: Secret(), Now: a.Clock.Now},
		})
	})
}

// NewVoting returns a world in which the vote is not yet prepared.
func NewVoting(t *testing.T, change ...func(*servertest.Config)) *Voting {
	t.Helper()
	v := &Voting{World: votetest.New(t, append(change, With)...)}
	v.Polls = pollstore.New(v.Core)
	v.API = servertest.FeatureOf[*pollapi.Handlers](v.World)

	v.Activities = &pollactivities.Activities{
		Store:    v.Polls,
		Secret:   Secret(),
		Clock:    v.API.Box.Clock,
		Now:      v.App.Clock.Now,
		Calendar: func(context.Context) (*calendar.Calendar, error) { return calendar.Official(), nil },
		Checkpoint: func(ctx context.Context, number string) error {
			_, err := v.API.Checkpointer.Checkpoint(ctx, number)
			return err
		},
		ReportDispute: v.API.ReportDispute,
	}

	return v
}

// Prepare fixes the terms of the vote, which has today's steps.
func (v *Voting) Prepare(change ...func(*ballot.Terms)) {
	v.T.Helper()
	terms := ballot.Terms{
		Version:   polls.Versions.Latest(),
		Number:    servertest.PollNumber,
		District:  "XW",
		Unit:      "0101",
		LegalKind: ballot.Owners278,
		Title:     "听雨花园外墙改造",
		Question:  "是否同意外墙改造方案？",
		Estate:    "听雨花园",
		Options:   rules.RollOptions{Counting: rules.ByOwner, BuyerKey: rules.ExactSet},
		Revisable: true,
		Sealed:    true,
		Proxies:   3,
	}

	for _, r := range rules.ConsentRules() {
		if r.ID == "cc278.special" {
			terms.Rule = r
		}
	}

	for _, c := range change {
		c(&terms)
	}
	require.NoError(v.T, v.Activities.PreparePoll(v.T.Context(), terms))
}

// Extendable changes the terms of a vote so that it is extended if too few take part.
func Extendable(terms *ballot.Terms) {
	terms.Extension = 7
	terms.CountsReceivedPaper = true
}

// Enrol imports the roll: twelve owners of 80 m² each, in one building.
func (v *Voting) Enrol() ballot.RollVersion {
	v.T.Helper()
	lines := make([]ballot.Line, 12)
	for i := range lines {
		lines[i] = ballot.Line{
			Code:       fmt.Sprintf("1-1-%d01", i+1),
			Building:   "1",
			Floor:      fmt.Sprint(i + 1),
			Room:       fmt.Sprintf("%d01", i+1),
			Use:        rules.Residential,
			Area:       8_000,
			AreaSource: "register",
			Delivered:  true,
			Contact:    fmt.Sprintf("139000000%02d", i+1),
			Owners: []ballot.Owner{
				{Name: fmt.Sprintf("示例-业主%02d", i+1), ID: fmt.Sprintf("990101********%04d", i+1)},
			},
		}
	}

	count, err := ballot.CountVoters(lines, rules.RollOptions{Counting: rules.ByOwner, BuyerKey: rules.ExactSet})
	require.NoError(v.T, err)
	require.Equal(v.T, 12, count.Voters, count.Excluded)
	version, err := v.Polls.AddRoll(v.T.Context(), servertest.PollNumber, lines, ballot.RollVersion{
		Fingerprint: ballot.Fingerprint(lines),
		Voters:      12,
		Total:       count.Total,
		Why:         "导入",
		By:          "示例-郑八",
		At:          servertest.Monday,
	})
	require.NoError(v.T, err)

	return version
}

// Freeze freezes the roll.
func (v *Voting) Freeze() {
	v.T.Helper()
	frozen, err := v.Activities.FreezeRoll(v.T.Context(), servertest.PollNumber)
	require.NoError(v.T, err)
	require.Empty(v.T, frozen.Why)
}

// Begin opens the window: it began an hour ago, and ends tomorrow at ten.
func (v *Voting) Begin() {
	v.T.Helper()
	require.NoError(v.T, v.Activities.OpenPoll(v.T.Context(), pollactivities.Window{
		Number: servertest.PollNumber,
		Opens:  servertest.Monday.Add(-time.Hour),
		Closes: servertest.Monday.AddDate(0, 0, 1),
	}))
}

// Votes casts a web ballot. A voter who has cast one before shows its receipt.
func (v *Voting) Votes(no string, c ballot.Choice) ballot.Receipt {
	v.T.Helper()
	earlier, err := v.Polls.Ballots(v.T.Context(), servertest.PollNumber, no)
	require.NoError(v.T, err)
	var receipt string
	if len(earlier) > 0 {
		receipt = earlier[len(earlier)-1].Tracker
	}

	r, err := v.API.Box.Cast(v.T.Context(), ballot.Cast{
		Number:  servertest.PollNumber,
		Voter:   no,
		Choice:  c,
		Channel: ballot.Web,
		Request: "web " + no + string(c),
		Receipt: receipt,
	})
	require.NoError(v.T, err)
	return r
}

// Hands casts a paper ballot, entered by two people.
func (v *Voting) Hands(no string, c ballot.Choice) {
	v.T.Helper()
	for by, name := range map[string]string{"director": "示例-郑八", "street": "示例-周六"} {
		_, _, err := v.Polls.EnterPaper(v.T.Context(), ballot.Cast{
			Number:  servertest.PollNumber,
			Voter:   no,
			Choice:  c,
			Channel: ballot.Paper,
			Request: "paper " + no + by,
			By:      procedure.Actor{User: by, Name: name},
		}, v.Activities.Clock)
		require.NoError(v.T, err)
	}
}

// Ends advances the clock past the close, and closes the vote.
func (v *Voting) Ends() {
	v.T.Helper()
	v.Later(24 * time.Hour)
	require.NoError(v.T, v.Activities.ClosePoll(v.T.Context(), servertest.PollNumber))
}

// Counted ends the vote, counts it, and has the witness confirm the count.
func (v *Voting) Counted() {
	v.T.Helper()
	v.Ends()
	counted, err := v.Activities.CountPoll(v.T.Context(), servertest.PollNumber)
	require.NoError(v.T, err)
	require.Empty(v.T, counted.Why)
	v.Answered(consent.Witnessing, procedure.Agree)
}

// Answered records a task of a stage with its answer.
func (v *Voting) Answered(stage procedure.Stage, answer procedure.Answer) {
	v.T.Helper()
	task := v.OpenTask(servertest.PollNumber, procedure.Opened{Stage: stage.Name, Round: 1})
	answered := procedure.Answered{Task: task, Stage: stage.Name, Answer: answer}
	v.Record(servertest.PollNumber, procedure.TaskAnswered, answered)
}

// WithTracker replaces {tracker} in a path with the tracker of the first ballot.
func (v *Voting) WithTracker(path string) string {
	v.T.Helper()
	if !strings.Contains(path, "{tracker}") {
		return path
	}
	receipts, err := v.Polls.Ballots(v.T.Context(), servertest.PollNumber, "0001")
	require.NoError(v.T, err)
	return strings.Replace(path, "{tracker}", receipts[0].Tracker, 1)
}

// Preparing returns a vote whose roll is imported but not frozen.
func Preparing(t *testing.T, change ...func(*ballot.Terms)) *Voting {
	t.Helper()
	v := NewVoting(t)
	v.Prepare(change...)
	v.Enrol()
	return v
}

// Elsewhere returns a vote held on an official platform.
func Elsewhere(t *testing.T) *Voting {
	t.Helper()
	v := Preparing(t, func(terms *ballot.Terms) { terms.Platform = "市业主电子投票平台" })
	v.Freeze()
	return v
}

// Opened returns an open vote without ballots.
func Opened(t *testing.T, change ...func(*ballot.Terms)) *Voting {
	t.Helper()
	v := Preparing(t, change...)
	v.Freeze()
	v.Begin()
	return v
}

// VoteWorld returns an open vote with one yes cast on the web and one no cast on paper.
func VoteWorld(t *testing.T, change ...func(*ballot.Terms)) *Voting {
	t.Helper()
	v := Opened(t, change...)
	v.Votes("0001", ballot.Yes)
	require.NoError(t, v.Activities.Checkpoint(t.Context(), servertest.PollNumber))
	v.Hands("0002", ballot.No)
	require.NoError(t, v.Activities.Checkpoint(t.Context(), servertest.PollNumber))
	return v
}

// Over returns a counted vote.
func Over(t *testing.T) *Voting {
	t.Helper()
	v := VoteWorld(t)
	v.Counted()
	return v
}
