package app

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/app/admissions"
	"gongzhi/internal/app/elections"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/polls"
	"gongzhi/internal/app/purchases"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
	"gongzhi/server"
	"gongzhi/server/admin"
	"gongzhi/server/auth"
	"gongzhi/server/caseapi"
	"gongzhi/server/connections"
	"gongzhi/server/definitions"
	"gongzhi/server/feedback"
	"gongzhi/server/module"
	"gongzhi/server/notifyapi"
	"gongzhi/server/opsapi"
	"gongzhi/server/payments"
	"gongzhi/server/reporting"
	"gongzhi/server/residents"
	"gongzhi/server/systems"
	"gongzhi/server/workplaceapi"
)

// features is the one list of the program's features. Server and worker both build it, so that a worker judges
// a request exactly as the server does. Without an entry, the feature's procedures are not offered and all
// others keep working.
var features = []feature{
	{catalog.Polls, (*services).buildPolls},
	{catalog.Elections, (*services).buildElections},
	{catalog.Purchases, (*services).buildPurchases},
}

// feature builds a module from the services of the core.
type feature struct {
	name  string
	build func(*services) (module.Module, error)
}

// buildPolls builds the module of polls, and makes its data readable by intakes.
func (c *services) buildPolls() (module.Module, error) {
	d := polls.Deps{
		Store:          c.store,
		Access:         c.access,
		Cases:          c.cases,
		Proxies:        c.proxies,
		Clock:          c.clock,
		CaseTime:       c.caseClock.fromDatabase,
		Logger:         c.log,
		Periods:        c.periods,
		PublicURL:      c.cfg.PublicURL,
		Signal:         c.signal,
		TextsVoters:    slices.Contains(c.notifying.Channels, notify.SMS) && c.cfg.SMS.RemindsVoters(),
		CheckpointDirs: c.cfg.CheckpointDirs(),
		Hooks:          catalog.PollHooks(c.intakeReads),
	}

	var err error
	if c.blobs != nil { // only a server sends checkpoints
		d.Witnesses, err = c.newWitnesses()
	}
	m, reads := polls.New(d)
	c.intakeReads.Votes = reads
	return m, err
}

// buildElections builds the module of elections, and makes its data readable by intakes.
func (c *services) buildElections() (module.Module, error) {
	m, reads := elections.New(elections.Deps{
		Store:       c.store,
		Access:      c.access,
		Cases:       c.cases,
		Corrections: c.corrections,
		Filed:       c.intakeReads,
		Proxies:     c.proxies,
		Clock:       c.clock,
		Logger:      c.log,
		Hooks:       catalog.ElectionHooks(c.intakeReads),
	})
	c.intakeReads.Electorates = reads
	return m, nil
}

// buildPurchases builds the module of purchases, and makes its data readable by intakes.
func (c *services) buildPurchases() (module.Module, error) {
	m, reads := purchases.New(purchases.Deps{
		Store:     c.store,
		PublicURL: c.cfg.PublicURL,
		Access:    c.access,
		Cases:     c.cases,
		Auth:      c.auth,
		Blobs:     c.blobs,
		Channels:  c.notifying.PostChannels,
		Post:      c.notifying.Post,
		Clock:     c.clock,
		CaseTime:  c.caseClock.fromDatabase,
		Logger:    c.log,
		Hooks:     catalog.PurchaseHooks(c.intakeReads),
	})
	c.intakeReads.Books, c.intakeReads.Offers = reads, reads
	return m, nil
}

