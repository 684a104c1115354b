package cases

import (
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"sync"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/cases/debts"
	"gongzhi/internal/cases/invoices"
	"gongzhi/internal/cases/printing"
	"gongzhi/internal/cases/reseating"
	"gongzhi/internal/cases/sweep"
	"gongzhi/internal/clock"
	"gongzhi/internal/document"
	"gongzhi/internal/notify"
	"gongzhi/internal/payments"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/staff/vacancy"
	"gongzhi/rules"
)

// Service reads cases and acts on them. The principal comes with the context: see access.NewContext.
type Service struct {
	Access    *access.Directory
	Reader    Reader
	People    People
	Lists     Lists
	Templates printing.Templates
	Serials   printing.Serials
	Commands  Commands
	Drafts    Drafts
	Files     Files
	Blobs     Blobs
	Inbox     Inbox
	Engine    Engine
	// Assessor is the service of package corrections, which is built on this one.
	Assessor  Assessor
	Reseating reseating.Lists
	Settings  sweep.Settings

	Catalog func() []procedure.Procedure
	Intakes map[procedure.Kind]hook.Intake
	// Groups has, by kind, the group with which a district switches a built-in procedure on or off. No filing
	// is refused for it.
	Groups map[procedure.Kind]string
	// Definitions has every published version of the procedures that districts define; FormReads is what their forms
	// are checked against.
	Definitions Definitions
	FormReads   flow.Reads
	Extensions  []Extension
	// DocumentKinds are the kinds of document of all modules.
	DocumentKinds []document.Kind
	// DutySources are those of all modules.
	DutySources []awaited.DutySource

	Clock  clock.Clock
	Logger *slog.Logger
	// Training marks the documents of a demonstration or a training district.
	Training bool
	// WorkplaceName is 企业微信 or 钉钉; empty without an app in either.
	WorkplaceName string

	// FilesEarlierSteps lets an application name an earlier version of its steps. Only tests set it, to have cases like
	// those that earlier releases have left running.
	FilesEarlierSteps bool

	pinnedRules pinnedCache
	authors     casecache.Cache[[]money.Author]
	recusals    casecache.Cache[[]taskRecusal] // see loadTaskNews
	swept       casecache.Cache[struct{}]      // see sweepReadyTasks
	// wordOnlyTemplates holds the answers of printing.Service.IsWordOnly.
	wordOnlyTemplates sync.Map
	// hasDebt holds whether the end of a case has left a debt.
	hasDebt  casecache.Cache[bool]
	readable casecache.Cache[struct{}] // see OmitUnreadable

	invoiceUses  casecache.Cache[invoices.Use]
	noticeBoards casecache.Cache[*hook.NoticeBoard] // without the marks of extensions
}

