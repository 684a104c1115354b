package ballot

import (
	"fmt"
	"slices"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Exposure describes what exact area totals can reveal about the voters of a roll. It assumes that everybody knows
// each voter's area and who took part.
//
// Any two different areas are enough to reveal choices, however large the roll: if the owners of the smallest homes
// vote no and the others yes, no other set of as many voters has the same total. Only a roll in which all weigh the
// same is safe, because its area totals follow from the head counts.
type Exposure struct {
	Areas  int `json:"areas" doc:"number of different areas among the voters; more than one can reveal choices"`
	Unique int `json:"unique" doc:"voters whose area no other voter has: each is identified when alone in a choice"`
	Rarest int `json:"rarest" doc:"number of voters who have the least common area"`
}

// ExposureOf counts how many different areas a roll's voters have, and how rare they are. It sorts areas in place.
func ExposureOf(areas []int64) Exposure {
	slices.Sort(areas)
	e := Exposure{Rarest: len(areas)}
	for first, next := 0, 0; first < len(areas); first = next {
		for next < len(areas) && areas[next] == areas[first] {
			next++
		}
		e.Areas++
		e.Rarest = min(e.Rarest, next-first)
		if next-first == 1 {
			e.Unique++
		}
	}
	return e
}

// Reveals reports whether exact area totals can reveal choices: the vote counts areas, and the voters' areas
// differ or are unknown.
func (p Poll) Reveals() bool {
	return p.Options.Counting == rules.ByOwner && (p.Exposure == nil || p.Exposure.Areas > 1)
}

// Risk explains to the organiser what exact area totals would reveal on this roll.
func (p Poll) Risk() string {
	const several = "某一选项仅有少数住户选择，且其面积合计易于辨认时，其表决意见同样可能被推算；户数较多时也无法排除该风险。"
	switch e := p.Exposure; {
	case p.Options.Counting != rules.ByOwner:
		return "本次表决不按面积计票，不存在依据面积合计推算各户表决意见的风险。"
	case !p.Reveals():
		return "清册中各业主的面积均相同，无法依据面积合计推算各户的表决意见。"
	case e == nil:
		return "各户面积不完全相同时，他人可能依据公布的各选项面积合计推算出各户的表决意见。" + several
	case e.Unique > 0:
		return fmt.Sprintf("清册中有 %d 种面积，%d 位业主的面积与其他业主均不相同。如其中一位单独选择某一选项，他人可依据公布的面积合计推算出该业主。",
			e.Areas, e.Unique) +
			several
	default:
		return fmt.Sprintf("清册中有 %d 种面积，其中业主最少的一种仅涉及 %d 位业主。他人可依据公布的面积合计推算出各选项对应的房屋面积；面积相同的业主均选择同一选项时，可推算出具体业主。",
			e.Areas, e.Rarest) +
			several
	}
}

// Disclosure tells voters what the published result reveals about their choice. The notice, the letter, the ballot
// paper ballot and the voter's page all show it.
func (p Poll) Disclosure() string {
	if p.Platform != "" {
		return p.describePublishedData()
	}

	return p.describeCode() + p.describeTotals()
}

// DisclosureWithoutAdvice is Disclosure for a voter who is visited, and for a reader after the count. It leaves out the
// advice on web ballots, unless the voting code reveals a choice.
func (p Poll) DisclosureWithoutAdvice() string {
	if p.NeedsReceipt() && p.Platform == "" {
		return p.describeTotals()
	}
	return p.Disclosure()
}

// describeTotals tells voters what the table of choices, the running totals and the published data reveal.
func (p Poll) describeTotals() string {
	running := ""
	if !p.Hidden && !p.WithholdAreas {
		running = "表决期间，有权查看本办件的工作人员均可查看各选项的合计，并可通过前后对比推知最新投票人的表决意见。"
	}
	return p.describeTable() + running + p.describePublishedData()
}

// describeCode tells voters what somebody else can do with their voting code.
func (p Poll) describeCode() string {
	const forged = "如您未投票却显示已表决，请告知监票人，并提交本人签名的纸质票予以替代。监票人将抽查核实是否曾投票，不询问表决意见。"
	switch {
	case p.NeedsReceipt() && p.Revisable:
		return "凭投票码仅可查询是否已表决；网上投票的内容须凭回执查看、更改。" + forged
	case p.NeedsReceipt():
		return "凭投票码仅可查询是否已表决；网上投票的内容须凭回执查看。" + forged
	case p.Hidden:
		return "例外：凭投票码可随时查看本户的表决意见；打印通知信的工作人员也可获取投票码，打印操作均有记录。"
	}
	return ""
}

// Caution is Disclosure in brief, which stands beside the choices on the voter's page and on the paper ballot.
func (p Poll) Caution() string { return p.describeWhoLearnsChoice() + p.describeTable() }

func (p Poll) describeWhoLearnsChoice() string {
	switch {
	case !p.Sealed:
		return "本次为记名表决：计票后将公布每户的表决意见。"
	case p.Reveals():
		return "本次为记名表决：结果公布后，他人可能推算出您的表决意见。"
	}
	return "本次为记名表决：社区书记和主任、业委会、监票人、" + polls.NameStreetReader(p.Version) +
		"、审计及纸质票经手人可查看您的表决意见，公布的结果中不予列出。"
}

// describePublishedData returns the Chinese text that tells voters what is published after the count,
// and what it reveals.
func (p Poll) describePublishedData() string {
	const unanimous = "如所有投票人意见一致，各人的表决意见将随结果公开。"
	switch {
	case p.Platform != "" && p.Reveals():
		return "请注意：结果将公布各选项的面积合计，了解各户面积的人可能据此推算出您的表决意见。" + unanimous
	case p.Platform != "":
		return unanimous
	case !p.Sealed:
		return "计票后公布全部表决数据，列明每户的表决意见和面积，姓名和房号部分隐去。"
	case p.WithholdAreas && !p.Reveals():
		return "对外公布投票人名单和各选项的人数，不公布个人表决意见。" + unanimous
	case p.WithholdAreas:
		return "对外公布投票人名单和各选项的人数；各选项的面积不公布，仅公布是否达到比例。" + unanimous +
			"面积是否达到比例取决于少数几户（如面积特别大的一户）时，他人也可推知相关住户的表决意见。"
	case p.Reveals():
		return "请注意：投票人名单、每户面积和各选项的面积合计将对外公布，他人可能据此推算出您的表决意见，选择同一选项的人数越少越容易推算。" +
			unanimous
	}
	return "对外公布投票人名单和各选项的票数，不公布个人表决意见。" + unanimous
}

// CheckWithhold returns a refusal unless the poll can still be made to withhold areas.
func (p Poll) CheckWithhold() error {
	why := ""
	switch {
	case p.Options.Counting != rules.ByOwner:
		why = "本次表决不按面积计票，不涉及面积公布。"
	case p.Platform != "":
		why = "本次表决在官方平台进行，按该平台认证的结果公布。"
	case p.State != Preparing || p.Opens != nil:
		why = "表决公告已发布或表决已终止，无法修改结果公布方式。"
	case !p.Sealed:
		why = "本次表决发起时已设定公布每户的表决意见，无法修改。如需变更，请撤销后重新发起。"
	default:
		return nil
	}
	return refuse(procedure.Conflict, CodeTerms, "%s", why)
}
