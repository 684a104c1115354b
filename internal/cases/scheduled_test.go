package cases

import (
	"context"
	"encoding/json"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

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
	Reader
	versions []record.DefinitionVersion
	handled  string
	keys     []string
}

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
	versions := func(all ...record.DefinitionVersion) func(*workplace) {
		return func(w *workplace) { w.service.Reader.(*scheduleLog).versions = all }
	}
	handled := func(period string) func(*workplace) {
		return func(w *workplace) { w.service.Reader.(*scheduleLog).handled = period }
	}
	october := []string{"schedule.grant.month.2026-10-01.bureau"}
	rule := serviceRuleOf(t, func(w *workplace) ([]string, error) {
		log := w.service.Reader.(*scheduleLog)
		err := Scheduler{Cases: w.service, Store: log}.Run(t.Context())
		assert.Equal(t, "2026-10-01", log.handled, "the period is handled either way")
		return log.keys, err
	}, func(w *workplace) {
		w.Grant.Definition, w.Grant.District = "digest", "district"
		w.service.Definitions = oneDefinition{definition: &flow.Definition{Schedule: monthly}}
		w.service.Reader = &scheduleLog{Reader: w.service.Reader}
	}, versions(version(12, monthly)))

	rule.gives(october, "the schedule was published on its day")
	rule.gives(nil, "it was published after it", versions(version(13, monthly)))
	rule.gives(october, "a later version has kept it", versions(version(9, monthly), version(13, monthly)))
	rule.gives(nil, "it was interrupted", versions(version(8, monthly), version(9, nil), version(13, monthly)))
	rule.gives(nil, "its cycle has just changed", versions(version(9, &flow.Schedule{Every: flow.Yearly})))
	rule.gives(october, "missed periods are skipped", handled("2026-07-01"))
	rule.gives(nil, "a period is filed once", handled("2026-10-01"))
	rule.gives(october, "a period that has not come was handled under a wrong date", handled("2027-10-01"))
	rule.gives(nil, "the procedure is retired", func(w *workplace) { w.Grant.Retired = true })
}

// withUnreadableDefinition is a store of definitions that cannot read the kind "bad".
type withUnreadableDefinition struct{ oneDefinition }

func (d withUnreadableDefinition) Published(
	ctx context.Context, kind procedure.Kind, version int,
) (*flow.Published, error) {
	if kind == "bad" {
		return nil, errors.New("unreadable")
	}
	return d.oneDefinition.Published(ctx, kind, version)
}

func TestAScheduleThatFailsIsNamedAndStopsNoOther(t *testing.T) {
	t.Parallel()
	monthly := flow.Definition{Schedule: &flow.Schedule{Every: flow.Monthly, Day: 12}}
	text, err := json.Marshal(monthly)
	require.NoError(t, err)

	w := newWorkplace()
	w.Grant.Definition, w.Grant.District = "digest", "district"
	bad := w.Grant
	bad.Kind, bad.Name = "bad", "消防月查"
	catalog := append([]procedure.Procedure{bad}, w.service.Catalog()...)
	log := &scheduleLog{Reader: w.service.Reader, versions: []record.DefinitionVersion{{At: noonOf(1), Text: text}}}
	w.service.Catalog = func() []procedure.Procedure { return catalog }
	w.service.Definitions = withUnreadableDefinition{oneDefinition{definition: &monthly}}
	w.service.Reader = log

	err = Scheduler{Cases: w.service, Store: log}.Run(t.Context())

	assert.EqualError(t, err, "定期发起「消防月查」：unreadable")
	assert.Equal(t, []string{"schedule.grant.month.2026-10-01.bureau"}, log.keys)
}