// Reader reads single cases and what they are checked against. Refusals are *procedure.Error; any other error is
// internal. Methods that take only a number are called after Case or CaseDesk has checked the scope.
type Reader interface {
	debts.Reader
	claims.ClaimReader
	Attachments(ctx context.Context, ids []string) ([]record.Attachment, error)
	// Calendar returns a version of the calendar. The empty version means the current one.
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	Case(ctx context.Context, scope record.Scope, number string) (record.Case, error)
	// CaseClerks returns all namings of clerks in a case, oldest first. None is marked as Active.
	CaseClerks(ctx context.Context, number string) ([]record.Clerk, error)
	// CasesListingClerk returns the numbers of the open cases that have a user on their list of clerks.
	CasesListingClerk(ctx context.Context, user string) ([]string, error)
	CaseCopies(ctx context.Context, number string) ([]record.Copy, error)
	CaseDeadlines(ctx context.Context, number string) ([]record.Deadline, error)
	// CaseDesk returns a consistent snapshot of a case with its tasks and stages.
	CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error)
	// CurrentDesk is CaseDesk without the superseded tasks.
	CurrentDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error)
	HasSupersededTasks(ctx context.Context, number string, n int) (bool, error)
	// CurrentDeadlines is CaseDeadlines with only the named clocks and those that have not stopped.
	CurrentDeadlines(ctx context.Context, number string, clocks []string) ([]record.Deadline, error)
	ClockDeadlines(ctx context.Context, number, clock string) ([]record.Deadline, error)
	CaseFiling(ctx context.Context, number string) (record.Filing, error)
	CaseForm(ctx context.Context, number string) (json.RawMessage, error)
	CaseNotices(ctx context.Context, number string) ([]record.Notice, error)
	Notice(ctx context.Context, id string) (record.Notice, error)
	CaseWaits(ctx context.Context, number string) ([]record.Wait, error)
	Command(ctx context.Context, id string) (record.Command, error)
	// CommandWarnings returns the warnings of a command, or none if it is not stored.
	CommandWarnings(ctx context.Context, id string) (procedure.Findings, error)
	DoubtedAnswers(ctx context.Context, number string) ([]record.DoubtedAnswer, error)
	// DistrictRules returns the rules in force in a district.
	DistrictRules(ctx context.Context, district string) (rules.District, error)
	Draft(ctx context.Context, user, id string) (record.Draft, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
	EventsOfTypes(
		ctx context.Context, number string, upTo int64, types []procedure.EventType,
	) ([]procedure.Event, error)
	// EventsWithFiles returns at least the events that have any of the attachments.
	EventsWithFiles(ctx context.Context, number string, ids []string) ([]procedure.Event, error)
	// ServiceCopies returns the events with which service accounts have sent a copy.
	ServiceCopies(ctx context.Context, number string) ([]procedure.Event, error)
	// RareEvents returns the events that open a child case, begin a phase, or correct the case or an opinion.
	RareEvents(ctx context.Context, number string) ([]procedure.Event, error)
	Positions(ctx context.Context, scope record.Scope, kind procedure.Kind, now time.Time) ([]record.Position, error)
	// Family returns the linked cases that are within the scope, or nil if there are none.
	Family(ctx context.Context, scope record.Scope, number string) (*record.Family, error)
	// FileWithdrawals returns the withdrawals of the files that have some digests.
	FileWithdrawals(ctx context.Context, digests []string) ([]record.FileWithdrawal, error)
	// HaltedSince returns when a technical failure stopped a case, or nil if none does now.
	HaltedSince(ctx context.Context, number string) (*time.Time, error)
	// Preparations returns the preparations of some units, newest first, without those submitted before since.
	Preparations(ctx context.Context, units []string, since time.Time) ([]record.Preparation, error)
	// Superiors returns, by task id, the post to which each open task of a case can be reported; it is zero
	// if there is none.
	Superiors(
		ctx context.Context, p procedure.Procedure, desk record.Desk, day string,
	) (map[string]procedure.Holder, error)
	Task(ctx context.Context, scope record.Scope, id string) (record.Task, error)
	// VerifyCase recomputes the chain of a case, its head and the hash of its form.
	VerifyCase(ctx context.Context, number string) (record.Verification, error)
	// Visible reports which of the cases are within the scope.
	Visible(ctx context.Context, scope record.Scope, numbers []string) (map[string]bool, error)
}

// People reads accounts and who holds which post, for the targets of actions, recusals and vacancies.
type People interface {
	procedure.Staffing
	vacancy.Posts
	// DistrictSetup says which procedures a district uses.
	DistrictSetup(ctx context.Context, district string) (record.DistrictSetup, error)
	// IsInTerm reports whether a unit has a post on a day, whether or not an enabled user holds it.
	IsInTerm(ctx context.Context, h procedure.Holder, day string) (bool, error)
	// PostsOf returns the posts that are in force on a day.
	PostsOf(ctx context.Context, user, day string) ([]record.Post, error)
	// StaffSinceFiling returns all who have held a post in a unit since a case was filed. An empty unit is the
	// one that filed it.
	StaffSinceFiling(ctx context.Context, number, unit, today string) ([]record.User, error)
	UserByLogin(ctx context.Context, login string) (user record.User, passwordHash string, err error)
	Users(ctx context.Context, f record.UserFilter) ([]record.User, error)
}

