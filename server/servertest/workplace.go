package servertest

import (
	"log/slog"
	"net/http/httptest"
	"strconv"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/outbound"
	"gongzhi/internal/workplace"
	"gongzhi/server/workplaceapi"
	"gongzhi/test/workplacetest"
)

// WithWorkplace adds the module of the workplace app, without an app. World.Vendor gives it one.
func WithWorkplace(c *Config) {
	c.Features = append(c.Features, func(w *World) Feature {
		return workplaceapi.New(workplaceapi.Deps{Reader: w.Store, Audit: w.Store, Clock: w.App.Clock})
	})
}

// Vendor connects a World made WithWorkplace to a local 企业微信 or 钉钉.
func (w *World) Vendor(name string, members ...workplacetest.Member) *workplacetest.Server {
	vendor := workplacetest.New(name, w.App.Clock.Engine, members...)
	server := httptest.NewServer(vendor)
	w.T.Cleanup(server.Close)

	link, err := workplace.Open(
		workplace.Config{
			Vendor:   name,
			CorpID:   workplacetest.CorpID,
			AgentID:  strconv.Itoa(workplacetest.AgentID),
			ClientID: workplacetest.ClientID,
			Secret:   workplacetest.Secret,
			API:      server.URL,
		},
		outbound.Proxy{},
		w.Store,
		w.App.PublicURL,
		w.App.Clock.Engine,
		slog.New(slog.DiscardHandler),
	)
	require.NoError(w.T, err)

	w.App.Auth.Workplace = link
	w.App.Auth.WorkplaceAccounts = w.Store
	FeatureOf[*workplaceapi.Service](w).Link = link
	return vendor
}
