package app

import (
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	electionapi "gongzhi/internal/features/elections/api"
	pollapi "gongzhi/internal/features/polls/api"
	purchaseapi "gongzhi/internal/features/purchases/api"
	"gongzhi/internal/module"
	"gongzhi/internal/roll"
	"gongzhi/server"
	"gongzhi/server/admin"
	"gongzhi/server/auth"
	"gongzhi/server/caseapi"
	"gongzhi/server/definitions"
	"gongzhi/server/notifyapi"
	"gongzhi/server/opsapi"
	"gongzhi/server/reporting"
	"gongzhi/server/residents"
)

// features is the one list of the program's features. Server and worker both build it, so that a worker judges a request exactly as the
// server does. A feature that is taken out of the list leaves the other procedures working.
func (c *services) features() []module.Module {
	s, v := c.store, c.votes
	readings := roll.Readings{AuditLog: s}
	polls := pollapi.New(pollapi.Deps{
		Access: c.access, Cases: c.cases, Reader: c.reader, Messages: s, Readings: readings, Proxies: c.access.Proxies, Clock: c.clock, Logger: c.log,
		Store: s, Box: v.box, Keeper: v.keeper, Secret: v.secret, Periods: v.periods, PublicURL: c.cfg.PublicURL, Signal: c.tell,
	})
	elections := electionapi.New(electionapi.Deps{
		Access: c.access, Cases: c.cases, Reader: c.reader, Counting: s, Electorates: s, Terms: s, TableAnswers: s, Readings: readings,
		PeopleKey: v.peopleKey, Clock: c.clock, Logger: c.log,
	})
	purchases := purchaseapi.New(purchaseapi.Deps{
		Access: c.access, Cases: c.cases, Auth: c.auth, Reader: c.reader, Bidding: c.safe, Contracts: s,
		Outbox: s, Channels: c.notifying.Channels, Post: c.notifying.Post, Proxies: c.access.Proxies, Clock: c.clock, Logger: c.log,
	})
	return []module.Module{polls.Module(), elections.Module(), purchases.Module()}
}

// assemble builds the services of the core and all modules. It calls none of the dependencies.
func (c *services) assemble() {
	s := c.store
	c.access = &access.Directory{Reader: c.reader, Catalog: c.catalog, Clock: c.clock, Proxies: c.proxies}
	c.cases = &cases.Service{
		Access: c.access, Reader: c.reader, Commands: c.writer, Drafts: s, Files: s, Blobs: c.safe.Blobs, Inbox: s, Engine: c.engine,
		Catalog: c.catalog, Intakes: c.intakes, Definitions: s, FormReads: c.formReads, Clock: c.clock, Logger: c.log,
	}
	signIn := auth.Deps{
		Access: c.access, Cases: c.cases, Reader: c.reader, People: s, Logins: s, Sessions: c.sessions, Audit: s, SSO: c.sso,
		Clock: c.clock, Proxies: c.proxies, Logger: c.log, PlainHTTP: c.cfg.PlainHTTP == "yes",
	}
	if d := c.demo; d != nil {
		signIn.Demo, signIn.DemoPassword, signIn.DemoTries, signIn.DemoBusy = true, d.Password, d.Tries, d.Busy
	}
	c.auth = auth.New(signIn)
	features := c.features()
	c.cases.Extensions = module.Extensions(features)

	messages := notifyapi.New(notifyapi.Deps{Access: c.access, Notifying: c.notifying, Clock: c.clock}).Module()
	c.ops = opsapi.New(opsapi.Deps{
		Access: c.access, Cases: c.cases, Auth: c.auth, Reader: c.reader, Incidents: s, Views: s, Proposals: s, Batches: s, Deliveries: s,
		Sweeper: c.sweeper, Machine: c.machine, Starter: c.starter, Vitals: c.vitals, Console: c.temporalConsole, Version: Version(),
		Checks: append(messages.Checks, module.Checks(features)...), UnnamedProxy: &c.unnamedProxy, Clock: c.clock, Logger: c.log,
	})
	c.modules = append([]module.Module{
		c.auth.Module(features),
		caseapi.New(caseapi.Deps{
			Access: c.access, Cases: c.cases, Auth: c.auth, Reader: c.reader, Audit: s, Retention: s, Periods: c.votes.periods, ArchiveKeys: c.votes.archiveKeys,
			Lists: s, Forecaster: c.forecaster, PublicURL: c.cfg.PublicURL, Proxies: c.proxies, Clock: c.clock, Logger: c.log,
		}).Module(),
		definitions.New(definitions.Deps{Access: c.access, Cases: c.cases, Reader: c.reader, Definitions: s, Rehearser: c.forecaster, Clock: c.clock}).Module(),
		residents.New(residents.Deps{Access: c.access, Cases: c.cases, Auth: c.auth, Reader: c.reader, Residents: s, Clock: c.clock, Logger: c.log}).Module(),
		reporting.New(reporting.Deps{Access: c.access, Cases: c.cases, Reader: c.reader, Registers: s, Indicators: s, Clock: c.clock}).Module(),
		admin.New(admin.Deps{
			Access: c.access, Cases: c.cases, Auth: c.auth, Reader: c.reader, People: c.writer, Audit: s, Proposals: s, Clock: c.clock, Logger: c.log,
		}).Module(),
		messages,
		c.ops.Module(),
	}, features...)
}

// Document returns the OpenAPI document of the API. It needs neither a database nor an engine.
func Document() ([]byte, error) {
	c := &services{votes: &votes{}}
	c.assemble()
	return server.Document(c.modules)
}
