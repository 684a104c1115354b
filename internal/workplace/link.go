package workplace

import (
	"context"
	"log/slog"
	"time"

	"gongzhi/internal/platform/outbound"
)

// Link is the installation's connection to its app in the messenger WeCom or DingTalk (the vendor). It serves as a
// notification channel, and records failures for the operator.
type Link struct {
	App       App
	Store     Store
	Quota     int    // calls a month; 0: unlimited
	PublicURL string // without a final slash
	Training  bool   // marks the to-dos of a demonstration or a training district
	Now       func() time.Time
	Logger    *slog.Logger
}

// Store keeps what all processes share. All times are engine time.
type Store interface {
	// CountWorkplaceCall counts a call in a month, such as 2026-12.
	CountWorkplaceCall(ctx context.Context, month string) error
	// NoteWorkplaceFault stores the last failure of a part; a fault without a reason clears it.
	NoteWorkplaceFault(ctx context.Context, f Fault) error
	WorkplaceStatus(ctx context.Context, month string, now time.Time) (Status, error)

	// WorkplaceSends returns the times at which messages to a user were accepted in the last two days, newest first,
	// and how often the vendor has answered about one delivery.
	WorkplaceSends(ctx context.Context, user, delivery string) (times []time.Time, answered int, err error)
	NoteWorkplaceSend(ctx context.Context, s Sent) error
	// NoteWorkplaceMember stores whether the last message to a user found the user's account.
	NoteWorkplaceMember(ctx context.Context, user string, known bool) error
	// ClaimReceipts returns the messages whose outcome is to be asked for, and leases them until a time.
	ClaimReceipts(ctx context.Context, now, until time.Time, limit int) ([]Sent, error)
	// SettleReceipt stores when to ask again (zero: never). With a reason the delivery fails if failed is set, and
	// otherwise only shows it.
	SettleReceipt(ctx context.Context, s Sent, failed bool, reason string) error
	ForgetWorkplaceSends(ctx context.Context, before time.Time) error

	// WantTodo notes that a user should have a to-do for a task, unless one exists.
	WantTodo(ctx context.Context, t Todo) error
	// ClaimTodos returns the to-dos that differ from their tasks on a day of case time, and leases them until a time.
	ClaimTodos(ctx context.Context, day string, now, until time.Time, limit int) ([]Todo, error)
	SaveTodo(ctx context.Context, t Todo) error
	DeleteTodo(ctx context.Context, source string) error
}

// Open validates the settings and returns a Link to the app that counts its charged calls in s. It does
// not call the vendor.
func Open(
	c Config, proxy outbound.Proxy, s Store, publicURL string, now func() time.Time, log *slog.Logger,
) (*Link, error) {
	l := &Link{Store: s, Quota: c.Quota(), PublicURL: publicURL, Now: now, Logger: log}
	var err error
	l.App, err = New(c, proxy, func(ctx context.Context) {
		l.logError(ctx, s.CountWorkplaceCall(ctx, formatYearMonth(now())))
	}, now)
	return l, err
}

// logError logs a non-nil err as a warning, unless ctx is done. It is for database writes whose failure
// changes no outcome.
func (l *Link) logError(ctx context.Context, err error) {
	if err != nil && ctx.Err() == nil {
		l.Logger.WarnContext(ctx, "workplace app", "error", err)
	}
}

// Vendor returns the app's vendor.
func (l *Link) Vendor() Vendor { return l.App.Vendor() }

// Entry returns the URL or ids with which a page gets an authorisation code. back is the redirect URL,
// state the OAuth state.
func (l *Link) Entry(back, state string) Entry { return l.App.Entry(back, state) }

// Identify exchanges an authorisation code for a member's account, and records a success or a configuration error
// for the operator. A failed connection is not recorded: anybody can cause an attempt, and only a later sign-in
// would clear the record.
func (l *Link) Identify(ctx context.Context, code string) (string, error) {
	account, err := l.App.Identify(ctx, code)
	if err == nil || ClassOf(err) == Setup {
		l.recordPartStatus(ctx, SignIn, err)
	}
	return account, err
}
