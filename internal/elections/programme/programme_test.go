package programme

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// office is a street with two communities; the Party organisation of the second is electing already.
type office struct{ elections.Reads }

func (office) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (office) Holders(context.Context, procedure.HolderQuery) ([]procedure.Holder, error) {
	return []procedure.Holder{{Unit: "XW-02", UnitName: "望潮街道"}}, nil
}

func (office) CommunitiesOf(context.Context, string) ([]string, error) {
	return []string{"0201", "0202"}, nil
}

func (office) UnitNames(_ context.Context, codes ...string) ([]string, error) { return codes, nil }

func (office) MergedInto(context.Context, string) ([]string, error) { return nil, nil }

func (office) Concerning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	return nil, nil
}

func (office) Mentioning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	const last = `{"community":"0201","term":6,"chooser":"assembly"}`
	return []procedure.Filed{{State: procedure.Completed, Form: []byte(last)}}, nil
}

func (office) Running(_ context.Context, _ string, kind procedure.Kind) ([]procedure.Filed, error) {
	if kind != Party {
		return nil, nil
	}
	return []procedure.Filed{
		{Number: "XW-DZ-2026-003", Unit: "0202", Form: []byte(`{"term":5,"day":"2026-10-20","seats":5}`)},
	}, nil
}

func withTodaysVersion(form string) []byte {
	return fmt.Appendf(nil, `{"version":%d,%s`, versions.Latest(), form[1:])
}

// TestCheck: the applications of both elections are judged, and what is wrong stands at the field in
// which it is filled in.
func TestCheck(t *testing.T) {
	t.Parallel()
	who := procedure.Filer{District: "XW", Actor: procedure.Actor{Unit: "XW-02", Role: procedure.StreetOffice}}
	now := time.Date(2026, 9, 23, 9, 0, 0, 0, calendar.Zone)
	const committee = `"communities":["0201","0202"],"term":7,"day":"2026-11-22","chooser":"representatives"`
	for name, c := range map[string]struct {
		form string
		want map[string]string // code by field
	}{
		"the committee only": {`{` + committee + `}`, map[string]string{}},
		"both": {
			`{` + committee + `,"parts":"both","party_term":5,"party_day":"2026-10-20","party_seats":5}`,
			map[string]string{"communities": "party.running"},
		},
		"both, in disorder": {
			`{` + committee + `,"parts":"both","party_term":5,"party_day":"2026-10-29","party_seats":5}`,
			map[string]string{"communities": "party.running", "party_day": "election.party_first"},
		},
		"nothing of the Party": {
			`{` + committee + `,"parts":"both"}`,
			map[string]string{
				"communities": "party.running",
				"party_term":  "form.required",
				"party_day":   "party.day",
				"party_seats": "party.seats",
			},
		},
	} {
		check, err := Intake(office{}).Check(t.Context(), withTodaysVersion(c.form), who, now)
		require.NoError(t, err, name)
		got := map[string]string{}
		for _, f := range check.Findings {
			got[f.Field] = f.Code
		}
		require.Equal(t, c.want, got, name)
	}
}

// TestOrderIsAChoice: the workflow knows the choices of the rule pack by their place.
func TestOrderIsAChoice(t *testing.T) {
	t.Parallel()
	pack, err := rules.Load(election.PackID)
	require.NoError(t, err)
	f, err := pack.Figure(election.OrderFigure)
	require.NoError(t, err)
	require.Contains(t, f.Choices[election.OrderReminds], "提醒")
	require.Contains(t, f.Choices[election.OrderWaits], "待党组织换届办结")
	require.Contains(t, f.Choices[election.AnyOrder], "不作要求")
}

func TestOtherStreetsCommunitiesAreRefusedOnce(t *testing.T) {
	t.Parallel()
	form := `{"communities":["0201","a","b","c","d"],"parts":"both"}`
	check, err := Intake(office{}).Check(t.Context(), withTodaysVersion(form), procedure.Filer{}, time.Time{})
	require.NoError(t, err)
	require.Len(t, check.Findings, 1)
	require.Contains(t, check.Findings[0].Message, "a、b、c等 4 个社区不在本街道管辖范围")
}

func TestCheck_ProposesFromTheLastTermAndTheTimetable(t *testing.T) {
	t.Parallel()
	who := procedure.Filer{District: "XW", Actor: procedure.Actor{Unit: "XW-02", Role: procedure.StreetOffice}}
	now := time.Date(2026, 9, 23, 9, 0, 0, 0, calendar.Zone)
	const form = `{"communities":["0201"],"day":"2026-11-22","parts":"both"}`

	check, err := Intake(office{}).Check(t.Context(), withTodaysVersion(form), who, now)

	require.NoError(t, err)
	require.Equal(t, map[string]any{
		"term":        int64(7),
		"chooser":     election.Assembly,
		"party_seats": int64(5),
		"party_day":   calendar.Date{Year: 2026, Month: 10, Day: 22},
	}, check.Proposed)
}
