// Package connections has the routes by which an administrator registers the systems that definitions call or wait for.
package connections

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required.
type Deps struct {
	Store  Store
	Caller Caller
}

// Store is the part of the store that this package uses.
type Store interface {
	Connections(ctx context.Context, district string) ([]record.Connection, error)
	// SaveConnection and DeleteConnection return connection.moved if the revision differs from the stored one.
	SaveConnection(ctx context.Context, c record.Connection, entry record.AuditEntry) error
	DeleteConnection(ctx context.Context, c record.Connection, entry record.AuditEntry) error
	ServiceAccounts(ctx context.Context, area string) ([]record.ServiceAccount, error)
	Definitions(ctx context.Context, district string) ([]record.Definition, error)
	DefinitionVersions(ctx context.Context, kind procedure.Kind) ([]record.DefinitionVersion, error)
}

// Caller reaches other systems.
type Caller interface {
	// Check returns why an address may not be called, or nil.
	Check(address string) error
	// Try sends a test message. A *record.CallFailure says why it has not arrived.
	Try(ctx context.Context, c record.Connection, id string) error
}

// Service holds the handlers.
type Service struct {
	Deps
}

// New returns the service.
func New(d Deps) *Service { return &Service{Deps: d} }

// Module returns what the service adds to the program.
func (s *Service) Module() module.Module {
	return module.Module{
		Name: "connections",
		Routes: []rest.Route{
			rest.Get("/connections", "connections", access.Administers, "本区登记的外部系统",
				rest.Bind(s.listConnections)),
			rest.Post("/connections", "createConnection", access.Administers, "登记外部系统",
				rest.Once(s.createConnection)).WithSecretBody().
				Described(
					"填写接收地址时，响应中的 secret 为签名密钥，仅返回一次。地址的主机须列入 GONGZHI_WEBHOOK_HOSTS。",
				),
			rest.Put("/connections/{id}", "saveConnection", access.Administers, "修改外部系统",
				rest.Once(s.changeConnection)).WithSecretBody().
				Described(
					"名称不可修改。token 未提供时不变，且不可读取；更换主机后须重新提供。正在重发的办件自下次发送起使用新设置。",
				),
			rest.Delete("/connections/{id}", "deleteConnection", access.Administers, "删除外部系统",
				rest.Once(s.deleteConnection)).
				Described("现行事项或在办件仍在使用时，返回 409 connection.used。"),
			rest.Post("/connections/{id}/trial", "tryConnection", access.Administers, "向外部系统发送测试消息",
				rest.Once(s.sendTestMessage)).
				Described("发送一条 type 为 connection.test 的消息，最多等待 15 秒，同步返回送达结果。"),
		},
	}
}
