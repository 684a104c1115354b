package api

import "gongzhi/internal/features/polls/ballot"

// choiceReaders names everybody for whom loadedPoll.knows is true, as the notice does.
const choiceReaders = "社区书记和主任、业委会、监票人、街道和审计"

// readBy says who can learn how somebody voted, before the close and after it: on the letter and the ballot sheet,
// before the choice and on the public page.
func readBy(p ballot.Poll) string {
	if p.Platform != "" {
		return p.Disclosure()
	}
	if !p.Hidden {
		return "表决期间和截止以后，" + choiceReaders + "随时查得到您选了什么。" + p.Disclosure()
	}
	return "开票以前，除了经手、录入或者复核纸质票的人，谁都查不到您选了什么。开票以后，" + choiceReaders + "可以查，用来核对。" + p.Disclosure()
}
