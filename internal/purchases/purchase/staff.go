package purchase

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// The experts on an evaluation committee must be independent of the buyer. This file compares them with the staff of
// the buying street (subdistrict office).

// loadStaff sets c.Staff and c.Counsels, if the form names an expert.
func (i intake) loadStaff(ctx context.Context, f Form, c *Context) error {
	if !slices.ContainsFunc(f.Judges, func(j rules.Assessor) bool { return j.Expert }) {
		return nil
	}

	roles := slices.DeleteFunc(procedure.Roles(), func(r procedure.Role) bool { return r.Level() != procedure.Street })
	roles = append(roles, procedure.Assistant, procedure.UnitReader, procedure.Member, procedure.AnyOwnRole)
	for _, role := range roles {
		people, err := i.Incumbents(ctx, procedure.Holder{Unit: c.Unit, Role: role}, c.Today.String())
		if err != nil {
			return err
		}
		if role == procedure.StreetCounsel {
			c.Counsels = people
		} else {
			c.Staff = append(c.Staff, people...)
		}
	}

	return nil
}

// checkExpertsAreOutsiders blocks the street's own staff as experts (财政部令第87号 art. 47, 第74号 art. 7), and
// records a doubt if an expert is its legal counsel.
func (ch *checker) checkExpertsAreOutsiders() {
	if !ch.form.isCompetitive() {
		return
	}

	article := citeOtherways(ch.form.Channel, "第七条")
	if ch.form.Channel == rules.Tender {
		article = lawTender + "第四十七条"
	}

	for i, judge := range ch.form.Judges {
		isJudge := func(p procedure.Person) bool { return identity.SameName(p.Name, judge.Name) }
		switch {
		case !judge.Expert:
		case slices.ContainsFunc(ch.Staff, isJudge):
			ch.Block("purchase.own_expert", "judges",
				"%s是本街道的人员，只能作为采购人代表，不得作为抽取的专家（%s）。如为同名人员，请在姓名后注明单位",
				judge.Name, article)
		case slices.ContainsFunc(ch.Counsels, isJudge):
			ch.Doubt("purchase.own_expert", "judges",
				"第 %d 位评审专家与本街道的法律顾问同名。如为同一人，因其已审定合同文本，不宜再作为专家评审", i+1)
		}
	}
}
