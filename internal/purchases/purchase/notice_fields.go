package purchase

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file checks that the form has the details that the public notices of a purchase must state, such as the
// buyer's contact.

// requireContact checks a contact that the next notice must state. whose names the organisation in the messages.
func (ch *checker) requireContact(c Contact, field, whose string) {
	if c == (Contact{}) {
		ch.Block("purchase.notice_incomplete", field, "请填写%s的联系人、电话和地址，公告须写明", whose)
		return
	}
	ch.Findings = append(ch.Findings, c.Check(field, whose)...)
}

// checkNoticeFields checks the contact, the place and the single-source details that an invitation or its
// correction publishes.
func (ch *checker) checkNoticeFields() {
	f := ch.form
	ch.requireContact(f.Contact, "contact", "采购单位")
	ch.checkLength("place", "地点", f.Place, 100)
	ch.checkLength("change_was", "修改前的内容", f.ChangeWas, 2000)
	if oneLine(f.Place) == "" && f.isCompetitive() {
		ch.Block("purchase.notice_incomplete", "place", "请填写递交和开启响应文件的地点，公告须写明（%s第十三条）",
			lawTender)
	}
	if f.Channel == rules.SoleSource {
		ch.checkSoleSourceNotice()
	}
}

func (ch *checker) checkLength(field, title, text string, most int) {
	if utf8.RuneCountInString(text) > most {
		ch.Block("form.too_long", field, "%s最多 %d 字", title, most)
	}
}

// Check validates the contact in a form's field. whose names the organisation in the messages.
func (c Contact) Check(field, whose string) (found procedure.Findings) {
	if c == (Contact{}) {
		found.Warn("purchase.notice_incomplete", field, "请填写%s的联系人、电话和地址，否则公告中将缺少联系方式",
			whose)
		return found
	}
	found.RequireText(field+".name", whose+"的联系人", c.Name, 30)
	found.RequireText(field+".phone", whose+"的电话", c.Phone, 40)
	found.RequireText(field+".address", whose+"的地址", c.Address, 100)
	if oneLine(c.Phone) != "" && !strings.ContainsAny(c.Phone, "0123456789０１２３４５６７８９") {
		found.Block("purchase.phone", field+".phone", "%s的电话有误，请填写电话号码", whose)
	}
	return found
}

func (ch *checker) checkSoleSourceNotice() {
	const law = "政府采购非招标采购方式管理办法第三十八条"
	f := ch.form
	if f.Sole == (Sole{}) {
		ch.Block("purchase.notice_incomplete", "sole", "请填写拟定的供应商和原因，公示须写明（%s）", law)
	} else {
		ch.RequireText("sole.supplier", "供应商的名称", f.Sole.Supplier, 60)
		ch.checkCreditCode("sole.code", f.Sole.firm())
		ch.RequireText("sole.address", "供应商的地址", f.Sole.Address, 100)
		ch.RequireText("sole.reasons", "采用单一来源的原因", f.Sole.Reasons, 2000)
	}

	switch {
	case len(f.SoleExperts) > 0:
	case f.Urgent: // an emergency is a ground of its own
		ch.Warn("purchase.notice_incomplete", "sole_experts",
			"只能从唯一供应商处采购的，请填写专业人员的论证意见（%s）", law)
	case cmp.Or(ch.WholeBudget, f.Budget) < ch.Pack.Limits().Tender*100:
		ch.Warn("purchase.notice_incomplete", "sole_experts",
			"未达到公开招标数额，可不填写专业人员的论证意见（%s）；本地另有要求的请填写", law)
	default:
		ch.Block("purchase.notice_incomplete", "sole_experts", "请填写专业人员的论证意见，公示须写明（%s）", law)
	}

	for _, e := range f.SoleExperts {
		ch.RequireText("sole_experts", "专业人员的姓名", e.Name, 30)
		ch.RequireText("sole_experts", "专业人员的工作单位", e.Employer, 60)
		ch.RequireText("sole_experts", "专业人员的职称", e.Title, 30)
		ch.RequireText("sole_experts", "专业人员的论证意见", e.Opinion, 1000)
	}

	ch.requireContact(f.Finance, "finance", "财政部门")
}

// loadServed sets c.Served to the names of the form's communities, which notices state as the place of service.
func (i intake) loadServed(ctx context.Context, f Form, c *Context) error {
	if len(f.Communities) == 0 {
		return nil
	}
	names, err := i.UnitNames(ctx, f.Communities...)
	c.Served = strings.Join(names, "、")
	return err
}

