package polls

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gongzhi/internal/ballot"
	"gongzhi/internal/personal"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Options is what the routes of votes stand on. Everything is required unless it says otherwise.
type Options struct {
	Store  Store
	Box    *ballot.Box    // takes the ballots that come in on the web
	Keeper *ballot.Keeper // proves receipts
	Secret ballot.Secrets
	// Periods are how long the people on rolls are kept; the zero value: for ever.
	Periods personal.Periods
	// PublicURL is the address under which residents reach the platform, without a slash at its end. Empty: the address under
	// which the request came in.
	PublicURL string
	// Signal signals cases; nil: they hear of nothing, and look themselves.
	Signal func(ctx context.Context, numbers []string, signal string, payload any) error
}

// Missing names what the routes of votes cannot do without.
func (o Options) Missing() error {
	var errs []error
	for name, absent := range map[string]bool{
		"Store": o.Store == nil, "Box": o.Box == nil, "Keeper": o.Keeper == nil, "Secret": o.Secret == nil,
	} {
		if absent {
			errs = append(errs, fmt.Errorf("server: option Polling.%s is missing", name))
		}
	}
	return errors.Join(errs...)
}

// Store keeps votes: what the API reads, and what people write. What the workflow of a case does to its poll is not here.
type Store interface {
	ballot.Reader

	// PollPage lists the polls whose cases the scope sees, newest first.
	PollPage(ctx context.Context, s record.Scope, f ballot.PollFilter) (record.Page[ballot.Listed], error)
	// Papers is what came in with each version of a voter's ballot, by its number.
	Papers(ctx context.Context, number, voter string) (map[int]ballot.Papers, error)
	// LetterRuns lists the runs of letters with personal codes, newest first; AddLetters keeps one, or that it goes on after a number.
	LetterRuns(ctx context.Context, number string, limit int) ([]ballot.LetterRun, error)
	AddLetters(ctx context.Context, number, after string, l ballot.LetterRun) error

	AddRoll(ctx context.Context, number string, lines []ballot.Line, v ballot.RollVersion) (ballot.RollVersion, error)
	EnterSheet(ctx context.Context, c ballot.Cast, clock func(time.Time) time.Time) (ballot.Sheet, *ballot.Receipt, error)
	MarkSigned(ctx context.Context, number, voter string, clock func(time.Time) time.Time) error
	AddObjection(ctx context.Context, number string, o ballot.Objection) (ballot.Objection, error)
	AnswerObjection(ctx context.Context, number string, o ballot.Objection) error
	SaveCertified(ctx context.Context, number string, c ballot.Certified) error
	// ResumePoll takes ballots again without what is missing; HeldPolls are the votes that wait for it.
	ResumePoll(ctx context.Context, number, reason string, by procedure.Actor, at time.Time) error
	HeldPolls(ctx context.Context) ([]string, error)
	// Sendings are what the witnesses of a vote have; FailedSendings those who do not get what they should, by vote.
	Sendings(ctx context.Context, number string) ([]ballot.Sent, error)
	FailedSendings(ctx context.Context) (map[string][]ballot.Sent, error)

	// TableAnswers are the answers of a unit to questions about the headings of tables, by the questions' IDs; KeepTableAnswers adds some.
	TableAnswers(ctx context.Context, unit string) (map[string]string, error)
	KeepTableAnswers(ctx context.Context, unit string, answers map[string]string, by string, at time.Time) error
}
