package server

import (
	"context"
	"io"
	"time"

	"github.com/alexedwards/scs/v2"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/polls"
)

// Reader is the read side of the store. Refusals are *procedure.Error; every other error is a fault.
type Reader interface {
	CaseReader
	TaskReader
	PeopleReader
	ListReader
	NoticeReader
	ReportReader

	Drafts(ctx context.Context, user string) ([]record.Draft, error)
	Draft(ctx context.Context, user, id string) (record.Draft, error)
	Command(ctx context.Context, id string) (record.Command, error)
	Attachment(ctx context.Context, id string) (record.Attachment, error)
	Attachments(ctx context.Context, ids []string) ([]record.Attachment, error)

	// Calendar gives the calendar of a version; the empty version is the current one.
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	// Changes is the feed of recorded events after an id, in the order of ids.
	Changes(ctx context.Context, afterID int64, limit int) ([]record.Change, error)
	// LastChange is the id of the newest change, 0 when there is none.
	LastChange(ctx context.Context) (int64, error)
	// Visible tells which of the cases a scope sees.
	Visible(ctx context.Context, scope record.Scope, numbers []string) (map[string]bool, error)
	// NextDue is the earliest future moment at which an open task or wait wants attention.
	NextDue(ctx context.Context) (at time.Time, ok bool, err error)
	Ping(ctx context.Context) error
}

// CaseReader reads cases (办件). The methods that take a number only are asked after Case or CaseDesk has allowed it.
type CaseReader interface {
	Case(ctx context.Context, scope record.Scope, number string) (record.Case, error)
	Cases(ctx context.Context, scope record.Scope, filter record.CaseFilter) (record.Page[record.Case], error)
	CaseTasks(ctx context.Context, number string) ([]record.Task, error)
	// CaseDesk is a case with its tasks and stages, as of one moment.
	CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error)
	// OpenDesks gives the cases with open tasks, each with these and with the tasks that stood for a missing post.
	OpenDesks(ctx context.Context) ([]record.Desk, error)
	// Filers tells who filed each of some cases.
	Filers(ctx context.Context, numbers []string) (map[string]procedure.Actor, error)
	CaseDeadlines(ctx context.Context, number string) ([]record.Deadline, error)
	// RunningDeadlines gives those that run in the open cases of a scope.
	RunningDeadlines(ctx context.Context, scope record.Scope) ([]record.RunningDeadline, error)
	CaseWaits(ctx context.Context, number string) ([]record.Wait, error)
	// OpenWaits gives the waits that go on in some cases.
	OpenWaits(ctx context.Context, numbers []string) ([]record.Wait, error)
	CaseCopies(ctx context.Context, number string) ([]record.Copy, error)
	CaseNotices(ctx context.Context, number string) ([]record.Notice, error)
	CaseFiling(ctx context.Context, number string) (record.Filing, error)
	// Family gives the cases linked with a case that the scope sees; nil: it has none.
	Family(ctx context.Context, scope record.Scope, number string) (*record.Family, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
	// VerifyCase recomputes the chain of a case, its head and the hash of its form.
	VerifyCase(ctx context.Context, number string) (record.Verification, error)
}

// TaskReader reads tasks (待办) and copies (抄送). Days are civil days such as 2026-09-28.
type TaskReader interface {
	Task(ctx context.Context, scope record.Scope, id string) (record.Task, error)
	Tasks(ctx context.Context, scope record.Scope, filter record.TaskFilter) (record.Page[record.Task], error)
	Counts(ctx context.Context, scope record.Scope, today string) (record.Counts, error)
	Copies(ctx context.Context, scope record.Scope, unreadOnly bool, after string, limit int) (record.Page[record.Copy], error)
}

