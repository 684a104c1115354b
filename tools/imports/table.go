package imports

import "slices"

// Layer is a set of folders that follow one rule. Its packages may import the standard library, foreign modules, what
// lies below their own folder in the same layer, and the layers in Uses.
type Layer struct {
	Name string
	// patterns of path.Match, relative to the module root; each covers the folders below it that no
	// other pattern matches
	Folders []string
	Uses    []string // names of layers; "*" is all of them but those in kinds
	Never   []string // import paths that may not be imported, with everything below them
}

const (
	temporal = "go.temporal.io"
	server   = "go.temporal.io/server"
	gin      = "github.com/gin-gonic/gin"
	gorm     = "gorm.io"
	database = "gongzhi/internal/store/db"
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

	// law are the layers that a procedure builds on, and pure all those of the core that have no effects.
	law  = []string{"calendar", "rules", "procedure"}
	pure = with(law, "primitives", "domain")
	// base is what every layer with effects builds on, and handling what handlers do.
	base     = with(pure, "platform")
	handling = with(base, "services", "adapters", "HTTP")

	// familyDomain are the layers of a family that have no effects, apart from its procedures.
	familyDomain = []string{"hooks", "tallies", "family domain"}
	// kinds are the layers of the built-in procedures. A procedure is one folder and one workflow: any other importer
	// would have to change for each new procedure.
	kinds = []string{"kind", "election kinds", "programme", "purchase kinds"}
)

// families are the names of the folders, below each of familyParents, that make up a family of procedures.
var (
	families      = []string{"admissions", "elections", "polls", "purchases"}
	familyParents = []string{"activities", "internal", "internal/app", "server", "workflows"}
)

// composers are the folders, with those below them, that put families together. The folder workflows, which lists the
// workflows, does so too. Any other folder imports no family but its own.
var composers = []string{
	"cmd", "internal/app", "internal/procedure/catalog", "internal/sampleform", "test", "worker",
}

// familyTesters are the packages of the core whose tests use built-in procedures, and so run again after an edit of
// a family. Prefer a procedure of the test's own to a longer list.
var familyTesters = []string{
	"internal/cases", "internal/cases/awaited", "internal/cases/corrections", "internal/cases/nextstep",
	"internal/notify", "internal/payments/money", "internal/procedure", "internal/store", "server", "server/admin",
	"server/caseapi", "server/casetests", "server/opsapi", "server/reporting",
}

