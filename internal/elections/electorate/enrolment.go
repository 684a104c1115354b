package electorate

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// Enrolment is one person added to a roll (补登), with the fields of a table row.
type Enrolment struct {
	Name  string `json:"name" minLength:"1" maxLength:"30"`
	ID    string `json:"id" minLength:"1" maxLength:"60" doc:"the complete identity number; it is compared, and then the day of birth is hidden"`
	Group string `json:"group" minLength:"1" maxLength:"30"`
	Home  string `json:"home,omitempty" maxLength:"60"`
	Kind  Kind   `json:"kind" enum:"local,resident,worker"`
	Since string `json:"since,omitempty" maxLength:"10" doc:"the time since which a worker has worked here"`
}

// Voter validates e by the rules of an import and returns it as a voter. It refuses a person who may not vote or
// whose age is unknown.
func (e Enrolment) Voter(o Occasion) (Elector, error) {
	texts := make([]string, len(spec.Columns))
	texts[colName] = e.Name
	texts[colID] = e.ID
	texts[colGroup] = e.Group
	texts[colAddress] = e.Home
	texts[colKind], texts[colSince] = e.Kind.Label(), e.Since
	o.typed = true

	r := readTable(spreadsheet.CheckTypedRow(spec, texts), o)
	refuse := func(format string, args ...any) (Elector, error) {
		return Elector{}, procedure.Errorf(procedure.Invalid, CodePerson, format, args...)
	}
	switch {
	case len(r.Bad) > 0:
		return refuse("%s：%s。", r.Bad[0].Column, r.Bad[0].Why)
	case len(r.Left) > 0:
		return refuse("%s不得列入选民名单：%s。", e.Name, r.Left[0].Why)
	case spreadsheet.CountUnanswered(r.Questions) > 0:
		return refuse("证件号码已隐去出生日期，无法核对年龄。请填写完整的证件号码。")
	}

	return r.Voters[0], nil
}

// CheckHouseholds returns an error if add gives a household a second representative, however its address is written. It
// is for elections by household; strike holds the roll numbers that the same correction removes.
func CheckHouseholds(ctx context.Context, r Reader, number string, strike []string, add []Elector) error {
	homes := map[string]string{} // the representative of each household
	for voters, err := range Pages(ctx, r, number) {
		if err != nil {
			return err
		}
		for _, v := range voters {
			if !slices.Contains(strike, v.No) {
				homes[identity.Place{Room: v.Home}.Key()] = v.Name
			}
		}
	}

	for _, v := range add {
		home := identity.Place{Room: v.Home}.Key()
		if other, taken := homes[home]; taken {
			return procedure.Errorf(procedure.Conflict, CodePerson, "住户%s已由%s代表，每户限一名代表。",
				v.Home, other)
		}
		homes[home] = v.Name
	}

	return nil
}

// HasSeveralPerHousehold reports whether more than a tenth of the voters have no home of their own. A few may share an
// address, because the person who imports a roll can say that these are different households.
func HasSeveralPerHousehold(voters []Elector) bool {
	homes := map[string]bool{}
	for _, v := range voters {
		homes[identity.Place{Room: v.Home}.Key()] = true
	}
	return 10*(len(voters)-len(homes)) > len(voters)
}
