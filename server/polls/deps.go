package polls

import (
	"context"
	"encoding/json"
	"log/slog"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/notify"
	"gongzhi/internal/personal"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/roll"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Handlers. All are required unless they say otherwise.
type Deps struct {
	Access       *access.Directory
	Cases        *cases.Service
	Hooks        map[procedure.Kind]polls.Hooks
	Reader       Reader
	Messages     Messages
	Readings     roll.Readings
	TableAnswers spreadsheet.Memory
	Proxies      rest.Proxies
	Clock        clock.Clock
	Logger       *slog.Logger

	Store        Store
	Box          *ballot.Box          // takes the ballots that come in on the web
	Checkpointer *ballot.Checkpointer // proves receipts
	Secret       ballot.Secrets
	// Periods are the retention periods of personal data on rolls. The zero value keeps it for ever.
	Periods personal.Periods
	// PublicURL is the address under which residents reach the platform, without a slash at its end. Empty: the address
	// under which the request came in.
	PublicURL string
	// TextsVoters says whether the installation can send text messages to voters.
	TextsVoters bool
	// Signal sends a signal to the workflows of cases. If it is nil, they find changes when they next read the store.
	Signal func(ctx context.Context, numbers []string, signal string, payload any) error
}

// Store is the part of the polls' store that the API reads and writes. The workflow's writes are in ballot.Store.
type Store interface {
	ballot.Reader
	ReminderStore

	// PollPage lists the polls whose cases the scope sees, newest first.
	PollPage(ctx context.Context, s record.Scope, f ballot.PollFilter) (record.Page[ballot.Listed], error)
	// RunningPolls returns the polls that are not over, newest first.
	RunningPolls(ctx context.Context) ([]ballot.Poll, error)
	// SettlingPolls returns the polls that take no more ballots and have no final result yet, newest first.
	SettlingPolls(ctx context.Context) ([]ballot.Poll, error)
	// IsReplaced reports whether the voter of the ballot at an index of the ledger has cast a later one.
	IsReplaced(ctx context.Context, number string, index int64) (bool, error)
	// Papers returns the attachments of each version of a voter's ballot and who handled it, by version number.
	Papers(ctx context.Context, number, voter string) (map[int]ballot.Papers, error)
	// Arrivals lists how the ballots that count came in.
	Arrivals(ctx context.Context, number string) ([]ballot.Arrival, error)
	// LetterRuns lists the print runs of letters with personal codes, newest first. AddLetters records a run, or
	// extends the one that ended at the voter number after.
	LetterRuns(ctx context.Context, number string, limit int) ([]ballot.LetterRun, error)
	// CountUnprinted returns how many voters have neither voted nor been included in an export of letters. Exports
	// before since do not count.
	CountUnprinted(ctx context.Context, number string, since time.Time) (int64, error)
	AddLetters(ctx context.Context, number, after string, l ballot.LetterRun) error
	HasPrintedCodes(ctx context.Context, number, user string) (bool, error)
	// ReissueCode gives a voter a new code. Reissues lists those of a poll, oldest first.
	ReissueCode(ctx context.Context, number string, secret ballot.Secret, r ballot.Reissue) error
	Reissues(ctx context.Context, number string) ([]ballot.Reissue, error)
	IsCodeEnded(ctx context.Context, hash ballot.Digest) (bool, error)
	// RecordCall stores what a voter of the spot check told the witness.
	RecordCall(ctx context.Context, number string, call ballot.Call) error

	CorrectPoll(ctx context.Context, t ballot.Terms) error
	AddRoll(ctx context.Context, number string, lines []ballot.Line, v ballot.RollVersion) (ballot.RollVersion, error)
	WithholdAreas(ctx context.Context, number string) error
	EnterPaper(
		ctx context.Context, c ballot.Cast, clock func(time.Time) time.Time,
	) (ballot.PaperBallot, *ballot.Receipt, error)
	WithdrawEntry(
		ctx context.Context, number, voter, reason string, by procedure.Actor, clock func(time.Time) time.Time,
	) (ballot.PaperBallot, error)
	SetAside(
		ctx context.Context, number, voter, reason string, by procedure.Actor, clock func(time.Time) time.Time,
	) (ballot.PaperBallot, error)
	// WaitingPapers returns about limit of the paper ballots that hold up the count.
	WaitingPapers(ctx context.Context, number string, limit int) ([]ballot.WaitingPaper, error)
	StatePaper(
		ctx context.Context, number string, ballots int64, by procedure.Actor, clock func(time.Time) time.Time,
	) error
	ChooseDays(ctx context.Context, number string, days voting.VotingDays) error
	NameCanvassers(ctx context.Context, number string, people []ballot.Canvasser) error
	NameEnterers(ctx context.Context, number string, people []ballot.Canvasser) error
	MarkSigned(ctx context.Context, number, voter string, clock func(time.Time) time.Time) error
	AddObjection(ctx context.Context, number string, o ballot.Objection) (ballot.Objection, error)
	AnswerObjection(ctx context.Context, number string, o ballot.Objection) error
	SaveCertified(ctx context.Context, number string, c ballot.Certified) error
	// ResumePoll accepts a ledger's gap and takes ballots again. HeldPolls returns the votes that wait for this.
	ResumePoll(ctx context.Context, number, reason string, by procedure.Actor, at time.Time) error
	HeldPolls(ctx context.Context) ([]string, error)
	// Sendings returns the delivery state of each witness of a vote. FailedSendings returns the failing ones, by
	// vote.
	Sendings(ctx context.Context, number string) ([]ballot.Sent, error)
	FailedSendings(ctx context.Context) (map[string][]ballot.Sent, error)
}

// Reader reads the case and user data that votes need. Methods that take a case number are called only after
// Access.VisibleCase has allowed it, for public data, or in background work.
type Reader interface {
	Attachments(ctx context.Context, ids []string) ([]record.Attachment, error)
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	Case(ctx context.Context, s record.Scope, number string) (record.Case, error)
	CaseForm(ctx context.Context, number string) (json.RawMessage, error)
	CaseTasks(ctx context.Context, number string) ([]record.Task, error)
	CaseDeadlines(ctx context.Context, number string) ([]record.Deadline, error)
	CaseNotices(ctx context.Context, number string) ([]record.Notice, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
	Users(ctx context.Context, f record.UserFilter) ([]record.User, error)
}

// Messages adds messages to the outbox. QueueMessages is idempotent by source and holder.
type Messages interface {
	QueueMessages(ctx context.Context, list []notify.Message) error
}
