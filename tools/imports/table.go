package imports

import (
	"maps"
	"slices"
)

// Layer is a set of folders that follow one rule. Its packages may import the standard library, foreign modules, what
// lies below their own folder in the same layer, and the layers in Uses.
type Layer struct {
	Name string
	// patterns of path.Match, relative to the module root; each covers the folders below it that no
	// other pattern matches
	Folders []string
	Uses    []string // names of layers; "*" is all of them
	Never   []string // import paths that may not be imported, with everything below them
}

const (
	temporal    = "go.temporal.io"
	server      = "go.temporal.io/server"
	gin         = "github.com/gin-gonic/gin"
	gorm        = "gorm.io"
	catalog     = "gongzhi/procedure/catalog"
	sampleForms = "gongzhi/internal/sampleform" // like the catalogue, it imports the procedures
)

var (
	frameworks = []string{temporal, gin, gorm}
	// effects reach outside of the process. parsers lie below them, and have none.
	effects = []string{"os", "net", "syscall", "database/sql", "log"}
	parsers = []string{"net/mail", "net/url"}

	impure     = slices.Concat(frameworks, effects)
	exceptSDK  = []string{gin, gorm, server}
	exceptGin  = []string{temporal, gorm}
	exceptGORM = []string{temporal, gin}

	// pure are the layers without effects, and featureDomain those of the features.
	pure          = []string{"primitives", "law", "domain"}
	featureDomain = []string{"tallies", "feature domain"}
	// base is what every layer with effects builds on, and handling what handlers do.
	base     = with(pure, "platform")
	handling = with(base, "services", "adapters", "HTTP")
)

// Order lists the top folders from the top down. None imports one that stands before it, test fixtures apart.
var Order = []string{
	"cmd", "app", "worker", "workflows", "features", "server", "examples", "store", "activities", "internal",
	"procedure", "rules", "calendar",
}

