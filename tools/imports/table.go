package imports

// Rule says what the packages of one folder may import. A folder below it follows the same rule unless it has its own.
// What lies below a package's own folder may always be imported, and so may the standard library and foreign modules,
// except what Never names.
type Rule struct {
	Folder string   // relative to the module root
	Ours   []string // folders of this module that may be imported, with everything below them; "*" is all of them
	Never  []string // import paths that may not be imported, with everything below them
}

const (
	temporal = "go.temporal.io"
	server   = "go.temporal.io/server"
	gin      = "github.com/gin-gonic/gin"
	gorm     = "gorm.io"
	database = "gongzhi/store/db" // exposes GORM
)

var (
	// pure are the packages without effects: law, time, the description of procedures and the rows folded from events.
	pure = []string{"rules", "calendar", "procedure", "internal/record", "internal/identity", "internal/domain/vacancy", "internal/domain/awaited"}
	// services are what every handler builds on.
	services = join(pure, []string{"internal/access", "internal/cases", "internal/clock", "internal/domain/document", "internal/module", "internal/platform/idempotency", "internal/platform/urlpath", "internal/domain/table", "internal/telemetry", "server/auth", "server/rest"})
	// areas are the modules of the core.
	areas = []string{"gongzhi/server/admin", "gongzhi/server/caseapi", "gongzhi/server/connections", "gongzhi/server/definitions", "gongzhi/server/feedback", "gongzhi/server/notifyapi", "gongzhi/server/opsapi",
		"gongzhi/server/reporting", "gongzhi/server/residents", "gongzhi/server/systems", "gongzhi/server/workplaceapi"}
	// fixtures are what a feature's test fixture builds on.
	fixtures = join(services, []string{"internal/domain/roll", "server/servertest", "store"})
	// featureStores are what the store of a feature builds on, and modules what a feature is assembled from.
	featureStores = join(pure, []string{"internal/notify", "internal/domain/personal", "internal/domain/roll", "store"})
	modules       = join(services, []string{"internal/notify", "internal/ops", "internal/domain/personal", "internal/domain/roll", "store"})
	// effects reach outside of the process. Pure packages and workflows stay away from them.
	effects = []string{"os", "net", "syscall", "database/sql", "log"}
	// frameworks stay away from the pure packages.
	frameworks = []string{temporal, gin, gorm}
)

