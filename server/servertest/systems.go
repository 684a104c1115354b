package servertest

import (
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/notify/channel"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/systems"
)

// WithSystems adds the module of service accounts, with an allow-list of hosts. Nothing is sent unless the test
// runs the dispatcher.
func WithSystems(hosts string) func(*Config) {
	return func(c *Config) {
		c.Features = append(c.Features, func(w *World) Feature {
			allowed, err := channel.ParseAllowed(hosts)
			require.NoError(w.T, err)
			a := w.App
			return systems.New(systems.Deps{
				Access: a.Access,
				Cases:  a.Cases,
				Auth:   a.Auth,
				Store:  w.Store,
				Hosts:  allowed,
				Clock:  a.Clock,
				Logger: a.Logger,
			})
		})
	}
}

// System creates a service account for which "clerk" is responsible, and returns a client with its token. The token's
// id is "t-" and the code. With record.ScopeStart the account may start the World's procedure.
func (w *World) System(code, unit string, scopes ...string) *Client {
	w.T.Helper()
	ctx, now := w.T.Context(), w.App.Clock.Engine()
	require.NoError(w.T, w.CreateServiceAccount(ctx, record.ServiceAccount{
		Code:        code,
		Name:        "示例-" + code,
		Unit:        unit,
		Responsible: "clerk",
		Scopes:      scopes,
		Kinds:       []procedure.Kind{w.Kind.Kind},
		PerMinute:   6000,
	}))

	text, digest := access.NewToken()
	require.NoError(w.T, w.AddServiceToken(ctx, record.ServiceToken{
		ID:      "t-" + code,
		Account: code,
		Digest:  digest,
		Issuer:  "clerk",
		Issued:  now,
		Expires: now.AddDate(0, 0, 90),
	}))
	// so that a request that only reads writes nothing
	require.NoError(w.T, w.NoteTokenUse(ctx, "t-"+code, "127.0.0.1", now))

	c := w.Client()
	c.Head.Set("Authorization", "Bearer "+text)
	return c
}
