package scheduled

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

func TestTheUnitsOfASchedule(t *testing.T) {
	t.Parallel()
	units := map[string]record.Unit{
		"street": {Level: procedure.Street, District: "XW"},
		"abroad": {Level: procedure.Community, District: "YY"},
		"a":      {Level: procedure.Community, District: "XW"},
		"b":      {Level: procedure.Community, District: "XW"},
		"closed": {Level: procedure.Community, District: "XW", Disabled: true},
		"once":   {Level: procedure.Community, District: "XW", MergedInto: "b"},
		"twice":  {Level: procedure.Community, District: "XW", MergedInto: "once"},
	}
	for _, c := range []struct{ named, want []string }{
		{nil, []string{"a", "b"}},
		{[]string{"a", "closed", "unknown"}, []string{"a"}},
		{[]string{"once", "b"}, []string{"b"}},
		{[]string{"twice"}, []string{"b"}},
	} {
		var s flow.Schedule
		for _, code := range c.named {
			s.Units = append(s.Units, flow.NamedUnit{Code: code})
		}
		require.Equal(t, c.want, scheduledUnits(&s, procedure.Procedure{
			Origin:    procedure.Origin{District: "XW"},
			Initiator: procedure.CommunityDirector,
		}, units), c.named)
	}
}

// scheduleLog has the versions of a definition, and notes for which units the scheduler wants to file.
type scheduleLog struct {
	casestest.Store
	definition *flow.Definition
	versions   []record.DefinitionVersion
	handled    string
	keys       []string
}

// newScheduleLog returns the log of a workplace whose procedure has a schedule.
func newScheduleLog(schedule *flow.Schedule) *scheduleLog {
	w := casestest.NewWorkplace()
	w.Grant.Definition, w.Grant.District = "digest", "district"
	return &scheduleLog{Store: casestest.Store{W: w}, definition: &flow.Definition{Schedule: schedule}}
}

func (l *scheduleLog) scheduler() Scheduler {
	return Scheduler{Access: l.W.Access, Reader: l, Store: l, Catalog: l.W.Catalog, Clock: l.W.Clock()}
}

// Published cannot read the kind "bad".
func (l *scheduleLog) Published(_ context.Context, kind procedure.Kind, _ int) (*flow.Published, error) {
	if kind == "bad" {
		return nil, errors.New("unreadable")
	}
	return &flow.Published{Definition: l.definition}, nil
}

func noonOf(day int) time.Time { return casestest.InOctober(day).Start().Add(12 * time.Hour) }

func (l *scheduleLog) DefinitionVersions(context.Context, procedure.Kind) ([]record.DefinitionVersion, error) {
	return l.versions, nil
}

func (l *scheduleLog) Setting(context.Context, string) (string, bool, error) {
	return l.handled, l.handled != "", nil
}

func (l *scheduleLog) SaveSetting(_ context.Context, _, value string) error {
	l.handled = value
	return nil
}

// Command finds every command stored already, so that nothing is filed.
func (l *scheduleLog) Command(_ context.Context, key string) (record.Command, error) {
	l.keys = append(l.keys, key)
	return record.Command{}, nil
}

func TestWhenAScheduledCaseIsFiled(t *testing.T) {
	t.Parallel()
	monthly := &flow.Schedule{Every: flow.Monthly, Day: 12}
	version := func(day int, schedule *flow.Schedule) record.DefinitionVersion {
		text, err := json.Marshal(flow.Definition{Schedule: schedule})
		require.NoError(t, err)
		return record.DefinitionVersion{At: noonOf(day), Text: text}
	}
	versions := func(all ...record.DefinitionVersion) func(*scheduleLog) {
		return func(l *scheduleLog) { l.versions = all }
	}
	handled := func(period string) func(*scheduleLog) {
		return func(l *scheduleLog) { l.handled = period }
	}
	october := []string{"schedule.grant.month.2026-10-01.bureau"}
	gives := func(want []string, name string, changes ...func(*scheduleLog)) {
		t.Run(name, func(t *testing.T) {
			log := newScheduleLog(monthly)
			versions(version(12, monthly))(log)
			for _, change := range changes {
				change(log)
			}

			require.NoError(t, log.scheduler().Run(t.Context()))

			assert.Equal(t, "2026-10-01", log.handled, "the period is handled either way")
			assert.Equal(t, want, log.keys)
		})
	}

	gives(october, "the schedule was published on its day")
	gives(nil, "it was published after it", versions(version(13, monthly)))
	gives(october, "a later version has kept it", versions(version(9, monthly), version(13, monthly)))
	gives(nil, "it was interrupted", versions(version(8, monthly), version(9, nil), version(13, monthly)))
	gives(nil, "its cycle has just changed", versions(version(9, &flow.Schedule{Every: flow.Yearly})))
	gives(october, "missed periods are skipped", handled("2026-07-01"))
	gives(nil, "a period is filed once", handled("2026-10-01"))
	gives(october, "a period that has not come was handled under a wrong date", handled("2027-10-01"))
	gives(nil, "the procedure is retired", func(l *scheduleLog) { l.W.Grant.Retired = true })
}

func TestAScheduleThatFailsIsNamedAndStopsNoOther(t *testing.T) {
	t.Parallel()
	monthly := flow.Definition{Schedule: &flow.Schedule{Every: flow.Monthly, Day: 12}}
	text, err := json.Marshal(monthly)
	require.NoError(t, err)

	log := newScheduleLog(monthly.Schedule)
	log.versions = []record.DefinitionVersion{{At: noonOf(1), Text: text}}
	bad := log.W.Grant
	bad.Kind, bad.Name = "bad", "消防月查"
	scheduler := log.scheduler()
	scheduler.Catalog = func() []procedure.Procedure { return []procedure.Procedure{bad, log.W.Grant} }

	err = scheduler.Run(t.Context())

	assert.EqualError(t, err, "定期发起「消防月查」：unreadable")
	assert.Equal(t, []string{"schedule.grant.month.2026-10-01.bureau"}, log.keys)
}
