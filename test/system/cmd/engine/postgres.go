package main

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"os"

	"go.temporal.io/server/common/authorization"
	"go.temporal.io/server/common/config"
	"go.temporal.io/server/common/log"
	"go.temporal.io/server/common/membership/static"
	"go.temporal.io/server/common/primitives"
	postgres "go.temporal.io/server/schema/postgresql/v12"
	namespaces "go.temporal.io/server/schema/sqlite" // what it does for namespaces is for any SQL database
	"go.temporal.io/server/temporal"
)

func onPostgres(ctx context.Context, dsn, listen string, names []string) error {
	c, err := settings(dsn)
	if err != nil {
		return err
	}

	store := c.Persistence.DataStores[c.Persistence.DefaultStore].SQL
	if err := createTables(store, postgres.Version); err != nil {
		return err
	}

	for _, name := range names {
		n, err := namespaces.NewNamespaceConfig(c.ClusterMetadata.CurrentClusterName, name, false, nil)
		if err == nil {
			err = namespaces.CreateNamespaces(store, n)
		}
		if err != nil {
			return err
		}
	}

	hosts, err := place(c, listen)
	if err != nil {
		return err
	}

	s, err := temporal.NewServer(
		temporal.ForServices(temporal.DefaultServices),
		temporal.WithConfig(c),
		temporal.WithStaticHosts(hosts),
		temporal.WithLogger(log.NewZapLogger(log.BuildZapLogger(log.Config{Level: "fatal"}))),
		temporal.WithAuthorizer(authorization.NewNoopAuthorizer()),
		temporal.WithClaimMapper(func(*config.Config) authorization.ClaimMapper {
			return authorization.NewNoopClaimMapper()
		}),
	)
	if err == nil {
		err = s.Start()
	}

	if err != nil {
		return err
	}
	fmt.Println("the engine answers")
	<-ctx.Done()
	return nil
}

// settings are those of the image, on one database.
func settings(dsn string) (*config.Config, error) {
	u, err := url.Parse(dsn)
	if err != nil {
		return nil, err
	}

	password, _ := u.User.Password()
	for name, value := range map[string]string{
		"DB":                "postgres12",
		"POSTGRES_SEEDS":    u.Hostname(),
		"DB_PORT":           u.Port(),
		"POSTGRES_USER":     u.User.Username(),
		"POSTGRES_PWD":      password,
		"DBNAME":            u.Path[1:],
		"VISIBILITY_DBNAME": u.Path[1:],
	} {
		if err := os.Setenv(name, value); err != nil {
			return nil, err
		}
	}

	return config.Load(config.WithEmbedded())
}

// place gives the frontend its address, and the other services free ports.
func place(c *config.Config, listen string) (map[primitives.ServiceName]static.Hosts, error) {
	own := c.ClusterMetadata.ClusterInformation[c.ClusterMetadata.CurrentClusterName]
	own.RPCAddress, own.HTTPAddress = listen, ""
	c.ClusterMetadata.ClusterInformation[c.ClusterMetadata.CurrentClusterName], c.PublicClient.HostPort = own, listen
	hosts := map[primitives.ServiceName]static.Hosts{}
	for _, service := range temporal.DefaultServices { // the frontend comes first
		l, err := net.Listen("tcp", listen)
		if err != nil {
			return nil, err
		}
		defer l.Close() // all are held at once, so that they differ
		c.Services[service] = config.Service{
			RPC: config.RPC{BindOnIP: "127.0.0.1", GRPCPort: l.Addr().(*net.TCPAddr).Port},
		}
		hosts[primitives.ServiceName(service)], listen = static.SingleLocalHost(l.Addr().String()), "127.0.0.1:0"
	}

	return hosts, nil
}
