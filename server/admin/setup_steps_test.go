package admin

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/staff/vacancy"
)

func TestAnAdministratorsOwnPasswordDoesNotCompleteTheLastStep(t *testing.T) {
	t.Parallel()
	users := []record.User{
		{Posts: []record.Post{{Role: procedure.Admin}, {Role: procedure.AdmissionOffice}}},
		{Posts: []record.Post{{Role: procedure.DepartmentClerk}}, PasswordGiven: true},
	}
	waiting := Setup{Unclaimed: []StaffPerson{{User: "other"}}}
	require.False(t, peopleStep(waiting, users, nil).Done)
	users[1].PasswordGiven = false
	require.True(t, peopleStep(waiting, users, nil).Done)
	users[1].ID = "other" // made by hand, and never used
	require.False(t, peopleStep(waiting, users, nil).Done)
}

func TestDepartmentsThatCannotFileAreNamed(t *testing.T) {
	t.Parallel()
	units := map[string]record.Unit{}
	for code, name := range map[string]string{"MZ": "区民政局", "WJ": "区卫健局"} {
		units[code] = record.Unit{Code: code, Name: name, Level: procedure.Department, District: "QL"}
	}
	roster := vacancy.New(units, "QL", []record.Post{{Unit: "WJ", Role: procedure.DepartmentClerk}}, nil)
	require.Regexp(t, "。区民政局暂无部门经办人", proceduresStep(Setup{}, roster, record.DistrictSetup{}).Text)
}