// assemble builds c's shared services, the core's modules and those of the features in list. It does no I/O, so c's
// clients may be nil.
func (c *services) assemble(list []feature) error {
	store := c.store
	c.access = &access.Directory{Reader: c.reader, Controls: c.store, Catalog: c.catalog, Clock: c.clock, Logger: c.log}
	c.cases = &cases.Service{
		Access:      c.access,
		Reader:      c.reader,
		People:      c.reader,
		Lists:       c.reader,
		Templates:   c.reader,
		Serials:     c.store,
		Reseating:   store.Reader(),
		Settings:    store,
		Commands:    c.writer,
		Drafts:      store,
		Files:       store,
		Blobs:       c.blobs,
		Inbox:       store,
		Engine:      c.engine,
		Catalog:     c.catalog,
		Intakes:     c.intakes,
		Groups:      catalog.Groups(),
		Definitions: store,
		FormReads:   c.intakeReads,
		Training:    c.demo != nil,
		Clock:       c.clock,
		Logger:      c.log,
	}
	c.corrections = corrections.New(c.cases, c.reader, c.reader, c.forecaster, c.clock, c.log)
	c.cases.Assessor = c.corrections
	c.access.Work = c.cases
	signIn := auth.Deps{
		Access:    c.access,
		Cases:     c.cases,
		Reader:    c.reader,
		People:    store,
		Logins:    store,
		Sessions:  c.sessions,
		Audit:     store,
		SSO:       c.sso,
		Clock:     c.clock,
		Proxies:   c.proxies,
		Site:      c.site,
		Logger:    c.log,
		PlainHTTP: c.cfg.PlainHTTP == "yes",
	}
	if c.workplace != nil {
		signIn.Workplace, signIn.WorkplaceAccounts = c.workplace, store
		c.cases.WorkplaceName = c.workplace.App.Vendor().Title()
	}
	if c.cheapHashes {
		signIn.HashParams = auth.CheapHashParams()
	}
	if d := c.demo; d != nil {
		signIn.Demo = true
		signIn.DemoPassword = d.Password
		signIn.DemoBusy = d.Busy
	}
	var phrase admin.BackupPhrase
	if p := newBackupPhrase(c.cfg.Backup, store); p != nil {
		phrase, signIn.NeedsPhrase = p, p.isNeeded
	}
	c.auth = auth.New(signIn)
	if err := c.addFeatures(list); err != nil {
		return err
	}

	messages := notifyapi.New(notifyapi.Deps{Access: c.access, Notifying: c.notifying, Clock: c.clock}).Module()
	office := workplaceapi.New(workplaceapi.Deps{
		Link:         c.workplace,
		Verification: c.cfg.Workplace.Verification,
		Reader:       c.reader,
		Audit:        store,
		Clock:        c.clock,
	}).Module()
	c.ops = opsapi.New(opsapi.Deps{
		Access:       c.access,
		Cases:        c.cases,
		Auth:         c.auth,
		Reader:       c.reader,
		Incidents:    store,
		Views:        store,
		Proposals:    store,
		Batches:      store,
		Deliveries:   store,
		Sweeper:      c.sweeper,
		Inspector:    c.repairer,
		Starter:      c.starter,
		Vitals:       c.vitals,
		Storage:      c.storage,
		Console:      c.temporalConsole,
		Version:      config.Version(),
		Checks:       module.Checks(c.features),
		UnnamedProxy: &c.unnamedProxy,
		Clock:        c.clock,
		Logger:       c.log,
	})
	admitted := admissions.New(admissions.Deps{
		Reader:  c.reader,
		Cases:   c.cases,
		Read:    catalog.AdmissionReader(),
		Hooks:   catalog.AdmissionHooks(),
		Proxies: c.proxies,
		Clock:   c.clock,
		Logger:  c.log,
	})
	c.cases.Extensions = append(c.cases.Extensions, *admitted.Cases)
	c.modules = append([]module.Module{
		c.auth.Module(c.features),
		caseapi.New(caseapi.Deps{
			Access:      c.access,
			Cases:       c.cases,
			Corrections: c.corrections,
			Auth:        c.auth,
			Reader:      c.reader,
			Retention:   store,
			Periods:     c.periods,
			ArchiveKeys: c.archiveKeys,
			Lists:       store,
			Templates:   store,
			Forecaster:  c.forecaster,
			PublicURL:   c.cfg.PublicURL,
			Proxies:     c.proxies,
			Clock:       c.clock,
			Logger:      c.log,
		}).Module(),
		definitions.New(definitions.Deps{
			Access:      c.access,
			Cases:       c.cases,
			Reader:      c.reader,
			Definitions: store,
			Rehearser:   c.forecaster,
			Clock:       c.clock,
		}).Module(),
		connections.New(connections.Deps{Store: store, Caller: c.caller}).Module(),
		systems.New(systems.Deps{
			Access: c.access,
			Cases:  c.cases,
			Auth:   c.auth,
			Store:  store,
			Hosts:  c.allowed,
			Clock:  c.clock,
			Logger: c.log,
		}).Module(),
		residents.New(residents.Deps{
			Access:    c.access,
			Cases:     c.cases,
			Auth:      c.auth,
			Residents: store,
			Periods:   c.periods,
			SMS:       slices.Contains(c.notifying.Channels, notify.SMS),
			Clock:     c.clock,
			Logger:    c.log,
		}).Module(),
		reporting.New(reporting.Deps{
			Access:     c.access,
			Cases:      c.cases,
			Reader:     c.reader,
			Registers:  store,
			Indicators: store,
			Clock:      c.clock,
			Topics:     topicsOf(c.features),
		}).Module(),
		payments.New(payments.Deps{
			Access:      c.access,
			Cases:       c.cases,
			Corrections: c.corrections,
			Sources:     module.Payments(c.features),
		}).Module(),
		admitted,
		admin.New(admin.Deps{
			Access:    c.access,
			Cases:     c.cases,
			Auth:      c.auth,
			Reader:    c.reader,
			People:    c.writer,
			Audit:     store,
			Proposals: store,
			Rules:     store,
			Clock:     c.clock,
			Logger:    c.log,
			Outbox:    store,
			Tables:    store,
			Channels:  c.notifying.Channels,
			Phrase:    phrase,
			PublicURL: c.cfg.PublicURL,
		}).Module(),
		feedback.New(feedback.Deps{Access: c.access, Store: store, KeepDays: c.periods.Private, Clock: c.clock}).
			Module(),
		messages,
		office,
		c.ops.Module(),
	}, c.features...)
	c.cases.DocumentKinds = module.Documents(c.modules)
	c.cases.DutySources = module.Duties(c.modules)
	return nil
}

// Document returns the OpenAPI document of the API. It needs neither a database nor an engine.
func Document() ([]byte, error) {
	c := &services{store: stores.Unopened(), intakeReads: &intakeReader{}}
	if err := c.assemble(features); err != nil {
		return nil, err
	}
	return server.Document(c.modules)
}

// archiveKeys returns the keys that sign and verify a case's exported archives; they come from the case's secret.
func (c *services) archiveKeys(ctx context.Context, number string) (caseapi.ArchiveKeys, error) {
	return c.store.CaseSecret(ctx, number)
}

// topicsOf returns the overview's topics: admission, which belongs to no feature, and those of the features.
func topicsOf(features []module.Module) []record.Topic {
	first := record.Topic{Title: "社区工作准入", Kinds: catalog.AdmissionTopic()}
	return append([]record.Topic{first}, module.Topics(features)...)
}
