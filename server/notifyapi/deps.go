// Package notifyapi has the routes of messages (通知): a person's inbox and channels, the district's templates, and the
// deliveries of a case.
package notifyapi

import (
	"context"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/clock"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required unless they say otherwise.
type Deps struct {
	Access    *access.Directory
	Notifying Notifying
	Clock     clock.Clock
}

// Service holds the handlers.
type Service struct {
	Deps
}

// New returns the service.
func New(d Deps) *Service {
	return &Service{Deps: d}
}

// Module returns what the service adds to the program.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:    "notify",
		Routes:  s.routes(),
		Schemas: rest.Schemas{Aliases: []rest.Alias{rest.EnumOf[notify.Kind]()}},
	}
}

// Notifying holds the message store and the configured delivery channels.
type Notifying struct {
	Messages Messages
	// Channels are the external channels that are configured.
	Channels []notify.Channel
	// Webhook validates the URL of a webhook. It is nil if webhooks are not configured.
	Webhook func(address string) error
	// Robot sends one message to a chat robot synchronously. It is nil if webhooks are not configured.
	Robot func(ctx context.Context, p notify.Parcel) error
	// PostChannels are those over which Post can send any text. An SMS provider takes only fixed ones.
	PostChannels []notify.Channel
	// Post sends one email or SMS synchronously. It is nil without PostChannels.
	Post func(ctx context.Context, way notify.Channel, p notify.Parcel) error
}

// Messages stores messages (通知) and each user's notification preferences.
type Messages interface {
	// Messages lists a user's in-app messages, newest first.
	Messages(
		ctx context.Context, user string, unread bool, after string, limit int,
	) (record.Page[notify.Delivery], error)
	BellRows(
		ctx context.Context, user string, unread bool, after string, limit int,
	) (record.Page[notify.BellRow], error)
	// MarkMessageRead and MarkMessagesRead mark messages as read. They return message.not_found for one
	// that is not the user's.
	MarkMessageRead(ctx context.Context, user, id string, at time.Time) error
	MarkMessagesRead(ctx context.Context, user, through, number string, at time.Time) error

	NotifyChoice(ctx context.Context, user string) (notify.Choice, error)
	SaveNotifyChoice(ctx context.Context, user string, c notify.Choice) error
	Contacts(ctx context.Context, users ...string) (map[string]record.Contact, error)
	NotifyPlans(ctx context.Context) (notify.Plans, error)
	// SaveNotifyPlan sets some routes of an area, and keeps the others.
	SaveNotifyPlan(ctx context.Context, area string, routes notify.Plan) error
	// RobotRefusal returns why the robot at an address rejected the last message, or "" if it did not.
	RobotRefusal(ctx context.Context, address string) (string, error)
	// NotifyTemplates returns the edited templates. One that was reset to the default has no text.
	NotifyTemplates(ctx context.Context) ([]notify.Edit, error)
	SaveNotifyTemplate(ctx context.Context, t notify.Template, user string, at time.Time) error

	// CaseDeliveries lists the deliveries of a case. The caller checks that the case is visible.
	NewestCaseDeliveries(ctx context.Context, number, after string, limit int) (record.Page[notify.Delivery], error)
	CaseDeliveries(ctx context.Context, number, after string, limit int) (record.Page[notify.Delivery], error)
	RetryDelivery(ctx context.Context, number, id string, now time.Time) error
	NotifyBacklog(ctx context.Context, t notify.Tick) (notify.Backlog, error)
}
