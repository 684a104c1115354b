// Package elections is the module of elections (换届选举): it joins the packages below internal/elections with
// activities/elections and the routes of server/elections. Package internal/elections describes the family's layout.
package elections

import (
	"context"
	"log/slog"

	electionactivities "gongzhi/activities/elections"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/clock"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/complaints"
	"gongzhi/internal/elections/electorate"
	electionstore "gongzhi/internal/elections/store"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/roll"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/stores"
	"gongzhi/rules/identity"
	electionapi "gongzhi/server/elections"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the module's dependencies. All are required.
type Deps struct {
	Store       *stores.Store
	Access      *access.Directory
	Cases       *cases.Service
	Corrections *corrections.Service
	Hooks       map[procedure.Kind]elections.Hooks
	// Filed reads cases without checking a scope.
	Filed   procedure.Cases
	Proxies rest.Proxies
	Clock   clock.Clock
	Logger  *slog.Logger
}

// New builds the module and the Reads through which intakes read its tables. It calls none of the dependencies.
func New(d Deps) (module.Module, Reads) {
	s := electionstore.New(d.Store.Core, d.Hooks)
	service := electionapi.New(electionapi.Deps{
		Access:       d.Access,
		Cases:        d.Cases,
		Reader:       d.Store.Reader(),
		Counting:     s,
		Electorates:  s,
		Terms:        s,
		TableAnswers: d.Store,
		Hooks:        d.Hooks,
		Readings:     roll.Readings{AuditLog: d.Store},
		Proxies:      d.Proxies,
		Clock:        d.Clock,
		Logger:       d.Logger,
		QueueMessages: func(ctx context.Context, list []notify.Message) error {
			return d.Store.Core.QueueMessages(ctx, list)
		},
		PeopleKey: func(ctx context.Context, scope string) (identity.Key, error) {
			secret, err := d.Store.CaseSecret(ctx, "")
			return secret.RollFingerprintKey(scope), err
		},
	})

	m := service.Module()
	counts, rolls := newCountActivities(d, s), newRollActivities(d, s)
	m.Activities = []any{
		counts,
		rolls,
		newPostponementActivities(d),
		newOrderActivities(d),
		&electionactivities.Summaries{Cases: d.Filed, Rulings: s.Rulings},
	}

	m.PastActivityResults = pastActivityResults(counts, rolls)
	m.Documents = append(m.Documents, complaints.Answers())
	m.Remind = func(ctx context.Context) error { return remindTerms(ctx, s, d.Clock.Now()) }
	return m, Reads{s.Reader, d.Hooks}
}

func newRollActivities(d Deps, s *electionstore.Store) *electionactivities.Rolls {
	return &electionactivities.Rolls{
		Store: s,
		CountVoters: func(ctx context.Context, number string, imported int64) (int64, error) {
			filed, err := d.Filed.Filed(ctx, number)
			if err != nil || filed == nil {
				return imported, err
			}
			return d.Hooks[filed.Kind].CountVoters(filed.Form, imported)
		},
	}
}

func newCountActivities(d Deps, s *electionstore.Store) *electionactivities.Counts {
	return &electionactivities.Counts{
		Store:  s,
		Filed:  d.Filed.Filed,
		Events: d.Filed,
		Hooks:  d.Hooks,
		Now:    d.Clock.Now,
		Voters: func(ctx context.Context, number string) (int64, error) {
			roll, err := s.Electorate(ctx, number)
			if !roll.Settled {
				return 0, err
			}
			return int64(roll.Voters), err
		},
		Directors: func(ctx context.Context, community string) ([]procedure.Person, error) {
			post := procedure.Holder{Unit: community, Role: procedure.CommunityDirector}
			return d.Store.Incumbents(ctx, post, d.Clock.Today())
		},
	}
}

// Reads lets the intakes of elections read rolls, ballots and terms. It implements elections.Electorates.
type Reads struct {
	*electionstore.Reader
	hooks map[procedure.Kind]elections.Hooks
}

// PartyResult returns the record of a community's last Party election whose result is approved, or nil.
func (r Reads) PartyResult(ctx context.Context, community string) (*elections.PartyRecord, error) {
	return elections.FindPartyResult(ctx, r.hooks, community)
}

// Residents returns what the latest election of a community's residents' committee knows of some names.
func (r Reads) Residents(ctx context.Context, community string, names []string) (elections.Residents, error) {
	return elections.FindResidents(ctx, r.hooks, community, names)
}

// VotersOn returns the number of voters on a case's roll, or 0 if it has none.
func (r Reads) VotersOn(ctx context.Context, number string) (int64, error) {
	roll, err := r.Electorate(ctx, number)
	return int64(roll.Voters), err
}

// GroupsOn returns the names of the residents' groups on a case's roll.
func (r Reads) GroupsOn(ctx context.Context, number string) (names []string, err error) {
	groups, err := r.ElectorateGroups(ctx, number)
	return slicex.FilterMap(groups, func(g electorate.ResidentGroup) (string, bool) {
		return g.Name, g.Name != ""
	}), err
}
