package elections

import (
	"context"
	"encoding/json"
	"log/slog"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/clock"
	"gongzhi/internal/elections"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/roll"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required unless they say otherwise.
type Deps struct {
	Access       *access.Directory
	Cases        *cases.Service
	Hooks        map[procedure.Kind]elections.Hooks
	Reader       Reader
	Counting     Counting
	Electorates  Electorates
	Terms        Terms
	TableAnswers spreadsheet.Memory
	Readings     roll.Readings
	// PeopleKey returns the digest key by which the people of a scope are matched across rolls.
	PeopleKey func(ctx context.Context, scope string) (identity.Key, error)
	// QueueMessages sends messages that no event causes, each source once.
	QueueMessages func(ctx context.Context, list []notify.Message) error
	Proxies       rest.Proxies
	Clock         clock.Clock
	Logger        *slog.Logger
}

// Service holds the handlers.
type Service struct {
	Deps
	offices     casecache.Cache[[]elections.Office] // keyed by community
	elections   casecache.Cache[plannedElection]
	heldUp      casecache.Cache[heldUpPoll]
	communities casecache.Cache[string] // whose offices a case is about
}

// New returns the service.
func New(d Deps) *Service {
	return &Service{Deps: d}
}

// Module returns what the service adds to the program.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:      "elections",
		Duties:    s.dutySources(),
		Routes:    s.routes(),
		Documents: s.documentKinds(),
		Pages:     []rest.Page{rest.PublicPages(s.Proxies, s.serveNoticeBoard, s.isNoticeBoard)},
		Schemas:   rest.Schemas{Prefixes: map[string]string{rest.PackageOf[elections.Station](): "Procedure"}},
		Cases: &cases.Extension{
			Serves:             func(p procedure.Procedure) bool { return p.Board == procedure.Elections },
			Blockers:           s.electionBlockers,
			LastCount:          s.lastCount,
			Archive:            s.archiveReadings,
			Recounts:           s,
			Brief:              s.completeBrief,
			Conceal:            s.newConcealer,
			MarkNotices:        s.markNotices,
			StageAwaitingPosts: elections.AppointmentStage,
			Parties:            s.listUnseatedDirectors,
			ClerkingParty:      elections.Unseated,
			Detail:             s.addPresentValues,
			MatterFacts:        s.loadMatterFacts,
			ResultNotes:        s.loadResultNotes,
			MayReadRoll:        s.mayReadRoll,
			NameChairs:         s.nameChairs,
		},
		Topic: record.Topic{Title: "换届"},
		Menu: func(role procedure.Role) []string {
			return module.MenuEntry("elections",
				role == procedure.StreetParty || s.Access.FollowsBoard(role, procedure.Elections))
		},
	}
}

// Reader is the part of the store that this package reads.
type Reader interface {
	// Calendar returns a version of the calendar. The empty version means the current one.
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	Case(ctx context.Context, scope record.Scope, number string) (record.Case, error)
	// CaseDesk returns a consistent snapshot of a case with its tasks and stages.
	CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error)
	CaseForm(ctx context.Context, number string) (json.RawMessage, error)
	Cases(ctx context.Context, scope record.Scope, filter record.CaseFilter) (record.Page[record.Case], error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
	Mentioning(ctx context.Context, unit string, kinds ...procedure.Kind) ([]procedure.Filed, error)
}
