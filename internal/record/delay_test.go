package record

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestWhoHearsOfADelayFirst(t *testing.T) {
	t.Parallel()
	held := func(user, unit string, role procedure.Role, superior string) HeldPost {
		above := map[string]string{"community": "street"}[unit]
		post := Post{User: user, Unit: unit, Role: role, Placement: Placement{Superior: superior}}
		return HeldPost{Post: post, Above: above}
	}
	posts := HeldPosts{
		held("office", "government", procedure.GovernmentOffice, ""),
		held("head", "bureau", procedure.DepartmentHead, ""),
		held("vice", "bureau", procedure.DepartmentStaff, ""),
		held("led", "bureau", procedure.AdmissionOffice, "vice"),
		held("plain", "bureau", procedure.DepartmentClerk, ""),
		held("orphan", "bureau", procedure.PurchaseOffice, "office"),
		held("led", "bureau", procedure.Hotline, ""),
		held("plain", "bureau", procedure.Hotline, ""),
		held("head", "bureau", procedure.AdmissionMember, ""),
		held("plain", "bureau", procedure.AdmissionMember, ""),
		held("mayor", "street", procedure.StreetHead, ""),
		held("director", "community", procedure.CommunityDirector, "mayor"),
		held("secretary", "community", procedure.PartySecretary, ""),
		held("witness", "community", procedure.Witness, ""),
	}
	government := procedure.Holder{Unit: "government", Role: procedure.GovernmentOffice}
	head := procedure.Holder{Unit: "bureau", Role: procedure.DepartmentHead}
	const seat = "the superior's post"

	for name, c := range map[string]struct {
		unit  string
		role  procedure.Role
		user  string
		delay Delay
		want  []string
	}{
		"the entered superior":     {role: procedure.AdmissionOffice, want: []string{"vice"}},
		"else the head":            {role: procedure.DepartmentClerk, want: []string{"head"}},
		"a superior who has moved": {role: procedure.PurchaseOffice, want: []string{"head"}},
		"each holder's leader":     {role: procedure.Hotline, want: []string{"vice", "head"}},
		"a holder by name":         {role: procedure.Hotline, user: "led", want: []string{"vice"}},
		"the head has none":        {role: procedure.DepartmentHead, want: []string{seat}},
		"the head shares the post": {role: procedure.AdmissionMember, want: []string{seat}},
		"a vacant post":            {role: procedure.Organisation, want: []string{seat}},
		"a superior in the street": {unit: "community", role: procedure.CommunityDirector, want: []string{"mayor"}},
		"a secretary leads":        {unit: "community", role: procedure.PartySecretary, want: []string{seat}},
		"a witness is independent": {unit: "community", role: procedure.Witness, want: []string{seat}},
		"the stage names him": {
			role:  procedure.DepartmentClerk,
			delay: Delay{Superior: head},
			want:  []string{seat},
		},
		"the superior is late": {role: procedure.AdmissionMember, delay: Delay{Superior: head}},
		"a restricted case":    {role: procedure.Hotline, delay: Delay{IsRestricted: true}, want: []string{seat}},
		"an emergency": {
			role:  procedure.AdmissionOffice,
			delay: Delay{IsEmergency: true},
			want:  []string{"vice", "office"},
		},
		"a leader who gets no message": {
			role:  procedure.DepartmentClerk,
			delay: Delay{Except: []string{"head"}},
			want:  []string{seat},
		},
	} {
		c.delay.Holders = []procedure.Holder{{Unit: cmp.Or(c.unit, "bureau"), Role: c.role, User: c.user}}
		c.delay.Superior = cmp.Or(c.delay.Superior, government)
		told := slicex.Map(posts.FirstTold(c.delay), func(h procedure.Holder) string {
			if h == c.delay.Superior {
				return seat
			}
			return h.User
		})
		require.ElementsMatch(t, c.want, told, name)
	}
}
