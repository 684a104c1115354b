package ballot

import (
	"fmt"
	"slices"

	"gongzhi/procedure"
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
	const several = "两三户选同一项时，面积之和少见的，同样算得出；户数再多也不保险。"
	switch e := p.Exposure; {
	case p.Options.Counting != rules.ByOwner:
		return "本次表决不按面积计票，没有面积合计可以用来推算各户的选择。"
	case !p.Reveals():
		return "清册上每位业主的面积都相同，从面积合计推算不出各户的选择。"
	case e == nil:
		return "只要各户面积不全相同，公布各选项的面积合计，别人就可能算出谁选了什么。" + several
	case e.Unique > 0:
		return fmt.Sprintf("清册上有 %d 种面积，%d 位业主的面积与谁都不同。公布各选项的面积合计，其中一位单独选了某一项，别人就能算出是谁。",
			e.Areas, e.Unique) +
			several
	default:
		return fmt.Sprintf("清册上有 %d 种面积，最少见的一种有 %d 位业主。公布各选项的面积合计，别人能算出选某一项的是哪种面积的人家；面积相同的都选了这一项，就能算出是谁。",
			e.Areas, e.Rarest) +
			several
	}
}

// Disclosure tells voters what the published result reveals about their choice. The notice, the letter, the ballot
// sheet and the voter's page all show it.
func (p Poll) Disclosure() string {
	if p.Platform != "" {
		return p.describePublishedData()
	}

	return p.describeCode() + p.describeTotals()
}

// DisclosureAtDoor is Disclosure for a voter who is visited. It leaves out the advice on web ballots, unless the voting
// code reveals a choice.
func (p Poll) DisclosureAtDoor() string {
	if p.NeedsReceipt() && p.Platform == "" {
		return p.describeTotals()
	}
	return p.Disclosure()
}

// describeTotals tells voters what the running totals and the published data reveal.
func (p Poll) describeTotals() string {
	running := ""
	if !p.Hidden && !p.WithholdAreas {
		running = "表决期间，看得到本办件的工作人员都看得到各选项的合计，对比前后两次，能推知刚投票的人选了什么。"
	}
	return running + p.describePublishedData()
}

// describeCode tells voters what somebody else can do with their voting code.
func (p Poll) describeCode() string {
	const forged = "未投票却显示已表决的，请告知监票人，并交签名的纸质票替代。监票人将抽查是否投过票，不问选择。"
	switch {
	case p.NeedsReceipt() && p.Revisable:
		return "投票码只显示是否已表决，查看、更改网上票须凭回执。" + forged
	case p.NeedsReceipt():
		return "投票码只显示是否已表决，查看网上票须凭回执。" + forged
	case p.Hidden:
		return "例外：凭投票码随时看得到这一户的选择，打印信的工作人员也拿得到投票码，打印有记录。"
	}
	return ""
}

// Caution is Disclosure in one sentence, which stands beside the choices on the voter's page.
func (p Poll) Caution() string {
	switch {
	case !p.Sealed:
		return "这是记名表决：计票以后会公布每户的选择。"
	case p.Reveals():
		return "这是记名表决：公布结果以后，别人可能推算出您选了什么。"
	}
	return "这是记名表决：经办的人查得到您选了什么，公布的结果里不写。"
}

// describePublishedData returns the Chinese text that tells voters what is published after the count,
// and what it reveals.
func (p Poll) describePublishedData() string {
	const unanimous = "投票的人都选得一样时，每个人的选择也就公开了。"
	switch {
	case p.Platform != "" && p.Reveals():
		return "请注意：结果公布各选项的面积合计，知道各户面积的人可能由此算出您选了什么。" + unanimous
	case p.Platform != "":
		return unanimous
	case !p.Sealed:
		return "计票以后公布全部表决数据，每户写明选择和面积，姓名和房号遮住一部分。"
	case p.WithholdAreas && !p.Reveals():
		return "对外公布谁投了票和各选项的人数，不写谁选了什么。" + unanimous
	case p.WithholdAreas:
		return "对外公布谁投了票和各选项的人数；各选项的面积不公布，只公布是否达到比例。" + unanimous +
			"面积是否达到比例取决于少数几户（如面积特别大的一户）时，别人也能推知这几户的选择。"
	case p.Reveals():
		return "请注意：对外公布谁投了票、每户的面积和各选项的面积合计，别人可能由此算出您选了什么，选同一项的人越少越容易算出。" +
			unanimous
	}
	return "对外公布谁投了票和各选项的票数，不写谁选了什么。" + unanimous
}

// CheckWithhold returns a refusal unless the poll can still be made to withhold areas.
func (p Poll) CheckWithhold() error {
	why := ""
	switch {
	case p.Options.Counting != rules.ByOwner:
		why = "本次表决不按面积计票，本来就不公布面积。"
	case p.Platform != "":
		why = "本次表决在官方平台进行，结果照该平台认证的公布。"
	case p.State != Preparing || p.Opens != nil:
		why = "表决公告已经发布，或者表决已经终止，怎样公布结果不能再改。"
	case !p.Sealed:
		why = "本次表决发起时定的是公布每户的选择，不能再改。要改，请撤销以后重新发起。"
	default:
		return nil
	}
	return refuse(procedure.Conflict, CodeTerms, "%s", why)
}
