// Package admin has the routes of administrators and auditors: units, accounts, posts, the staff import, calendars,
// rules and the audit log.
package admin

import (
	"context"
	"log/slog"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/clock"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/siteinfo"
	"gongzhi/internal/spreadsheet"
	"gongzhi/internal/staff/vacancy"
	"gongzhi/server/auth"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required unless they say otherwise.
type Deps struct {
	Access    *access.Directory
	Cases     *cases.Service
	Auth      *auth.Service
	Reader    Reader
	People    People
	Audit     AuditLog
	Proposals Proposals
	Rules     Rules
	Outbox    Outbox
	Tables    spreadsheet.Memory
	Channels  []notify.Channel // the external notification channels that are configured; may be empty
	PublicURL string           // may be empty
	Phrase    BackupPhrase     // nil where backups use no recovery phrase
	Clock     clock.Clock
	Logger    *slog.Logger
}

// Outbox queues messages. It is idempotent by source and holder.
type Outbox interface {
	QueueMessages(ctx context.Context, list []notify.Message) error
}

// Service holds the handlers.
type Service struct {
	Deps
}

// New returns the service.
func New(d Deps) *Service {
	return &Service{Deps: d}
}

// Module returns the service's routes, and the duty and the detector that ask for a year's holidays.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:    "admin",
		Routes:  s.routes(),
		Schemas: rest.Schemas{Aliases: []rest.Alias{rest.EnumOf[record.AuditKind]()}},
		Duties:  []awaited.DutySource{{Roles: []procedure.Role{procedure.Admin}, List: s.listCalendarDuties}},

		Detectors: []ops.Detector{ops.CalendarDetector{Calendars: s.Reader, Engine: s.Clock.Engine}},
	}
}

// Reader is the part of the store that this package reads.
type Reader interface {
	// Calendar returns the calendar of a version; the empty version is the current one.
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	Cases(ctx context.Context, scope record.Scope, filter record.CaseFilter) (record.Page[record.Case], error)
	// Contacts returns the contacts of some accounts; without a login, of all.
	Contacts(ctx context.Context, users ...string) (map[string]record.Contact, error)
	CustomPosts(ctx context.Context) ([]record.CustomPost, error)
	DistrictSetup(ctx context.Context, district string) (record.DistrictSetup, error)
	// FindPeople searches for users who can be given a task, and returns how many more match.
	FindPeople(ctx context.Context, f record.PeopleFilter) (found []record.User, more int, err error)
	// Lists returns the versions of a district's list without their items, newest first.
	Lists(ctx context.Context, district string) ([]record.ListVersion, error)
	NotifyPlans(ctx context.Context) (notify.Plans, error)
	// VacantAddressees returns the posts and people of an area to which messages went that nobody received.
	VacantAddressees(ctx context.Context, area string) ([]notify.VacantAddressee, error)
	// Recipients returns the notification preferences of some users, with their addresses.
	Recipients(ctx context.Context, users []string) (map[string]notify.Choice, error)
	// WorkplaceUser returns the login that has a workplace account, or "".
	WorkplaceUser(ctx context.Context, account string) (string, error)
	// OpenControls returns the creations and resets of enabled accounts that are still unverified at a time.
	OpenControls(ctx context.Context, at time.Time) ([]record.Control, error)
	vacancy.Posts
	OutlastedTerms(ctx context.Context, day string) ([]record.Post, error)
	Post(ctx context.Context, id string) (record.Post, error)
	// RunningDeadlines returns the running deadlines of the open cases in a scope.
	RunningDeadlines(ctx context.Context, scope record.Scope) ([]record.RunningDeadline, error)
	siteinfo.Settings
	Tasks(ctx context.Context, scope record.Scope, filter record.TaskFilter) (record.Page[record.Task], error)
	// UnclaimedAccounts returns the logins of the enabled accounts that creator has made and that still have
	// their first password.
	UnclaimedAccounts(ctx context.Context, creator string) ([]string, error)
	Unit(ctx context.Context, code string) (record.Unit, error)
	Units(ctx context.Context) ([]record.Unit, error)
	UserByLogin(ctx context.Context, login string) (user record.User, passwordHash string, err error)
	// Users finds accounts, in the order of their logins. Posts are included.
	Users(ctx context.Context, f record.UserFilter) ([]record.User, error)
}

// People writes accounts, posts, units and calendars. The caller supplies the IDs of posts.
type People interface {
	AddUnit(ctx context.Context, u record.Unit) error
	// AppointFirstOfficer saves a post and marks its account as trusted in an area.
	AppointFirstOfficer(ctx context.Context, p record.Post, area string) error
	ChangeContact(ctx context.Context, user string, c record.ContactChange) error
	ChangeCustomPost(ctx context.Context, c record.CustomPost, today string) error
	ChangeUnit(ctx context.Context, code string, c record.UnitChange) error
	ChangeUser(ctx context.Context, id string, c record.UserChange) error
	// ClearControls records that the caller has verified accounts with their holders, all or none.
	ClearControls(ctx context.Context, controls []record.Control, reason string) error
	CreateUser(ctx context.Context, u record.User, passwordHash string) error
	DeleteCustomPost(ctx context.Context, id string, today calendar.Date) error
	EndPost(ctx context.Context, id, lastDay string) error
	// Found stores the first administrator and the district, once.
	Found(ctx context.Context, f record.Founding) error
	// FoundingSecret returns the secret that a founding needs, or "" once anybody has been appointed.
	FoundingSecret(ctx context.Context) (string, error)
	// ReissueFirstPasswords replaces the passwords of some of creator's UnclaimedAccounts, all or none.
	ReissueFirstPasswords(ctx context.Context, creator string, hashes map[string]string) error
	// Reorganise moves or merges a unit, or previews that.
	Reorganise(ctx context.Context, r record.Reorganisation) (record.Reorganised, error)
	// SaveAuditedSetting stores a setting together with its audit entry.
	SaveAuditedSetting(ctx context.Context, name, value string, entry record.AuditEntry) error
	SaveCalendarYear(ctx context.Context, table calendar.YearTable) error
	SaveDistrictSetup(ctx context.Context, district string, setup record.DistrictSetup, entry record.AuditEntry) error
	SavePost(ctx context.Context, p record.Post) error
	ApplyStaffing(ctx context.Context, c record.Staffing) error
}

// AuditLog is the audit log (操作日志).
type AuditLog interface {
	AuditEntries(ctx context.Context, f record.AuditFilter) (record.Page[record.AuditEntry], error)
	// WriteAudit records an event that changes no data. The actor comes from the context.
	WriteAudit(ctx context.Context, d record.AuditEntry) error
	VerifyAuditLog(ctx context.Context) (record.Verification, error)
}

// Proposals stores the changes that need a second person's approval.
type Proposals interface {
	Propose(ctx context.Context, p ops.Proposal) error
	// Proposals returns a page of the proposals of an area that are in a state.
	Proposals(
		ctx context.Context, area string, state ops.ProposalState, after string, limit int,
	) ([]ops.Proposal, error)
}