// Table has the finer rules. It lists the layers from the bottom up. A package that none covers fails the check, so
// that nobody adds a folder without deciding where it stands. Whatever their layers, no feature imports another.
//
//	write   console -> API area -> services -> engine -> workflow; the sender stores the events that it returns
//	timer   workflow -> activity -> store
//	read    console -> API area -> store
var Table = []Layer{
	// A recount is worth something only if it shares no code with the count.
	{Name: "recount", Folders: []string{"verify"}, Never: impure},
	{
		Name: "primitives",
		Folders: []string{
			"internal/platform/seal",
			"internal/platform/each",
			"internal/platform/groupcommit",
			"internal/platform/panics",
			"internal/platform/retry",
		},
		Uses:  []string{"primitives"},
		Never: impure,
	},
	// The platform knows nothing of cases.
	{
		Name:    "platform",
		Folders: []string{"internal/platform", "internal/jobs", "internal/telemetry"},
		Uses:    []string{"primitives", "platform"},
		Never:   frameworks,
	},
	{Name: "law", Folders: []string{"calendar", "rules", "procedure"}, Uses: []string{"law"}, Never: impure},
	{
		Name: "domain",
		Folders: []string{
			"internal/domain", "internal/record", "internal/clock", "internal/notify", "internal/sampleform",
			"internal/required", "examples",
		},
		Uses:  pure,
		Never: impure,
	},

	// The services are called by handlers, activities and commands, so they know no HTTP.
	{
		Name:    "services",
		Folders: []string{"internal/access", "internal/cases"},
		Uses:    with(base, "services"),
		Never:   with(frameworks, "net/http"),
	},
	// Adapters talk to other systems or watch this one. Their storage is injected.
	{
		Name: "adapters",
		Folders: []string{
			"internal/apiclient", "internal/calls", "internal/events", "internal/notify/channel", "internal/ops",
			"internal/sso", "internal/workplace",
		},
		Uses:  with(base, "services", "adapters"),
		Never: frameworks,
	},

	// Only these two layers and the features' stores use GORM.
	{
		Name: "database",
		Folders: []string{
			"store/db",
			"store/dump",
			"store/jsonlike",
			"store/pooler",
			"store/rolls",
			"store/visibility",
		},
		Uses:  with(base, "database"),
		Never: exceptGORM,
	},
	{
		Name:    "store",
		Folders: []string{"store"},
		Uses:    with(base, "adapters", "database", "store"),
		Never:   with(exceptGORM, catalog),
	},

	// Handlers reach neither the database nor the engine. No area imports another, and the router is given the
	// areas that it serves.
	{
		Name:    "HTTP",
		Folders: []string{"server/rest", "server/htmlpage", "server/auth", "server/module"},
		Uses:    handling,
		Never:   exceptGin,
	},
	{Name: "API area", Folders: []string{"server/*"}, Uses: handling, Never: frameworks},
	{Name: "router", Folders: []string{"server"}, Uses: handling, Never: exceptGin},
	{
		Name:    "API fixture",
		Folders: []string{"server/servertest"},
		Uses:    with(handling, "store", "API area", "router", "API fixture", "tests"),
		Never:   with(exceptGin, catalog, sampleForms, "gongzhi/procedure/purchase", "gongzhi/procedure/election"),
	},

	// Who may vote, and how many voted for whom, are kept apart.
	{
		Name:    "tallies",
		Folders: []string{"features/elections/electorate", "features/elections/count"},
		Uses:    pure,
		Never:   impure,
	},
	{Name: "feature domain", Folders: []string{"features/*/*"}, Uses: with(pure, featureDomain...), Never: impure},
	{
		Name:    "feature store",
		Folders: []string{"features/*/store"},
		Uses:    slices.Concat(with(base, "adapters", "database", "store"), featureDomain),
		Never:   exceptGORM,
	},
	{
		Name:    "feature API",
		Folders: []string{"features/*/api"},
		Uses:    with(handling, featureDomain...),
		Never:   exceptGin,
	},
	{
		Name:    "feature",
		Folders: []string{"features/*"},
		Uses:    slices.Concat(with(handling, "store", "feature store", "feature API"), featureDomain),
		Never:   frameworks,
	},
	{
		Name:    "feature fixture",
		Folders: []string{"features/*/*test"},
		Uses: slices.Concat(with(handling, "store", "API fixture", "feature store", "feature API", "feature"),
			featureDomain),
		Never: frameworks,
	},

	// Workflows and forecasts name the features' activities, which lie in their domain packages. The runtime, the
	// interpreter and the gates import no family of procedures, and no family imports another.
	{Name: "engine", Folders: []string{"internal/engine", "internal/telemetry/temporal"}, Uses: base, Never: exceptSDK},
	{Name: "activities", Folders: []string{"activities"}, Uses: base, Never: exceptSDK},
	{
		Name:    "runtime",
		Folders: []string{"workflows/*"},
		Uses:    slices.Concat(with(pure, "activities", "runtime"), featureDomain),
		Never:   with(exceptSDK, effects...),
	},
	{
		Name:    "family",
		Folders: slices.Collect(maps.Keys(families)),
		Uses:    slices.Concat(with(pure, "activities", "runtime"), featureDomain),
		Never:   with(exceptSDK, effects...),
	},
	{
		Name:    "workflows",
		Folders: []string{"workflows"},
		Uses:    with(pure, "runtime", "family"),
		Never:   with(exceptSDK, effects...),
	},
	{
		Name:    "workflow fixture",
		Folders: []string{"workflows/workflowtest"},
		Never:   with(exceptSDK, catalog, sampleForms),
		Uses:    with(base, "activities", "runtime", "forecast", "store", "embedded engine"),
	},
	{
		Name:    "forecast",
		Folders: []string{"workflows/forecast"},
		Uses:    slices.Concat(with(pure, "activities"), featureDomain),
		Never:   exceptSDK,
	},
	{
		Name:    "workers",
		Folders: []string{"worker", "workflows/recovery"},
		Uses:    with(base, "activities", "runtime", "workflows"),
		Never:   exceptSDK,
	},
	{Name: "embedded engine", Folders: []string{"internal/embedded"}, Uses: base, Never: []string{gin, gorm}},

	// The installation is what programs and commands share: settings, keys and files.
	{
		Name:    "installation",
		Folders: []string{"app/installation"},
		Uses:    with(handling, "store", "engine", "installation"),
		Never:   with(exceptSDK, catalog, sampleForms),
	},
	{
		Name:    "maintenance",
		Folders: []string{"app/maintenance"},
		Never:   with(exceptSDK, "gongzhi/store/db"),
		Uses: slices.Concat(handling, featureDomain, []string{
			"recount", "database", "store", "feature store", "feature", "engine", "activities", "runtime", "workers",
			"installation", "maintenance",
		}),
	},
	{
		Name:    "demo",
		Folders: []string{"app/demo"},
		Uses:    slices.Concat(with(base, "adapters", "recount"), featureDomain),
		Never:   exceptSDK,
	},
	{Name: "assets", Folders: []string{"web", "docs", "deploy"}, Never: frameworks},
	// Only the program for one machine contains Temporal's server.
	{
		Name:    "programs",
		Folders: []string{"app", "cmd"},
		Uses:    []string{"*"},
		Never:   []string{gorm, server, "gongzhi/store/db", "gongzhi/internal/embedded", "gongzhi/test"},
	},
	{
		Name:    "one machine",
		Folders: []string{"cmd/gongzhi"},
		Uses:    []string{"*"},
		Never:   []string{gorm, server, "gongzhi/store/db", "gongzhi/test"},
	},
	{Name: "tests", Folders: []string{"test"}, Uses: []string{"*"}, Never: []string{gorm, "gongzhi/store/db"}},
}

// knowers are the folders that may know every kind of procedure: the catalogue, the demo, and tests. A programme of
// renewal opens the elections of both committees of a community.
var knowers = []string{
	"procedure/catalog", "procedure/election/programme", "app/demo", "internal/sampleform",
	"server/servertest/votetest", "features/admissions/admissionstest", "features/elections/electionstest",
	"features/polls/pollstest", "test",
}

// ports are the packages of hooks and reads below a kind, each with the one feature that may import it. They hold no
// law, so every procedure may import them too.
var ports = map[string]string{
	"procedure/admission/admitting": "features/admissions",
	"procedure/consent/polling":     "features/polls",
	"procedure/election/electing":   "features/elections",
	"procedure/purchase/purchasing": "features/purchases",
}

// families are the packages of the procedures' workflows, each with the kinds that it may know.
var families = map[string][]string{
	"workflows/admissions": {"admission", "refusal", "revision"},
	"workflows/polls":      {"consent", "convention"},
	"workflows/elections":  {"election", "party"},
	"workflows/purchases":  {"purchase"},
}

// portUsers may import every port: they connect procedures and features, or check their results.
var portUsers = []string{"app", "app/maintenance/integrity"}

// assetUsers may import the layer "assets", which has the console and the handbook. Their tests run again after
// each edit of those.
var assetUsers = []string{"cmd/gongzhi", "cmd/gongzhi-server", "test/system"}

// serverFixtures are the layers that import all handlers, and belowHandlers those whose tests may not use them.
var (
	serverFixtures = []string{"API fixture", "feature fixture"}
	belowHandlers  = with(handling, "database", "store")
)

func with(list []string, more ...string) []string { return slices.Concat(list, more) }
