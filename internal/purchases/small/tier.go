package small

import (
	"fmt"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Tier is what the district's rules require of the small purchases in one range of amounts, such as who must approve
// them.
type Tier struct {
	No       int   `json:"no"` // the tier's number, from 1
	Quotes   int64 `json:"quotes"`
	Review   bool  `json:"review,omitempty"` // a colleague of the applicant reviews the purchase
	Head     bool  `json:"head,omitempty"`
	Meeting  bool  `json:"meeting,omitempty"`
	Display  bool  `json:"display,omitempty"`
	Contract bool  `json:"contract,omitempty"`
}

// The values of the settings tier1_approver to tier3_approver. The third value means that both approve.
const (
	colleagueOnly = 0
	headOnly      = 1
)

// TierOf returns the tier of a sum in fen. A sum that just reaches a tier is in it.
func TierOf(pack rules.Pack, total int64) Tier {
	figure := func(key string) int64 { return pack.Figures[key].Value }
	no := 1
	for _, start := range []string{"tier2_from", "tier3_from"} {
		if total >= figure(start)*100 {
			no++
		}
	}

	// the figure is the index of the first tier that requires it
	reached := func(key string) bool { return int64(no) > figure(key) }
	approver := figure(fmt.Sprintf("tier%d_approver", no))
	return Tier{
		No:       no,
		Quotes:   figure(fmt.Sprintf("tier%d_quotes", no)),
		Review:   approver != headOnly,
		Head:     approver != colleagueOnly,
		Meeting:  reached("tier_meeting"),
		Display:  reached("tier_display"),
		Contract: reached("tier_contract"),
	}
}

// Approvals returns the stages that approve a purchase, in order.
func (t Tier) Approvals() []procedure.Stage { return t.selectRequiredStages(Review, Approval, Meeting) }

// OverrunApprovals returns the stages that approve a final sum above the approved one, in order.
func (t Tier) OverrunApprovals() []procedure.Stage {
	return t.selectRequiredStages(OverrunReview, OverrunApproval, OverrunMeeting)
}

func (t Tier) selectRequiredStages(review, approval, meeting procedure.Stage) (stages []procedure.Stage) {
	if t.Review {
		stages = append(stages, review)
	}
	if t.Head {
		stages = append(stages, approval)
	}
	if t.Meeting {
		stages = append(stages, meeting)
	}
	return stages
}

func (t Tier) name() string { return []string{"第一档", "第二档", "第三档"}[t.No-1] }

func (t Tier) amountRangeText(pack rules.Pack) string {
	second, third := pack.Figures["tier2_from"].Text(), pack.Figures["tier3_from"].Text()
	return []string{"不足 " + second, "满 " + second + "，不足 " + third, "满 " + third}[t.No-1]
}

// requirementsText lists in Chinese what the tier requires; quotes and a contract only if beforePurchase.
func (t Tier) requirementsText(beforePurchase bool) string {
	quotes := "无需比价"
	if t.Quotes > 1 {
		quotes = fmt.Sprintf("%d 家报价", t.Quotes)
	}

	var said []string
	for _, step := range []struct {
		required bool
		text     string
	}{
		{beforePurchase, quotes},
		{t.Review, "社区办其他人员审核"},
		{t.Head, "街道负责人审批"},
		{t.Meeting, "会议集体研究"},
		{t.Display, "公示"},
		{t.Contract && beforePurchase, "签订书面合同"},
	} {
		if step.required {
			said = append(said, step.text)
		}
	}

	return strings.Join(said, "，")
}

// Describe says in Chinese which tier it is, what it requires, and on whose authority.
func (t Tier) Describe(pack rules.Pack) string {
	return fmt.Sprintf("属于%s（%s）：%s%s",
		t.name(), t.amountRangeText(pack), t.requirementsText(true), t.citeSources(pack))
}

// citeSources returns a Chinese note in brackets that cites the local documents behind the tier, and says what is a
// platform default.
func (t Tier) citeSources(pack rules.Pack) string {
	var keys, local []string
	for _, figure := range []struct {
		applies   bool
		key, name string
	}{
		{applies: t.No < 3, key: "tier2_from", name: "第二档的起点"},
		{applies: t.No > 1, key: "tier3_from", name: "第三档的起点"},
		{applies: true, key: fmt.Sprintf("tier%d_quotes", t.No), name: "报价家数"},
		{applies: true, key: fmt.Sprintf("tier%d_approver", t.No), name: "审批人"},
		{applies: true, key: "tier_meeting", name: "是否经会议研究"},
		{applies: true, key: "tier_display", name: "是否公示"},
		{applies: true, key: "tier_contract", name: "是否签订合同"},
	} {
		if !figure.applies {
			continue
		}
		keys = append(keys, figure.key)
		if _, ok := pack.Local[figure.key]; ok {
			local = append(local, figure.name)
		}
	}

	note := pack.Local.Note(keys...)
	switch len(local) {
	case 0:
		return "（" + rules.SystemDefault + "）"
	case len(keys):
		return note
	}

	return strings.TrimSuffix(note, "）") + "，规定了" + strings.Join(local, "、") + "；其余为" +
		rules.SystemDefault + "）"
}

// DescribeTier describes in Chinese the tier of a sum in fen.
func (intake) DescribeTier(pack rules.Pack, total int64) string {
	return TierOf(pack, total).Describe(pack)
}