// Lists reads many cases or tasks at once, for the workbench and the list of cases.
type Lists interface {
	debts.Lists
	Cases(ctx context.Context, scope record.Scope, filter record.CaseFilter) (record.Page[record.Case], error)
	Counts(ctx context.Context, scope record.Scope, today string) (record.Counts, error)
	CountLateOfOthers(ctx context.Context, scope record.Scope, now time.Time) (int, error)
	CountOptionalTasks(ctx context.Context, s record.Scope) (int, error)
	// CheckCase returns a *damage.Error if something of a case cannot be read.
	CheckCase(ctx context.Context, number string) error
	// CurrentForms returns the decrypted forms of some cases as they are today, by case number.
	CurrentForms(ctx context.Context, numbers []string) (map[string]json.RawMessage, error)
	// FirstEvents returns the first event of each of some cases, without its form, by case number.
	FirstEvents(ctx context.Context, numbers []string) (map[string]procedure.Event, error)
	// TasksOfCases returns all tasks of some cases in the order of their opening, by case number.
	TasksOfCases(ctx context.Context, numbers []string) (map[string][]record.Task, error)
	// EventsOfCases returns the events of some types of some cases, by case number. The first of each case has only
	// its filed form.
	EventsOfCases(
		ctx context.Context, numbers []string, types []procedure.EventType,
	) (map[string][]procedure.Event, error)
	// CasesOwingFiles returns the cases in which a withdrawn file has yet to be replaced.
	CasesOwingFiles(ctx context.Context) ([]record.Case, error)
	// CasesWithClerks returns those of some cases in which a clerk has ever been named.
	CasesWithClerks(ctx context.Context, numbers []string) ([]string, error)
	// Filers returns who filed each of the cases.
	Filers(ctx context.Context, numbers []string) (map[string]procedure.Actor, error)
	// FillExpected sets Optional and Expected on the unfinished tasks of a list.
	FillExpected(ctx context.Context, tasks []record.Task) error
	// CasesNumbered returns some cases by number. Damaged ones are left out, as by the next two methods.
	CasesNumbered(ctx context.Context, numbers []string) (map[string]record.Case, error)
	// OpenTasksOf returns the open tasks of some cases, in the order of their opening within each case.
	OpenTasksOf(ctx context.Context, numbers []string) ([]record.Task, error)
	// TaskDeadlines returns the deadlines of some tasks' clocks.
	TaskDeadlines(ctx context.Context, tasks []record.Task) ([]record.Deadline, error)
	// OpenWaits returns the open waits of the cases.
	OpenWaits(ctx context.Context, numbers []string) ([]record.Wait, error)
	// OwnShares returns, by case number, which open tasks of the cases are held by the units that a scope oversees.
	OwnShares(
		ctx context.Context, s record.Scope, f record.CaseFilter, numbers []string,
	) (map[string]record.OwnShare, error)
	// PayingCases returns the cases of a scope that may have a payment which f chooses.
	PayingCases(ctx context.Context, s record.Scope, f payments.Filter) ([]record.Case, error)
	// UnpaidCases returns the cases with a returned payment that has not been made again.
	UnpaidCases(ctx context.Context) ([]record.Case, error)
	// CaseHeads returns the cases of a kind that a scope sees, and that are open or have closed at or after since.
	CaseHeads(ctx context.Context, s record.Scope, kind procedure.Kind, since time.Time) ([]record.CaseHead, error)
	// PendingCommandsOfKinds returns the filings and the changes of forms that no workflow has applied yet.
	PendingCommandsOfKinds(ctx context.Context, kinds []procedure.Kind) ([]record.Command, error)
	// PlanDuties sets the superiors of duties, and the expected day of those that have no day.
	PlanDuties(ctx context.Context, duties []awaited.Duty, day string) error
	// RecentCases returns the cases of some kinds and units (nil: all) that are open or have changed since a moment,
	// the latest first.
	RecentCases(ctx context.Context, kinds []procedure.Kind, units []string, since time.Time) ([]record.Case, error)
	WaitingPreparations(ctx context.Context, units []string) ([]record.Preparation, error)
	// UnlistedCases returns the open cases whose admitted work has left the district's list without their doing.
	UnlistedCases(ctx context.Context, today calendar.Date) ([]record.Case, error)
	// StuckCauses returns, by case number, the causes of the incidents that hold the cases.
	StuckCauses(ctx context.Context, numbers []string) (map[string][]record.Focus, error)
	WarnedPaymentsOf(ctx context.Context, numbers []string) (map[string][]record.WarnedPayment, error)
	Tasks(ctx context.Context, scope record.Scope, filter record.TaskFilter) (record.Page[record.Task], error)
}