// PeopleReader reads units, accounts, posts and delegations.
type PeopleReader interface {
	procedure.Staffing
	Units(ctx context.Context) ([]record.Unit, error)
	Unit(ctx context.Context, code string) (record.Unit, error)
	// Users finds accounts, in the order of their logins. Posts are included.
	Users(ctx context.Context, f record.UserFilter) ([]record.User, error)
	// FindPeople finds those who can take something on, and says how many more there are.
	FindPeople(ctx context.Context, f record.PeopleFilter) (found []record.User, more int, err error)
	UserByLogin(ctx context.Context, login string) (user record.User, passwordHash string, err error)
	Post(ctx context.Context, id string) (record.Post, error)
	// Officers gives the posts of some roles that people with open accounts hold on a day.
	Officers(ctx context.Context, day string, roles ...procedure.Role) ([]record.Post, error)
	// PostsOf gives the posts that are in force on a day.
	PostsOf(ctx context.Context, user, day string) ([]record.Post, error)
	DelegationsTo(ctx context.Context, user, day string) ([]record.Delegation, error)
	DelegationsOf(ctx context.Context, user string) ([]record.Delegation, error)
	DelegationsFrom(ctx context.Context, user string) ([]record.Delegation, error)
}

// ListReader reads the lists (清单) of a district.
type ListReader interface {
	// Lists gives the versions without their items, newest first; the empty district means all.
	Lists(ctx context.Context, district string) ([]record.ListVersion, error)
	// List gives one version with its items; the empty version is the newest.
	List(ctx context.Context, district, version string) (record.ListVersion, error)
}

// NoticeReader reads what was published (公告). Notices are public: they have no scope.
type NoticeReader interface {
	Notices(ctx context.Context, filter record.NoticeFilter) (record.Page[record.Notice], error)
	Notice(ctx context.Context, id string) (record.Notice, error)
}

// Filed is what a case starts with: the command, and what stays in the database.
type Filed struct {
	Command record.Command // its Filing has no number yet
	Form    []byte         // JSON
	Title   string
	Files   []string
}

// Commands stores what officials do before it is sent to the engine.
type Commands interface {
	// SubmitCommand stores a command once. The same id with the same Request digest gives the stored one, fresh = false;
	// with another digest it is refused with idempotency.conflict.
	SubmitCommand(ctx context.Context, c record.Command) (stored record.Command, fresh bool, err error)
	// StartCase also allocates the number of the case and stores the form. It is idempotent in the same way. It refuses with
	// case.reapplied when the case that the form names has been applied for again already.
	StartCase(ctx context.Context, f Filed) (stored record.Command, fresh bool, err error)
	// ReadCopy stores the command that marks a copy of a closed case as read, together with its effect. It is idempotent in the
	// same way.
	ReadCopy(ctx context.Context, c record.Command) (stored record.Command, fresh bool, err error)
	// SettleCommand records the end of a command that is pending; the first end stands.
	SettleCommand(ctx context.Context, id string, end record.CommandEnd) error
}

// Drafts stores what is not sent yet. The server gives the ids. A save with an old Version is refused with draft.stale; Version
// 0 creates.
type Drafts interface {
	SaveDraft(ctx context.Context, d record.Draft) (record.Draft, error)
	// KeepOpinion keeps as a draft what was written with an action that was refused, in place of what was kept of the same task.
	KeepOpinion(ctx context.Context, c record.Command) error
	DeleteDraft(ctx context.Context, user, id string) error
}

// Files stores what is known about an attachment; its content goes to the Blobs.
type Files interface {
	SaveAttachment(ctx context.Context, a record.Attachment) error
}

// People changes accounts, posts, units, delegations and calendars. The server gives the ids of posts and delegations.
type People interface {
	CreateUser(ctx context.Context, u record.User, passwordHash string) error
	ChangeUser(ctx context.Context, id string, c record.UserChange) error
	SetPassword(ctx context.Context, user, passwordHash string) error
	SawNotice(ctx context.Context, user string, version int) error
	SavePost(ctx context.Context, p record.Post) error
	EndPost(ctx context.Context, id, lastDay string) error
	Staff(ctx context.Context, c record.Staffing) error
	AddUnit(ctx context.Context, u record.Unit) error
	ChangeUnit(ctx context.Context, code string, c record.UnitChange) error
	SaveDelegation(ctx context.Context, d record.Delegation) error
	RevokeDelegation(ctx context.Context, id string, at time.Time) error
	SaveCalendarYear(ctx context.Context, table calendar.YearTable) error
}