// Table lists the layers from the bottom up. A package that none covers fails the check, so that nobody adds a folder
// without deciding where it stands.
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
	{Name: "calendar", Folders: []string{"calendar"}, Never: impure},
	{Name: "rules", Folders: []string{"rules"}, Uses: []string{"calendar", "rules"}, Never: impure},
	{Name: "procedure", Folders: []string{"internal/procedure", "internal/slicex"}, Uses: law, Never: impure},
	{
		Name: "domain",
		Folders: []string{
			"internal/cases/archive", "internal/cases/awaited", "internal/cases/casepath", "internal/cases/closedcase",
			"internal/cases/damage", "internal/cases/formtable", "internal/cases/resultcheck", "internal/clock",
			"internal/document", "internal/lists", "internal/notify", "internal/payments", "internal/personal",
			"internal/record", "internal/reports", "internal/required", "internal/roll", "internal/siteinfo",
			"internal/spreadsheet", "internal/staff", "internal/training",
		},
		Uses:  pure,
		Never: impure,
	},
	{Name: "examples", Folders: []string{"examples"}, Uses: pure, Never: impure},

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

	// Only these two layers and the families' stores use GORM.
	{
		Name: "database",
		Folders: []string{
			"internal/store/db", "internal/store/dump", "internal/store/jsonlike", "internal/store/pooler",
			"internal/store/rolls", "internal/store/visibility",
		},
		Uses:  with(base, "database"),
		Never: exceptGORM,
	},
	{
		Name:    "store",
		Folders: []string{"internal/store"},
		Uses:    with(base, "adapters", "database", "store"),
		Never:   exceptGORM,
	},

	// A family's procedures and the rest of it exchange data through the hooks and reads in its root package.
	{Name: "hooks", Folders: ofFamilies("internal/", ""), Uses: law, Never: impure},
	{
		Name: "kind",
		Folders: []string{
			"internal/admissions/admission", "internal/admissions/refusal", "internal/admissions/revision",
			"internal/elections/party", "internal/polls/consent", "internal/polls/convention",
		},
		Uses:  with(law, "hooks"),
		Never: impure,
	},
	{
		Name: "election kinds",
		Folders: []string{
			"internal/elections/byelection", "internal/elections/committee", "internal/elections/departure",
			"internal/elections/election", "internal/elections/recall", "internal/elections/ruling",
		},
		Uses:  with(law, "hooks", "election kinds"),
		Never: impure,
	},
	// A programme of renewal opens the elections of both committees of a community.
	{
		Name:    "programme",
		Folders: []string{"internal/elections/programme"},
		Uses:    with(law, "hooks", "kind", "election kinds"),
		Never:   impure,
	},
	{
		Name: "purchase kinds",
		Folders: []string{
			"internal/purchases/grant", "internal/purchases/planning", "internal/purchases/purchase",
			"internal/purchases/remedy", "internal/purchases/small",
		},
		Uses:  with(law, "hooks", "purchase kinds"),
		Never: impure,
	},
	{
		Name:    "catalogue",
		Folders: []string{"internal/procedure/catalog", "internal/sampleform"},
		Uses:    slices.Concat(with(pure, "hooks"), kinds),
		Never:   impure,
	},
	// Who may vote, and how many voted for whom, are kept apart.
	{
		Name:    "tallies",
		Folders: []string{"internal/elections/electorate", "internal/elections/count"},
		Uses:    with(pure, "hooks"),
		Never:   impure,
	},
	{Name: "family domain", Folders: ofFamilies("internal/", "/*"), Uses: with(pure, familyDomain...), Never: impure},
	{
		Name:    "family store",
		Folders: ofFamilies("internal/", "/store"),
		Uses:    slices.Concat(with(base, "adapters", "database", "store"), familyDomain),
		Never:   exceptGORM,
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
	{Name: "router", Folders: []string{"server"}, Uses: with(handling, "examples"), Never: exceptGin},
	{
		Name:    "family API",
		Folders: ofFamilies("server/", ""),
		Uses:    slices.Concat(with(handling, "family API"), familyDomain),
		Never:   exceptGin,
	},

	{Name: "engine", Folders: []string{"internal/engine", "internal/telemetry/temporal"}, Uses: base, Never: exceptSDK},
	{Name: "activities", Folders: []string{"activities"}, Uses: base, Never: exceptSDK},
	{
		Name:    "family activities",
		Folders: ofFamilies("activities/", ""),
		Uses:    with(pure, familyDomain...),
		Never:   impure,
	},
	{
		Name:    "runtime",
		Folders: []string{"workflows/*"},
		Uses:    with(pure, "activities", "runtime"),
		Never:   with(exceptSDK, effects...),
	},
	{
		Name:    "family workflows",
		Folders: ofFamilies("workflows/", ""),
		Uses:    slices.Concat(with(pure, "activities", "family activities", "runtime"), familyDomain, kinds),
		Never:   with(exceptSDK, effects...),
	},
	{
		Name:    "workflows",
		Folders: []string{"workflows"},
		Uses:    with(pure, "catalogue", "runtime", "family workflows"),
		Never:   with(exceptSDK, effects...),
	},
	{Name: "forecast", Folders: []string{"workflows/forecast"}, Uses: with(pure, "activities"), Never: exceptSDK},
	{
		Name:    "workers",
		Folders: []string{"worker", "workflows/recovery"},
		Uses:    with(base, "activities", "runtime", "workflows"),
		Never:   exceptSDK,
	},
	{Name: "embedded engine", Folders: []string{"internal/embedded"}, Uses: base, Never: []string{gin, gorm}},

	// A module connects the parts of one family.
	{
		Name:    "module",
		Folders: ofFamilies("internal/app/", ""),
		Uses: slices.Concat(
			with(handling, "store", "family store", "family API", "family activities"),
			familyDomain,
		),
		Never: frameworks,
	},
	// The installation is what programs and commands share: settings, keys and files.
	{
		Name:    "installation",
		Folders: []string{"internal/app/installation"},
		Uses:    with(handling, "store", "engine", "installation"),
		Never:   exceptSDK,
	},
	{
		Name:    "maintenance",
		Folders: []string{"internal/app/maintenance"},
		Uses: slices.Concat(handling, familyDomain, []string{
			"recount", "catalogue", "database", "store", "family store", "module", "engine", "activities", "runtime",
			"workers", "installation", "maintenance",
		}),
		Never: with(exceptSDK, database),
	},
	{
		Name:    "demo",
		Folders: []string{"internal/app/demo"},
		Uses:    slices.Concat(with(base, "adapters", "recount", "catalogue", "examples"), familyDomain, kinds),
		Never:   exceptSDK,
	},
	{Name: "assets", Folders: []string{"web", "docs", "deploy"}, Never: frameworks},
	// Only the program for one machine contains Temporal's server.
	{
		Name:    "programs",
		Folders: []string{"internal/app", "cmd"},
		Uses:    []string{"*"},
		Never:   []string{gorm, server, database, "gongzhi/internal/embedded", "gongzhi/test"},
	},
	{
		Name:    "one machine",
		Folders: []string{"cmd/gongzhi"},
		Uses:    []string{"*"},
		Never:   []string{gorm, server, database, "gongzhi/test"},
	},

	{
		Name:    "API fixture",
		Folders: []string{"server/servertest"},
		Uses:    with(handling, "store", "API area", "router", "API fixture", "tests"),
		Never:   exceptGin,
	},
	{
		Name:    "family fixture",
		Folders: ofFamilies("internal/", "/*test"),
		Uses: slices.Concat(handling, familyDomain, kinds, []string{
			"store", "API area", "API fixture", "family store", "family API", "family activities", "module",
			"family fixture",
		}),
		Never: frameworks,
	},
	{
		Name:    "workflow fixture",
		Folders: []string{"workflows/workflowtest"},
		Uses:    with(base, "activities", "runtime", "forecast", "store", "embedded engine"),
		Never:   exceptSDK,
	},
	{Name: "tests", Folders: []string{"test"}, Uses: with(kinds, "*"), Never: []string{gorm, database}},
}

// assetUsers may import the layer "assets", which has the console and the handbook. Their tests run again after
// each edit of those.
var assetUsers = []string{"cmd/gongzhi", "cmd/gongzhi-server", "test/system"}

// serverFixtures are the layers that import all handlers, and belowHandlers those whose tests may not use them.
var (
	serverFixtures = []string{"API fixture", "family fixture"}
	belowHandlers  = slices.Concat(with(handling, "database", "store", "hooks", "catalogue", "examples"), kinds)
)

func with(list []string, more ...string) []string { return slices.Concat(list, more) }

// ofFamilies returns each family's name between prefix and suffix.
func ofFamilies(prefix, suffix string) (patterns []string) {
	for _, family := range families {
		patterns = append(patterns, prefix+family+suffix)
	}
	return patterns
}
