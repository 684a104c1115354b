package api

import (
	"context"
	"log/slog"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/notify"
	"gongzhi/internal/personal"
	"gongzhi/internal/record"
	"gongzhi/internal/roll"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Handlers. All are required unless they say otherwise.
type Deps struct {
	Access   *access.Directory
	Cases    *cases.Service
	Reader   Reader
	Messages Messages
	Readings roll.Readings
	Proxies  rest.Proxies
	Clock    clock.Clock
	Logger   *slog.Logger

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

// Store keeps votes: what the API reads, and what people write. What the workflow of a case does to its poll is not here.
type Store interface {
	ballot.Reader
	roll.TableAnswers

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
}

// Reader reads what the records of cases and people have for votes. Its methods that take the number of a case are asked after
// Access.VisibleCase has allowed it, or for what is public.
type Reader interface {
	Attachments(ctx context.Context, ids []string) ([]record.Attachment, error)
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	CaseDeadlines(ctx context.Context, number string) ([]record.Deadline, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
	Users(ctx context.Context, f record.UserFilter) ([]record.User, error)
}

// Messages puts messages into the outbox; one whose source and holder are there already is passed over.
type Messages interface {
	Tell(ctx context.Context, list []notify.Message) error
}