// deriveServed returns the field "served" with the names of the communities, or nil if there are none.
func (ch *checker) deriveServed() map[string]any { return withText(nil, "served", ch.Served) }

// addToProposals adds name, phone and address to a form's suggested values, separately, so that parts the
// user has typed stay.
func (c Contact) addToProposals(proposed map[string]any, field string) map[string]any {
	if c == (Contact{}) {
		return proposed
	}
	return withValue(withValue(withValue(proposed, field+".name", c.Name), field+".phone", c.Phone),
		field+".address", c.Address)
}

// ProposeContact adds to a form's suggested values the contact of the unit's latest case of the given
// kinds that has one.
func ProposeContact(
	ctx context.Context, cases procedure.Cases, unit string, proposed map[string]any, kinds ...procedure.Kind,
) (map[string]any, error) {
	all, err := cases.Concerning(ctx, unit, kinds...)
	for _, o := range slices.Backward(all) {
		var form struct{ Contact Contact }
		if o.Unit == unit && json.Unmarshal(o.Form, &form) == nil && form.Contact != (Contact{}) {
			return form.Contact.addToProposals(proposed, "contact"), nil
		}
	}
	return proposed, err
}

// withText is like withValue, but skips an empty text.
func withText(values map[string]any, field, text string) map[string]any {
	if text == "" {
		return values
	}
	return withValue(values, field, text)
}

// withValue sets a field in values, allocating the map if it is nil, and returns the map.
func withValue(values map[string]any, field string, value any) map[string]any {
	if values == nil {
		values = map[string]any{}
	}
	values[field] = value
	return values
}

// loadLastUsed sets c.LastUsed to the stored form, with missing contacts, place, account and terms copied from
// the unit's latest purchase that has them. The terms carry over only between purchases of a similar item,
// and the place and the account between those of the same agency or of none.
func (i intake) loadLastUsed(ctx context.Context, f Form, c *Context) error {
	last := c.Stored
	all, err := i.Concerning(ctx, c.Unit, Kind)
	for _, o := range slices.Backward(all) {
		old, wrong := Parse(o.Form)
		if wrong != nil || o.Unit != c.Unit {
			continue
		}
		last.Contact = cmp.Or(last.Contact, old.Contact)
		last.Finance = cmp.Or(last.Finance, old.Finance)
		if old.Agency.Name == f.Agency.Name {
			last.Place = cmp.Or(last.Place, old.Place)
			last.DepositAccount = cmp.Or(last.DepositAccount, old.DepositAccount)
		}
		if old.Item != f.Item && !identity.SimilarItem(old.Item, f.Item) {
			continue
		}
		last.Qualifications = cmp.Or(last.Qualifications, old.Qualifications)
		last.Industry, last.Rhythm = cmp.Or(last.Industry, old.Industry), cmp.Or(last.Rhythm, old.Rhythm)
		if last.Weight == 0 && old.Channel == f.Channel && old.hasStandards() {
			last.Weight, last.Criteria = old.Weight, old.Criteria
		}
	}

	c.LastUsed = last
	return err
}

// summarizeAcceptances merges the milestones' acceptances: latest day, all inspectors and opinions. number is the
// contract's. If users took part in several, it states each by itself, because they may be the same people.
func summarizeAcceptances(number string, milestones []purchases.BookedMilestone) Booked {
	b := Booked{Number: number}
	b.Asked, b.Satisfied = purchases.CountUsers(milestones)
	hasSeveral := slicex.Count(milestones, func(m purchases.BookedMilestone) bool { return m.Asked > 0 }) > 1
	for _, m := range milestones {
		b.Day = calendar.Later(b.Day, m.Day)
		for _, name := range m.Group {
			if !slices.Contains(b.Group, name) {
				b.Group = append(b.Group, name)
			}
		}
		opinion := m.Opinion
		if hasSeveral && opinion != "" {
			opinion += "（" + m.Name + "）"
		}
		b.Opinion = joinNonEmpty("；", b.Opinion, opinion)
		if hasSeveral && m.Asked > 0 {
			b.Each = append(b.Each, m.Name+"："+m.Day.Long()+"，"+describeUsers(m.Asked, m.Satisfied))
		}
	}

	return b
}

func describeUsers(asked, satisfied int64) string {
	return fmt.Sprintf("服务对象 %d 人参加验收，%d 人满意。", asked, satisfied)
}
