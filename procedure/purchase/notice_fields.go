package purchase

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/internal/identity"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// noticeFields checks the fields that only notices need. Older clients do not send them, so an absent one is a warning; one that is
// half filled in is refused.
func (k *checker) noticeFields(stage string) {
	f := k.form
	switch stage {
	case "", Need.Name, Again.Name:
		k.Findings = append(k.Findings, f.Contact.Check("contact", "采购单位")...)
		k.within("qualifications", "特定资格要求", f.Qualifications, 2000)
	case Invitation.Name, Change.Name:
		k.Findings = append(k.Findings, f.Contact.Check("contact", "采购单位")...)
		k.within("place", "地点", f.Place, 100)
		k.within("change_was", "原来的内容", f.ChangeWas, 2000)
		if oneLine(f.Place) == "" && f.competes() {
			k.Warn("purchase.notice_incomplete", "place", "请填写递交和开启响应文件的地点，公告须写明（%s第十三条）", lawTender)
		}
		if f.Channel == rules.SoleSource {
			k.soleNotice()
		}
	case Opening.Name:
		for _, b := range f.Bidders {
			if b.Passed && f.Channel == rules.SoleSource && f.Sole.Supplier != "" && !identity.SameName(b.Name, f.Sole.Supplier) {
				k.Block("purchase.sole_source", "bidders", "公示的唯一供应商是%s，不是%s：是同一家的，请照公示的名称填写；改向别家采购的，不勾选「通过资格审查」，重新采购时另行公示",
					f.Sole.Supplier, b.Name)
			}
		}
	case Notice.Name:
		k.within("awardee.address", "地址", f.Awardee.Address, 100)
		k.within("awardee.phone", "电话", f.Awardee.Phone, 40)
		if oneLine(f.Awardee.Address) == "" && Lawful(f.Channel) {
			k.Warn("purchase.notice_incomplete", "awardee.address", "请填写成交供应商的地址，结果公告须写明（%s第四十三条）", lawDetail)
		}
		if won, found := f.candidate(k.rule, k.Candidate); found && strings.TrimSpace(won.Declared) != "" {
			k.Warn("purchase.declaration_file", "awardee", "请把%s的《中小企业声明函》作为附件上传，它须随结果公开（%s第十三条）。文件名里有“%s”的附件任何人都能下载，其他附件不公开",
				f.label(won), lawSmall, declarationWord)
		}
	case Signature.Name:
		k.within("contract_no", "合同编号", f.ContractNo, 60)
	}
}

func (k *checker) within(field, title, text string, most int) {
	if utf8.RuneCountInString(text) > most {
		k.Block("form.too_long", field, "%s最多 %d 字", title, most)
	}
}

// Check returns the findings on the contact of a body (whose) in a field of a form.
func (c Contact) Check(field, whose string) (found procedure.Findings) {
	if c == (Contact{}) {
		found.Warn("purchase.notice_incomplete", field, "请填写%s的联系人、电话和地址：不填的，公告里没有联系方式", whose)
		return found
	}
	found.RequireText(field+".name", whose+"的联系人", c.Name, 30)
	found.RequireText(field+".phone", whose+"的电话", c.Phone, 40)
	found.RequireText(field+".address", whose+"的地址", c.Address, 100)
	if oneLine(c.Phone) != "" && !strings.ContainsAny(c.Phone, "0123456789０１２３４５６７８９") {
		found.Block("purchase.phone", field+".phone", "%s的电话里没有号码", whose)
	}
	return found
}

// soleNotice checks the contents of a 单一来源公示.
func (k *checker) soleNotice() {
	const law = "政府采购非招标采购方式管理办法第三十八条"
	f := k.form
	if f.Sole == (Sole{}) {
		k.Warn("purchase.notice_incomplete", "sole", "请填写拟定的供应商和原因，公示须写明（%s）", law)
	} else {
		k.RequireText("sole.supplier", "供应商的名称", f.Sole.Supplier, 60)
		k.RequireText("sole.address", "供应商的地址", f.Sole.Address, 100)
		k.RequireText("sole.reasons", "采用单一来源的原因", f.Sole.Reasons, 2000)
	}
	if len(f.SoleExperts) == 0 {
		k.Warn("purchase.notice_incomplete", "sole_experts", "只能从唯一供应商处采购的，请填写专业人员的论证意见（%s）", law)
	}
	for _, e := range f.SoleExperts {
		k.RequireText("sole_experts", "专业人员的姓名", e.Name, 30)
		k.RequireText("sole_experts", "专业人员的工作单位", e.Employer, 60)
		k.RequireText("sole_experts", "专业人员的职称", e.Title, 30)
		k.RequireText("sole_experts", "专业人员的论证意见", e.Opinion, 1000)
	}
	k.Findings = append(k.Findings, f.Finance.Check("finance", "财政部门")...)
}