// Table lists the allowed imports of every folder. A package that no row covers fails the check, so that nobody adds a folder without deciding what
// it may import.
//
//	write   console -> server -> Temporal client -> workflow -> activity -> store
//	read    console -> server -> store.Reader
//	ballot  console -> server -> ballot -> store
var Table = []Rule{
	{Folder: "rules", Ours: []string{"calendar", "internal/identity"}, Never: join(frameworks, effects)},
	{Folder: "calendar", Never: join(frameworks, effects)},
	{Folder: "procedure", Ours: []string{"rules", "calendar", "procedure", "internal/identity"}, Never: join(frameworks, effects)},

	{Folder: "internal/record", Ours: pure, Never: join(frameworks, effects)},

	// The API and the command line parse a list's table with the same code.
	{Folder: "internal/domain/lists", Ours: join(pure, []string{"internal/domain/table"}), Never: join(frameworks, []string{"os", "net/http", "database/sql", "log"})},
	{Folder: "internal/domain/registers", Ours: join(pure, []string{"internal/domain/table"}), Never: join(frameworks, effects)},
	// What cases wait for is derived from the rows that it is given.
	{Folder: "internal/domain/awaited", Ours: pure, Never: join(frameworks, effects)},
	{Folder: "internal/domain/vacancy", Ours: []string{"procedure", "internal/record"}, Never: join(frameworks, effects)},
	{Folder: "internal/domain/staff", Ours: join(pure, []string{"internal/domain/table"}), Never: join(frameworks, effects)},

	{Folder: "activities", Ours: join(pure, []string{"internal/notify"}), Never: []string{gin, gorm, server}},
	{Folder: "workflows", Ours: join(pure, []string{"activities", "internal/features/polls/ballot", "internal/features/elections/count", "internal/features/elections/electorate", "internal/features/elections/postponement", "internal/notify"}), Never: join(effects, []string{gin, gorm, server})},
	// A forecast runs a workflow that it is given. It knows the activities' types, but can call none of them.
	{Folder: "internal/forecast", Ours: join(pure, []string{"activities", "internal/features/polls/ballot", "internal/features/elections/count"}), Never: []string{gin, gorm, server}},
	// A recovery plays workflows on what the record says. It can call no activity that writes.
	{Folder: "internal/recovery", Ours: join(pure, []string{"activities", "workflows"}), Never: []string{gin, gorm, server}},
	{Folder: "worker", Ours: join(pure, []string{"workflows", "activities"}), Never: []string{gin, gorm, server}},

	// Telemetry is given its data: it reads neither cases nor the database.
	{Folder: "internal/telemetry", Never: frameworks},
	{Folder: "internal/telemetry/temporal", Ours: []string{"internal/telemetry"}, Never: []string{gin, gorm, server}},

	{Folder: "internal/platform/idempotency", Never: join(frameworks, effects)},
	{Folder: "internal/platform/urlpath", Never: frameworks},
	{Folder: "internal/platform/envfile", Never: join(frameworks, effects)},
	{Folder: "internal/platform/groupcommit", Never: join(frameworks, effects)},
	{Folder: "store", Ours: join(pure, []string{"store", "internal/domain/document", "internal/platform/groupcommit", "internal/domain/indicators", "internal/notify", "internal/ops", "internal/domain/personal", "internal/platform/seal", "internal/telemetry", "internal/workplace"}), Never: []string{temporal, gin}},
	// Opening and querying a database is independent of what it stores; refusals are procedure.Error everywhere.
	{Folder: "store/db", Ours: []string{"procedure", "internal/platform/sqlitepool", "store/pooler"}, Never: []string{temporal, gin}},
	{Folder: "internal/platform/sqlitepool", Ours: []string{"internal/platform/groupcommit"}, Never: frameworks},
	{Folder: "store/dump", Ours: []string{"store/pooler"}, Never: frameworks},
	{Folder: "store/pooler", Never: frameworks},
	// The backup file is given its members. It reads the engine's tables without the engine's code.
	{Folder: "internal/backup", Ours: []string{"calendar"}, Never: []string{gin, gorm, server}},
	// The inventory of personal data, which the store is checked against, and the privacy notices.
	{Folder: "internal/domain/personal", Ours: []string{"calendar"}, Never: join(frameworks, effects)},
	// Rolls are encrypted and searched in one way, whatever they are for.
	{Folder: "store/rolls", Ours: []string{"internal/record", "internal/platform/seal", "store/db"}, Never: []string{temporal, gin}},
	{Folder: "store/storetest", Ours: []string{"calendar", "rules", "procedure", "internal/record", "internal/ops", "store"}, Never: []string{temporal, gin, "gongzhi/procedure/catalog"}},
	// Uploaded tables are parsed in one place, which does not know what they are for.
	{Folder: "internal/domain/table", Ours: []string{"calendar", "internal/identity", "procedure", "rules"}, Never: join(frameworks, effects)},
	{Folder: "internal/features/polls/ballot", Ours: join(pure, []string{"internal/platform/groupcommit", "internal/domain/roll", "internal/platform/seal", "internal/domain/table"}), Never: join(frameworks, effects)},
	// The print layout of a notice: it is given the text and knows no case.
	{Folder: "internal/domain/noticedoc", Ours: join(pure, []string{"internal/domain/document"}), Never: join(frameworks, effects)},
	// Templates are filled with the data that they are given: the package reads neither cases nor the database.
	{Folder: "internal/domain/document", Ours: join(pure, []string{"internal/domain/document"}), Never: join(frameworks, effects)},
	{Folder: "internal/features/elections/count", Ours: pure, Never: join(frameworks, effects)},
	// The check of stored results reads only records, and uses none of the code that produced them.
	{Folder: "internal/domain/resultcheck", Ours: pure, Never: join(frameworks, effects)},
	// A contract's state is computed from its entries alone.
	{Folder: "internal/features/purchases/contracts", Ours: join(pure, []string{"internal/domain/table"}), Never: join(frameworks, effects)},
	// The definition and scoring of indicators are independent of the queries that count them.
	{Folder: "internal/domain/indicators", Ours: pure, Never: join(frameworks, effects)},
	// The recipient of an archive can verify it: the package knows files, and no case.
	{Folder: "internal/domain/archive", Never: join(frameworks, effects)},
	// The client speaks HTTP, and shares only the types of the record with the server.
	{Folder: "internal/apiclient", Ours: pure, Never: frameworks},
	{Folder: "internal/sampleform", Ours: pure, Never: join(frameworks, effects)},
	// Checks pictures from the public, and removes their metadata.
	{Folder: "internal/platform/picture", Never: join(frameworks, effects)},
	// One implementation of encryption at rest, whatever is encrypted.
	{Folder: "internal/platform/seal", Never: join(frameworks, effects)},
	// Offers are encrypted and opened in one place; its storage is injected.
	{Folder: "internal/features/purchases/committee", Ours: pure, Never: join(frameworks, effects)},
	{Folder: "internal/features/purchases/placement", Ours: pure, Never: join(frameworks, []string{"os", "net/http", "database/sql", "log"})},
	{Folder: "internal/features/purchases/bidding", Ours: join(pure, []string{"internal/platform/seal"}), Never: join(frameworks, effects)},
	// Who may vote, and how many voted for whom, are kept apart.
	{Folder: "internal/features/elections/electorate", Ours: join(pure, []string{"internal/domain/roll", "internal/domain/table"}), Never: join(frameworks, effects)},
	// People and addresses are compared in one place, whatever the list is for.
	{Folder: "internal/identity", Ours: []string{"calendar"}, Never: join(frameworks, effects)},
	{Folder: "internal/identity/strokes", Ours: []string{"internal/identity"}, Never: join(frameworks, effects)},
	// A recount is worth something only if it shares no code with the count.
	{Folder: "verify", Never: join(frameworks, effects)},
	// Choosing messages, recipients and times is pure; only the channels below do I/O.
	{Folder: "internal/notify", Ours: pure, Never: join(frameworks, []string{"os", "net/http", "database/sql", "log"})},
	{Folder: "internal/platform/webhook", Never: frameworks},
	// Calls of definitions leave through the same allow-list as webhooks.
	{Folder: "internal/calls", Ours: join(pure, []string{"internal/platform/netfault", "internal/notify/channel", "internal/platform/webhook"}), Never: frameworks},
	{Folder: "internal/platform/netfault", Never: frameworks},
	{Folder: "internal/notify/channel", Ours: join(pure, []string{"internal/platform/netfault", "internal/notify"}), Never: frameworks},
	// Single sign-on establishes identity, and knows nothing of accounts and posts.
	{Folder: "internal/sso", Never: frameworks},
	// The app in 企业微信 or 钉钉 knows workplace accounts and parcels; its storage is injected.
	{Folder: "internal/workplace", Ours: []string{"calendar", "internal/platform/netfault", "internal/notify"}, Never: frameworks},
	{Folder: "internal/ops", Ours: pure, Never: []string{gin, gorm, server}},
	{Folder: "internal/engine", Ours: pure, Never: []string{gin, gorm, server}},

	// The core of the API, from the bottom up. None of it imports a feature.
	{Folder: "internal/clock", Ours: pure, Never: join(frameworks, effects)},
	{Folder: "server/rest", Ours: []string{"calendar", "procedure", "internal/access/policy", "internal/platform/idempotency", "internal/platform/urlpath", "internal/telemetry"}, Never: []string{temporal, gorm}},
	{Folder: "internal/access", Ours: join(pure, []string{"internal/clock"}), Never: join(frameworks, []string{"net/http"})},
	{Folder: "internal/cases", Ours: join(pure, []string{"internal/access", "internal/clock", "internal/domain/document", "internal/domain/noticedoc", "internal/platform/idempotency", "internal/platform/urlpath", "internal/telemetry"}), Never: join(frameworks, []string{"net/http"})},
	{Folder: "internal/cases/caseforms", Ours: join(pure, []string{"internal/cases", "internal/domain/document"}), Never: join(frameworks, effects)},
	{Folder: "internal/module", Ours: join(pure, []string{"internal/cases", "internal/domain/document", "internal/ops", "server/rest"}), Never: frameworks},
	// Events are read with the scope of their reader, and leave through the same allow-list as webhooks.
	{Folder: "internal/events", Ours: join(pure, []string{"internal/access", "internal/platform/netfault", "internal/notify/channel", "internal/platform/webhook"}), Never: frameworks},
	{Folder: "internal/domain/roll", Ours: join(pure, []string{"internal/domain/table"}), Never: join(frameworks, effects)},
	// The server registers the modules that it is given, and imports none of them.
	{Folder: "server", Ours: join(services, []string{"internal/ops"}), Never: join([]string{temporal, gorm}, areas)},
	// No area imports another.
	{Folder: "server/auth", Ours: join(services, []string{"internal/domain/personal", "internal/sso", "internal/workplace"}), Never: []string{temporal, gorm}},
	{Folder: "server/admin", Ours: join(services, []string{"internal/notify", "internal/ops", "internal/domain/staff"}), Never: frameworks},
	{Folder: "server/caseapi", Ours: join(services, []string{"internal/domain/archive", "internal/domain/lists", "internal/domain/noticedoc", "internal/domain/personal"}), Never: frameworks},
	{Folder: "server/connections", Ours: join(services, []string{"internal/platform/webhook"}), Never: frameworks},
	{Folder: "server/definitions", Ours: services, Never: frameworks},
	{Folder: "server/feedback", Ours: join(services, []string{"internal/notify"}), Never: frameworks},
	{Folder: "server/notifyapi", Ours: join(services, []string{"internal/notify"}), Never: frameworks},
	{Folder: "server/opsapi", Ours: join(services, []string{"internal/notify", "internal/ops"}), Never: frameworks},
	{Folder: "server/reporting", Ours: join(services, []string{"internal/domain/indicators", "internal/domain/registers"}), Never: frameworks},
	{Folder: "server/residents", Ours: join(services, []string{"internal/domain/personal", "internal/platform/picture"}), Never: frameworks},
	{Folder: "server/systems", Ours: join(services, []string{"internal/events", "internal/notify", "internal/ops", "internal/platform/webhook"}), Never: frameworks},
	{Folder: "server/workplaceapi", Ours: join(services, []string{"internal/ops", "internal/domain/staff", "internal/workplace"}), Never: frameworks},
	{Folder: "server/servertest", Ours: []string{"*"}, Never: []string{temporal, gorm, "gongzhi/internal/features", "gongzhi/procedure/catalog", "gongzhi/procedure/purchase", "gongzhi/procedure/election"}},

	// A feature imports the core and itself, and no other feature. Only its store uses GORM; its handlers reach neither the database nor the engine.
	{Folder: "internal/features/polls", Ours: modules, Never: join(frameworks, []string{database})},
	{Folder: "internal/features/polls/store", Ours: join(featureStores, []string{"internal/features/polls/ballot", "internal/platform/groupcommit", "internal/ops"}), Never: []string{temporal, gin}},
	{Folder: "internal/features/elections", Ours: modules, Never: join(frameworks, []string{database})},
	{Folder: "internal/features/elections/store", Ours: join(featureStores, []string{"internal/features/elections/count", "internal/features/elections/electorate"}), Never: []string{temporal, gin}},
	{Folder: "internal/features/purchases", Ours: modules, Never: join(frameworks, []string{database})},
	{Folder: "internal/features/purchases/store", Ours: join(featureStores, []string{"internal/features/purchases/placement", "internal/features/purchases/bidding", "internal/features/purchases/committee", "internal/features/purchases/contracts"}), Never: []string{temporal, gin}},
	{Folder: "internal/features/polls/api", Ours: join(services, []string{"internal/features/polls/ballot", "internal/notify", "internal/domain/personal", "internal/domain/roll"}), Never: []string{temporal, gorm}},
	{Folder: "internal/features/polls/pollstest", Ours: join(fixtures, []string{"internal/features/polls", "internal/features/polls/ballot"}), Never: frameworks},
	{Folder: "internal/features/elections/api", Ours: join(services, []string{"internal/features/elections/count", "internal/features/elections/electorate", "internal/features/elections/papers", "internal/domain/roll"}), Never: []string{temporal, gorm}},
	// The papers only read: the record of a case, its counts and its roll.
	{Folder: "internal/features/elections/papers", Ours: join(pure, []string{"internal/domain/document", "internal/features/elections/count", "internal/features/elections/electorate", "internal/domain/roll"}), Never: join(frameworks, effects)},
	{Folder: "internal/features/elections/electionstest", Ours: join(fixtures, []string{"internal/features/elections", "internal/features/elections/count"}), Never: frameworks},
	{Folder: "internal/features/purchases/papers", Ours: join(pure, []string{"internal/domain/document", "internal/features/purchases/contracts"}), Never: join(frameworks, effects)},
	{Folder: "internal/features/purchases/api", Ours: join(services, []string{"internal/features/purchases/papers", "internal/features/purchases/placement", "internal/features/purchases/bidding", "internal/features/purchases/committee", "internal/features/purchases/contracts", "internal/notify", "internal/domain/personal"}), Never: []string{temporal, gorm}},
	// The papers of a small purchase read only the record of its case.
	{Folder: "internal/features/purchases/smallpapers", Ours: join(pure, []string{"internal/domain/document", "internal/features/purchases/contracts", "internal/record"}), Never: join(frameworks, effects)},
	{Folder: "internal/features/purchases/purchasestest", Ours: join(fixtures, []string{"internal/apiclient", "internal/features/purchases", "internal/features/purchases/bidding"}), Never: frameworks},

	{Folder: "internal/embedded", Ours: []string{"calendar", "internal/platform/sqlitepool"}, Never: []string{gin, gorm}},
	{Folder: "web", Never: frameworks},
	{Folder: "internal/demo", Ours: join(pure, []string{"internal/apiclient", "internal/sampleform", "internal/features/polls/ballot", "internal/features/purchases/contracts", "internal/features/elections/electorate", "verify"}), Never: []string{gin, gorm, server}},

	// The composition roots. GORM stays in store, and Temporal's server in embedded, which only cmd/gongzhi imports.
	{Folder: "app", Ours: []string{"*"}, Never: []string{gorm, database, server, "gongzhi/internal/embedded", "gongzhi/test"}},
	{Folder: "cmd", Ours: []string{"*"}, Never: []string{gorm, database, server, "gongzhi/internal/embedded", "gongzhi/test"}},
	{Folder: "cmd/gongzhi", Ours: []string{"*"}, Never: []string{gorm, database, server, "gongzhi/test"}},
	{Folder: "test", Ours: []string{"*"}, Never: []string{gorm, database}},
	{Folder: "deploy", Ours: []string{"app"}, Never: frameworks},
	{Folder: "docs", Never: frameworks},
}

// knowers are the folders that may know every kind of procedure: the catalogue, the demo, and tests. A programme of renewal opens the elections of
// both committees of a community.
var knowers = []string{"procedure/catalog", "procedure/election/programme", "internal/demo", "internal/sampleform", "server/servertest", "internal/features/elections/electionstest", "test"}

// ports are the packages of hooks and reads below a kind, each with the one feature that may import it. They hold no law, so every
// procedure may import them too.
var ports = map[string]string{
	"procedure/consent/polling":     "internal/features/polls",
	"procedure/election/electing":   "internal/features/elections",
	"procedure/purchase/purchasing": "internal/features/purchases",
}

// related are the workflows of procedures that lie below another kind: they are written with its parts.
var related = map[string][]string{"election": {"paper_vote.go", "recall.go", "departure.go", "byelection.go"}, "purchase": {"grant.go", "grant_project.go"}}

func join(lists ...[]string) []string {
	var all []string
	for _, list := range lists {
		all = append(all, list...)
	}
	return all
}
