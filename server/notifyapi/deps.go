// Package notifyapi has the routes of messages (通知): a person's inbox and channels, the district's templates, and the deliveries of a case.
package notifyapi

import (
	"context"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/clock"
	"gongzhi/internal/module"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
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
	return module.Module{Name: "notify", Routes: s.routes(),
		Checks:  []module.Check{module.NewCheck("提醒发送的情况", s.backlog, undelivered)},
		Schemas: rest.Schemas{Aliases: []rest.Alias{rest.AliasOf[notify.Kind, messageKind]()}},
	}
}

// Notifying is what the routes of messages stand on.
type Notifying struct {
	Messages Messages
	// Channels are those that are set up in this program, outside of the platform.
	Channels []notify.Channel
	// Webhook refuses an address that webhooks may not go to. Nil: webhooks are not set up.
	Webhook func(address string) error
	// Robot sends one message to a robot now, and returns why it did not take it. Nil: webhooks are not set up.
	Robot func(ctx context.Context, p notify.Parcel) error
	// Post sends one letter by mail or text message now. Nil: neither is set up.
	Post func(ctx context.Context, way notify.Channel, p notify.Parcel) error
}

// Messages keeps messages (通知): what each person was told, and how a person wants to be told.
type Messages interface {
	// Messages lists a user's in-app messages, newest first.
	Messages(ctx context.Context, user string, unread bool, after string, limit int) (record.Page[notify.Delivery], error)
	UnreadMessages(ctx context.Context, user string) (int, error)
	// ReadMessage and ReadMessages refuse with message.not_found what the user has not got.
	ReadMessage(ctx context.Context, user, id string, at time.Time) error
	ReadMessages(ctx context.Context, user, through string, at time.Time) error
	// MessagesAfter names the users who got in-app messages after a number, and the newest number.
	MessagesAfter(ctx context.Context, after int64) (users map[string]bool, last int64, err error)
	LastMessage(ctx context.Context) (int64, error)

	NotifyChoice(ctx context.Context, user string) (notify.Choice, error)
	SaveNotifyChoice(ctx context.Context, user string, c notify.Choice) error
	// RobotRefusal is why the robot at an address refused the last message; empty: it did not.
	RobotRefusal(ctx context.Context, address string) (string, error)
	// NotifyTemplates are the templates that were changed, or put back: these have no words.
	NotifyTemplates(ctx context.Context) ([]notify.Edit, error)
	SaveNotifyTemplate(ctx context.Context, t notify.Template, user string, at time.Time) error

	// CaseDeliveries is asked after the case has been found visible.
	CaseDeliveries(ctx context.Context, number, after string, limit int) (record.Page[notify.Delivery], error)
	RetryDelivery(ctx context.Context, number, id string, now time.Time) error
	NotifyBacklog(ctx context.Context, t notify.Tick) (notify.Backlog, error)
	// Tell puts messages into the outbox; one whose source and holder are there already is passed over.
	Tell(ctx context.Context, list []notify.Message) error
}
