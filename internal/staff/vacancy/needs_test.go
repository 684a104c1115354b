package vacancy_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/staff/vacancy"
)

func units() map[string]record.Unit {
	all := map[string]record.Unit{"D": {Code: "D", Name: "临河区", Level: procedure.District, Path: "/D/", District: "D"}}
	for _, u := range []record.Unit{
		{Code: "CZ", Name: "财政局", Level: procedure.Department, Parent: "D"},
		{Code: "SF", Name: "司法局", Level: procedure.Department, Parent: "D"},
		{Code: "S1", Name: "东关街道", Level: procedure.Street, Parent: "D"},
		{Code: "S2", Name: "西关街道", Level: procedure.Street, Parent: "D"},
		{Code: "11", Name: "新华社区", Level: procedure.Community, Parent: "S1"},
		{Code: "12", Name: "槐荫社区", Level: procedure.Community, Parent: "S1"},
		{Code: "13", Name: "撤并社区", Level: procedure.Community, Parent: "S1", Disabled: true},
		{Code: "21", Name: "新华社区", Level: procedure.Community, Parent: "S2"},
	} {
		u.Path, u.District = all[u.Parent].Path+u.Code+"/", "D"
		all[u.Code] = u
	}
	return all
}

func stage(title string, role procedure.Role, where procedure.Where) procedure.Stage {
	return procedure.Stage{Title: title, Seat: procedure.Seat{Role: role, Where: where}}
}

func TestRoster(t *testing.T) {
	t.Parallel()
	child := procedure.Procedure{
		Kind:   "child",
		Stages: []procedure.Stage{stage("社区意见", procedure.CommunityDirector, procedure.AtCommunities)},
	}
	optional := stage("抽查", procedure.Supervision, procedure.AtDistrict)
	optional.Optional = true
	p := procedure.Procedure{
		Initiator: procedure.StreetOffice,
		Children:  []procedure.Kind{"child"},
		Stages: []procedure.Stage{
			stage("审定", procedure.StreetCounsel, procedure.AtInitiator),
			stage("会审", procedure.AdmissionMember, procedure.AtDistrict),
			optional,
		},
	}
	catalog := []procedure.Procedure{p, child}
	held := []record.Post{
		{Unit: "S1", Role: procedure.StreetOffice},
		{Unit: "S2", Role: procedure.StreetOffice},
		{Unit: "S1", Role: procedure.StreetCounsel},
		{Unit: "SF", Role: procedure.StreetCounsel},
		{Unit: "CZ", Role: procedure.AdmissionMember},
		{Unit: "12", Role: procedure.CommunityDirector},
	}
	r := vacancy.New(units(), "D", held, nil)
	var texts []string
	needs := r.Needs(p, catalog)
	for _, n := range needs {
		texts = append(texts, n.Text)
	}
	require.Equal(t, []string{
		"2 个街道已任命街道社区办", "西关街道尚未任命法律顾问", "1 个单位已任命联审成员", "新华社区（东关街道）、新华社区（西关街道）尚未任命社区主任",
	}, texts)
	require.Equal(t, []vacancy.VacantUnits{
		{Parent: "东关街道", Units: []vacancy.VacantUnit{{Code: "11", Name: "新华社区"}}},
		{Parent: "西关街道", Units: []vacancy.VacantUnit{{Code: "21", Name: "新华社区"}}},
	}, needs[3].Vacant)

	warnings := func(r *vacancy.Roster, unit, form string) (all string) {
		for _, f := range r.FilingWarnings(p, catalog, unit, json.RawMessage(form)) {
			require.Equal(t, procedure.Warn, f.Level)
			all += f.Message + "|"
		}
		return all
	}
	require.Empty(t, warnings(r, "S1", `{"communities":["12"]}`), "vacancies elsewhere do not matter")
	require.Equal(t, "新华社区（东关街道）尚未任命社区主任。可以提交，但办件将在「社区意见」环节无人可办，请系统管理员先行任命|",
		warnings(r, "S1", `{"lots":[{"at":"11"}]}`))
	require.Contains(t, warnings(r, "S2", `{}`), "西关街道尚未任命法律顾问")
	require.Contains(t, warnings(vacancy.New(units(), "D", held[:4], nil), "S1", `{}`), "本区尚未任命联审成员")
	left := vacancy.New(units(), "D", held, []record.Post{{Unit: "SF", Role: procedure.AdmissionMember}})
	require.Contains(t, warnings(left, "S1", `{}`), "司法局尚未任命联审成员", "a unit that has had the post is still asked")
}

func TestMisplaced(t *testing.T) {
	t.Parallel()
	all := units()
	require.NotEmpty(t, vacancy.WhyMisplaced(procedure.StreetCounsel, all["SF"]))
	require.Empty(t, vacancy.WhyMisplaced(procedure.StreetCounsel, all["S1"]))
	require.Empty(t, vacancy.WhyMisplaced(procedure.AdmissionOffice, all["S1"]),
		"a street may hold the duties of a district")
}

func TestRoster_ASeatOfTheDistrictMeansEveryStreetOnlyIfItSaysSo(t *testing.T) {
	t.Parallel()
	r := vacancy.New(units(), "D", []record.Post{{Unit: "S1", Role: procedure.StreetOffice}}, nil)
	for every, want := range map[bool][2]int{true: {2, 1}, false: {1, 0}} {
		seat := procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtDistrict, EveryUnit: every}
		all, vacant := r.Count(procedure.Procedure{}, seat)
		require.Equal(t, want, [2]int{all, vacant}, every)
	}
}
