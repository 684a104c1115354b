// Package systems has the routes of service accounts (对接系统): the accounts, their tokens and subscriptions, and
// the feed of events.
package systems

import (
	"context"
	"log/slog"
	"net/http"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/events"
	"gongzhi/internal/jobs"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required.
type Deps struct {
	Access *access.Directory
	Cases  *cases.Service
	Auth   *auth.Service
	Store  Store
	Hosts  Hosts
	Clock  clock.Clock
	Logger *slog.Logger
}

// Hosts is the allow-list of outgoing requests.
type Hosts interface {
	Any() bool
	Check(url string) error
	Client() *http.Client
}

// Store keeps service accounts, their tokens and their subscriptions.
type Store interface {
	events.Queue

	ServiceAccount(ctx context.Context, code string) (record.ServiceAccount, error)
	ServiceAccounts(ctx context.Context, area string) ([]record.ServiceAccount, error)
	CreateServiceAccount(ctx context.Context, a record.ServiceAccount) error
	ChangeServiceAccount(ctx context.Context, a record.ServiceAccount) error

	ServiceTokens(ctx context.Context, account string) ([]record.ServiceToken, error)
	AddServiceToken(ctx context.Context, t record.ServiceToken) error
	RevokeServiceToken(ctx context.Context, account, id string, at time.Time) error

	CreateSubscription(ctx context.Context, sub record.Subscription) error
	ChangeSubscription(ctx context.Context, account, id, what string, change func(*record.Subscription)) error
	DeleteSubscription(ctx context.Context, account, id string) error

	Pushes(
		ctx context.Context, subscription string, state record.PushState, after string, limit int,
	) (record.Page[record.Push], error)
	PushTroubles(ctx context.Context) (map[string]record.PushTrouble, error)
	QueueTestPush(ctx context.Context, account string, p record.Push, now time.Time) error
	ResendPushes(ctx context.Context, account, subscription, id string, now time.Time) (int64, error)
	ClearPushes(ctx context.Context, before time.Time) error

	Counts(ctx context.Context, scope record.Scope, today string) (record.Counts, error)
	// QueueMessages adds messages to the outbox. It is idempotent by source and holder.
	QueueMessages(ctx context.Context, list []notify.Message) error
}

// Service holds the handlers.
type Service struct {
	Deps
	Dispatcher *events.Dispatcher
}

// New returns the service with its webhook dispatcher, and sets the timeouts of the client of d.Hosts
// to events.Timeout.
func New(d Deps) *Service {
	client := d.Hosts.Client()
	client.Timeout = events.Timeout
	if t, ok := client.Transport.(*http.Transport); ok {
		t.ResponseHeaderTimeout = events.Timeout
	}

	return &Service{
		Deps: d,
		Dispatcher: &events.Dispatcher{
			Queue:     d.Store,
			Principal: d.Access.ServicePrincipal,
			Check:     d.Hosts.Check,
			Client:    client,
			Now:       d.Clock.Engine,
		},
	}
}

// Module returns what the service adds to the program.
func (s *Service) Module() module.Module {
	schemas := rest.Schemas{Aliases: []rest.Alias{rest.EnumOf[record.PushState]()}}
	return module.Module{
		Name:      "systems",
		Schemas:   schemas,
		Routes:    s.routes(),
		Detectors: []ops.Detector{detector{s}},
		Close:     s.Dispatcher.Wait,
		Jobs: []jobs.Job{
			{Name: "pushes", Title: "向对接系统推送事件", Every: dispatchEvery, Run: s.Dispatcher.Dispatch},
			{
				Name:    "service-accounts",
				Title:   "检查对接系统的令牌和推送",
				Every:   choresEvery,
				AtStart: true,
				Run:     s.Chores,
			},
		},
	}
}

const (
	dispatchEvery = time.Second
	choresEvery   = 5 * time.Minute
	// keepPushes is how long the delivery log keeps a push after its last attempt.
	keepPushes = 30 * 24 * time.Hour
)

func (s *Service) routes() []rest.Route {
	const account, subscription = "/service-accounts/{code}", "/service-accounts/{code}/subscriptions/{id}"
	return []rest.Route{
		rest.Get("/events", "events", access.Sees, "办件事件", rest.Bind(s.readFeed)).ForSystems(record.Scopes()...).
			Described("按发生顺序排列。将 next 作为下次请求的 after 可避免遗漏；more 为真时立即继续读取，否则间隔数秒后读取。"),

		rest.Get("/service-accounts", "serviceAccounts", access.Sees, "对接系统", rest.Bind(s.listAccounts)).
			Described("系统管理、运行监控、审计可查看本区的对接系统，其他人员可查看本人负责的系统。"),
		rest.Post("/service-accounts", "createServiceAccount", access.Administers, "新建对接系统",
			rest.Once(s.createAccount)).
			Described("三员分立后，负责人不得为执行操作的系统管理员本人，否则返回 409 service.own。"),
		rest.Put(account, "changeServiceAccount", access.Administers, "修改、停用对接系统", rest.Once(s.changeAccount)),
		rest.Post(account+"/tokens", "issueToken", access.Sees, "签发令牌", rest.Bind(s.issueToken)).WithoutKey().
			Described("仅负责人可签发。令牌仅在本次响应中返回。"),
		rest.Delete(account+"/tokens/{id}", "revokeToken", access.Sees, "吊销令牌", rest.Once(s.revokeToken)),

		rest.Post(account+"/subscriptions", "subscribe", access.Sees, "订阅办件事件", rest.Bind(s.subscribe)).
			WithoutKey().
			Described("订阅后即开始推送。签名密钥仅在本次响应中返回。"),
		rest.Put(subscription, "changeSubscription", access.Sees, "修改、暂停订阅", rest.Once(s.changeSubscription)).
			Replacing().
			WithSecretBody().
			Described("未提供的字段不变。暂停期间的事件在恢复后补发。"),
		rest.Delete(subscription, "unsubscribe", access.Sees, "删除订阅", rest.Once(s.unsubscribe)),
		rest.Post(subscription+"/secret", "rotateSecret", access.Sees, "更换签名密钥", rest.Bind(s.rotateSecret)).
			WithoutKey().
			Described("此后 24 小时内，每次推送均附带新旧两个签名。"),
		rest.Post(subscription+"/ping", "pingSubscription", access.Sees, "发送测试事件", rest.Once(s.queueTestEvent)),
		rest.Get(subscription+"/deliveries", "pushes", access.Sees, "推送记录", rest.Bind(s.listPushes)),
		rest.Post(subscription+"/resend", "resendPushes", access.Sees, "重发事件", rest.Once(s.resendPushes)),
	}
}
