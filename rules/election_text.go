package rules

import (
	"fmt"
	"slices"
	"strings"
)

func joinNames(names []string) string { return strings.Join(names, "、") }

// String describes the re-vote in Chinese.
func (r Revote) String() string {
	return fmt.Sprintf("%s：%s得票相同，须重新投票，得票多的当选。", r.Office.Label(), joinNames(r.Names))
}

// String describes the office's result in Chinese: 委员应选 3 人：甲、乙当选，缺 1 人。
func (r OfficeResult) String() string {
	text := fmt.Sprintf("%s应选 %d 人：", r.Office.Label(), r.Seats)
	if len(r.Elected) == 0 {
		text += "无人当选"
	} else {
		text += joinNames(r.Elected) + "当选"
	}

	switch {
	case !r.Settled:
		return text + "，其余待重新投票后确定。"
	case r.ForWomen > 0 && r.Office != WomanMember:
		text += fmt.Sprintf("，缺 %d 人，其中至少 %d 人为妇女", r.Open, r.ForWomen)
	case r.Open > 0:
		text += fmt.Sprintf("，缺 %d 人", r.Open)
	}

	text += "。" + r.DescribeWomanFirst()
	if len(r.Voided) > 0 {
		text += joinNames(r.Voided) + "达到当选票数，因当选无效，不能任职。"
	}
	if len(r.Related) > 0 {
		text += joinNames(r.Related) + "达到当选票数，因近亲属回避，不能任职。"
	}
	if len(r.Retired) > 0 {
		text += joinNames(r.Retired) + "达到当选票数，但已不是候选人，不计入当选。"
	}
	if len(r.GaveWay) > len(r.Voided)+len(r.Related)+len(r.Retired) {
		text += joinNames(r.GaveWay) + "达到当选票数，因近亲属回避或者当选无效，不能任职。"
	}
	if len(r.WriteIns) > 0 {
		text += joinNames(r.WriteIns) + "不是候选人，经资格复核后确认。"
	}

	return text
}

// DescribeWomanFirst says in Chinese why a woman is elected ahead of others, or returns "" if none is.
func (r OfficeResult) DescribeWomanFirst() string {
	if !slices.Contains(r.Elected, r.WomanFirst) {
		return ""
	}
	return "居民委员会应当有妇女成员（" + lawCommittee + "第八条），" + r.WomanFirst + "在达到当选票数的妇女中得票最多，优先当选。"
}

// voidText describes a ballot in which more ballot papers were returned than issued.
const voidText = "收回的选票多于发出的选票，投票无效，须重新投票。"

// String describes the result in Chinese, for the minutes and the notice.
func (r ElectionResult) String() string {
	if len(r.Offices) == 1 && r.Offices[0].Office == Recalled {
		return r.describeRecall()
	}

	switch r.State {
	case ElectionVoid:
		return voidText + r.describeEarlierWinners()
	case ElectionTooFew:
		if stays := r.describeEarlierWinners(); stays != "" {
			return "参加投票的人数未达到规定要求，本次另行选举不成立，缺额须再次投票（" + lawCommittee + "第十九条）。" +
				stays
		}
		return "参加投票的人数未达到规定要求，选举不成立，须另定选举日（" + lawCommittee + "第十九条）。"
	}

	var b strings.Builder
	for _, o := range r.Offices {
		b.WriteString(o.String())
	}

	switch r.Next {
	case NextRevote:
		b.WriteString(r.Revote.String())
	case NextSecond:
		b.WriteString("缺额另行选举。")
	case NextMayRest:
		b.WriteString("当选人数已达到组成居民委员会所需人数，缺额可以暂缺。" + r.describeActingChair())
	}

	return b.String()
}

// describeEarlierWinners says that those elected before a failed second ballot stay elected; "" if there are none.
func (r ElectionResult) describeEarlierWinners() string {
	var elected []string
	for _, s := range r.Seated {
		if !s.Sitting {
			elected = append(elected, s.Name)
		}
	}
	if len(elected) == 0 {
		return ""
	}
	return "已当选的" + joinNames(elected) + "不受影响。"
}

// describeActingChair says in Chinese who leads a committee without a chair (四川 art. 36). It returns ""
// if a chair is seated.
func (r ElectionResult) describeActingChair() string {
	has := func(o Office) bool {
		return slices.ContainsFunc(r.Seated, func(s Seated) bool { return s.Office == o })
	}
	switch {
	case has(Chair):
		return ""
	case has(ViceChair):
		return "主任暂缺，由副主任主持工作。"
	}
	return "主任、副主任暂缺，由居民代表会议从当选的委员中推选一人主持工作。"
}