// addNoticeFields adds to a check what the notices need and is known already: proposals from the street's earlier purchases, the
// place of service, and the ledger's details of an acceptance.
func (i intake) addNoticeFields(ctx context.Context, check *procedure.Check, f Form, who procedure.Filer, c Context) error {
	if slices.Contains([]string{Invitation.Name, Notice.Name, Signature.Name, Acceptance.Name}, who.Stage) && len(f.Communities) > 0 {
		names, err := i.UnitNames(ctx, f.Communities...)
		if err != nil {
			return err
		}
		check.Derived = withValue(check.Derived, "served", strings.Join(names, "、"))
	}
	if who.Stage == Acceptance.Name {
		book, err := i.ContractBook(ctx, who.Case)
		if book != nil {
			check.Derived = withValue(check.Derived, "booked", bookedOf(book.Number, f.booked(book, c.Paid+1)))
		}
		return err
	}
	propose := func(field, value string) {
		if value != "" {
			check.Proposed = withValue(check.Proposed, field, value)
		}
	}
	switch who.Stage {
	case Notice.Name:
		if f.Channel == rules.SoleSource {
			propose("awardee.address", f.Sole.Address)
		}
	case Signature.Name:
		propose("contract_no", who.Case)
	case "", Need.Name, Invitation.Name:
		last, err := i.lastUsed(ctx, who.Actor.Unit, f.Item, c.Stored)
		if err != nil {
			return err
		}
		check.Proposed = last.Contact.propose(check.Proposed, "contact")
		if who.Stage == Need.Name {
			propose("qualifications", last.Qualifications)
		}
		if who.Stage == Invitation.Name {
			propose("place", last.Place)
		}
		if who.Stage == Invitation.Name && f.Channel == rules.SoleSource {
			check.Proposed = last.Finance.propose(check.Proposed, "finance")
		}
	}
	return nil
}

// propose adds a contact to the proposals for a form, part by part, so that what was typed stays.
func (c Contact) propose(proposed map[string]any, field string) map[string]any {
	if c == (Contact{}) {
		return proposed
	}
	return withValue(withValue(withValue(proposed, field+".name", c.Name), field+".phone", c.Phone), field+".address", c.Address)
}

// ProposeContact adds to the proposals for a form the contact of a unit's latest case of some kinds.
func ProposeContact(ctx context.Context, cases procedure.Cases, unit string, proposed map[string]any, kinds ...procedure.Kind) (map[string]any, error) {
	all, err := cases.Concerning(ctx, unit, kinds...)
	for _, o := range slices.Backward(all) {
		var form struct{ Contact Contact }
		if o.Unit == unit && json.Unmarshal(o.Form, &form) == nil && form.Contact != (Contact{}) {
			return form.Contact.propose(proposed, "contact"), nil
		}
	}
	return proposed, err
}

func withValue(values map[string]any, field string, value any) map[string]any {
	if values == nil {
		values = map[string]any{}
	}
	values[field] = value
	return values
}

// lastUsed fills the contacts, the place and the qualifications that a form lacks with those of the unit's latest purchase that has them.
// Qualifications carry over only between purchases of a similar item.
func (i intake) lastUsed(ctx context.Context, unit, item string, last Form) (Form, error) {
	all, err := i.Concerning(ctx, unit, Kind)
	for _, o := range slices.Backward(all) {
		old, wrong := Parse(o.Form)
		if wrong != nil || o.Unit != unit {
			continue
		}
		last.Contact, last.Finance, last.Place = cmp.Or(last.Contact, old.Contact), cmp.Or(last.Finance, old.Finance), cmp.Or(last.Place, old.Place)
		if old.Item == item || identity.SimilarItem(old.Item, item) {
			last.Qualifications = cmp.Or(last.Qualifications, old.Qualifications)
		}
	}
	return last, err
}

// bookedOf sums up the acceptances of a part's milestones.
func bookedOf(number string, milestones []purchasing.BookedMilestone) Booked {
	b := Booked{Number: number}
	var opinions []string
	for _, m := range milestones {
		if m.Day.After(b.Day) {
			b.Day = m.Day
		}
		for _, name := range m.Group {
			if !slices.Contains(b.Group, name) {
				b.Group = append(b.Group, name)
			}
		}
		b.Asked, b.Satisfied, opinions = b.Asked+m.Asked, b.Satisfied+m.Satisfied, append(opinions, m.Opinion)
	}
	b.Opinion = joined("；", opinions...)
	return b
}
