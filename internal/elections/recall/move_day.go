package recall

import (
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// NoticeMoved is the code of the notice of another day for the vote.
const NoticeMoved = "moved"

// MoveDay is the optional step that moves the announced day of the vote.
var MoveDay = procedure.Stage{
	Name:        "move_day",
	Title:       "投票改期",
	Segment:     "投票",
	Does:        "写明理由，另定罢免投票的日期",
	Undated:     "需改期时办理，最迟为投票日前一日",
	Basis:       procedure.Basis{Text: "系统默认：已公布的投票日由街道变更并公告", Tag: rules.Default},
	Seat:        street,
	Editing:     procedure.Editing{EditsForm: true, Writes: []string{"day"}},
	Optional:    true,
	Binding:     true,
	RecusalRule: concerned,
	Options:     procedure.AmendmentOptions("写明理由，公布新的投票日"),
	Amends: &procedure.Amendment{
		During: []string{election.WaitPolling},
		Closed: "仅可在投票日公布后、投票开始前改期。当天无法投票的，请办理「中止投票」",
	},
}

// checkNewDay checks the day to which the first vote is moved. It may be later than the rules allow, because the
// street gives a reason.
func (ch *checker) checkNewDay() {
	notice, latest := int(ch.Figures["meeting_notice"]), ch.lastVotingDay(ch.Figures)
	switch {
	case !ch.Next.IsZero():
		ch.Block("election.day", "day", "当前正在等待重新投票，投票日期须由选举委员会通过「更正」修改")
	case !ch.Day.After(ch.Today):
		ch.Block("election.day", "day", "请选择投票日，须晚于今天")
	case ch.Day.After(latest):
		ch.Doubt("recall.late", "day", "本应在%s以前投票（%s）", latest.Long(), ch.Sources.Citation("recall_vote"))
	case ch.Today.AddDays(notice).After(ch.Day):
		ch.Warn("recall.notice", "day", "投票一般提前 %d 日通知，特殊情况除外（%s第二十六条）",
			notice, elections.LawCommittee)
	}
}