// Definitions reads published definitions.
type Definitions interface {
	// Migration returns the latest order to move running cases, or the zero value.
	Migration(ctx context.Context, kind procedure.Kind) (record.Migration, error)
	// Published returns a published version, or nil if there is none.
	Published(ctx context.Context, kind procedure.Kind, version int) (*flow.Published, error)
	// Connections returns the systems that the definitions of a district can name.
	Connections(ctx context.Context, district string) ([]record.Connection, error)
}

// Inbox reads what people have been told.
type Inbox interface {
	// TaskNews returns, by task id, who gets the messages about open tasks at a moment, and what they have been sent.
	// recused has, by task id, the users who must stay out of it.
	TaskNews(
		ctx context.Context, tasks []record.Task, recused map[string][]string, now time.Time,
	) (map[string]notify.TaskNews, error)
	UnreadMessages(ctx context.Context, user string) (int, error)
}

// Filed is a filing to store: the start command, and the form, title and attachments that stay in the database.
type Filed struct {
	Command record.Command // its Filing has no number yet
	Form    []byte         // JSON
	Title   string
	Files   []string
}

// Commands stores officials' commands before they are sent to the engine.
type Commands interface {
	debts.Writer
	// SubmitCommand stores a command idempotently. For a known id with the same Request digest it returns the stored
	// command and fresh = false. If the digest differs, it fails with idempotency.conflict.
	SubmitCommand(ctx context.Context, c record.Command) (stored record.Command, fresh bool, err error)
	// StartCase also allocates the number of the case and stores the form. It is idempotent in the same way. It refuses
	// with case.reapplied when the case that the form names has been applied for again already.
	StartCase(ctx context.Context, f Filed) (stored record.Command, fresh bool, err error)
	// MarkCopyRead stores the command that marks a copy of a closed case as read, together with its effect. It is
	// idempotent in the same way.
	MarkCopyRead(ctx context.Context, c record.Command) (stored record.Command, fresh bool, err error)
	// AddFileWithdrawal stores and audits a withdrawal, and tells superior unless it is zero. It refuses a second one.
	AddFileWithdrawal(ctx context.Context, c record.Case, w record.FileWithdrawal, superior procedure.Holder) error
	// AddFileReplacement does the same for w.Replacement, and adds its files to the case.
	AddFileReplacement(ctx context.Context, c record.Case, w record.FileWithdrawal, superior procedure.Holder) error
	// ChangeClerks stores and audits a change of a case's clerks, and tells those concerned. It is idempotent.
	ChangeClerks(ctx context.Context, change record.ClerkChange) error
	// SettleCommand records the outcome of a pending command. The first outcome wins.
	SettleCommand(ctx context.Context, id string, end record.CommandEnd) error
}

// Drafts stores unsent forms. The server assigns the ids. Saving with an old Version fails with draft.stale; Version
// 0 creates a draft.
type Drafts interface {
	SaveDraft(ctx context.Context, d record.Draft) (record.Draft, error)
	// KeepOpinion saves the text of a refused action as a draft, replacing the earlier draft for the same task.
	KeepOpinion(ctx context.Context, c record.Command) error
	DeleteDraft(ctx context.Context, user, id string) error
	// SavePreparation is versioned like SaveDraft, and fails with preparation.stale.
	SavePreparation(ctx context.Context, p record.Preparation) (record.Preparation, error)
	DeletePreparation(ctx context.Context, id string) error
}

// Files stores the metadata of attachments. Their content is in Blobs.
type Files interface {
	SaveAttachment(ctx context.Context, a record.Attachment) error
}

// Engine passes a stored command on to the case, or starts the case when the command carries a filing. It returns
// *procedure.Error when the case refuses. Any other error, a time-out included, means that the result is not known yet.
type Engine interface {
	Send(ctx context.Context, c record.Command) (procedure.Receipt, error)
	// Position asks a running case of a definition where it stands.
	Position(ctx context.Context, number string) (flow.Position, error)
}

// Blobs is a content-addressed blob store. A *blob.Bucket needs a small adapter to implement it.
type Blobs interface {
	Put(ctx context.Context, key string, content []byte) error
	Open(ctx context.Context, key string) (io.ReadCloser, error)
}