// Deeds is the record of what is done outside of cases (管理记录). Whatever changes something writes its own line there.
type Deeds interface {
	polls.Deeds
	VerifyDeeds(ctx context.Context) (record.Verification, error)
}

// Logins counts attempts at passwords across processes. A key is an opaque digest of account, or of account and address.
type Logins interface {
	// LoginAttempt counts an attempt before the password is looked at. n is its number among those of which none came later
	// than within after the one before; 0 when limit of them have been counted: then it may not be made, and last is the
	// moment of the last one.
	LoginAttempt(ctx context.Context, key string, at time.Time, within time.Duration, limit int) (n int, last time.Time, err error)
	// DropLoginAttempt takes an attempt back whose password nobody looked at.
	DropLoginAttempt(ctx context.Context, key string) error
	// ClearLoginAttempts forgets the attempts under keys.
	ClearLoginAttempts(ctx context.Context, keys ...string) error

	Factors

	// Identified gives the account of a subject of an identity provider, or none; without a subject, all of it that have a session.
	Identified(ctx context.Context, issuer, subject string) ([]string, error)
	// BindIdentity binds an account to a subject, and makes it if it is new.
	BindIdentity(ctx context.Context, issuer, subject string, u record.User, isNew bool) error

	// FormerPasswords gives the hashes of somebody's passwords before the present one, the last one first.
	FormerPasswords(ctx context.Context, user string, limit int) ([]string, error)
	// Setting is what is kept under a name; ok is false where nothing is.
	Setting(ctx context.Context, name string) (value string, ok bool, err error)
	SaveSetting(ctx context.Context, name, value string) error
}

// Factors keeps the second factors of people, sealed.
type Factors interface {
	// Factor gives somebody's second factor; the zero one where there is none.
	Factor(ctx context.Context, user string) (record.Factor, error)
	PrepareFactor(ctx context.Context, user, secret string) error
	// StartFactor puts the prepared secret in use. done is false when another one has been prepared since.
	StartFactor(ctx context.Context, user, secret string, step int64, recoveries []string) (done bool, err error)
	SetRecoveries(ctx context.Context, user string, recoveries []string) error
	// TakeStep accepts the code of a step of time, unless it or a later one was accepted before.
	TakeStep(ctx context.Context, user string, step int64) (bool, error)
	// TakeRecovery accepts a recovery code once.
	TakeRecovery(ctx context.Context, user, code string) (bool, error)
	DropFactor(ctx context.Context, user string) error
}

// Sessions is where sessions are kept, under a hash of their token.
type Sessions interface {
	scs.CtxStore
	// Keep is CommitCtx with whose session it is; empty: nobody's who has an account.
	Keep(ctx context.Context, user, token string, data []byte, expiry time.Time) error
	// Of gives the data of somebody's sessions by their names, under which End ends them.
	Of(ctx context.Context, user string) (map[string][]byte, error)
	End(ctx context.Context, names ...string) error
}

// Engine passes a stored command on to the case, or starts the case when the command carries a filing. It returns
// *procedure.Error when the case refuses. Any other error, a time-out included, means that the result is not known yet.
type Engine interface {
	Send(ctx context.Context, c record.Command) (procedure.Receipt, error)
}

// Blobs keeps contents under their hash. A *blob.Bucket needs a few lines to satisfy it.
type Blobs interface {
	Put(ctx context.Context, key string, content []byte, contentType string) error
	Open(ctx context.Context, key string) (io.ReadCloser, error)
}

// DemoClock moves the time of the demonstration. It is nil in production.
type DemoClock interface {
	Jump(ctx context.Context, to time.Time) (procedure.Clock, error)
}
