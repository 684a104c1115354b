package api

import "gongzhi/internal/features/polls/ballot"

// readBy says who can learn how somebody voted, before the close and after it: on the letter and the ballot sheet,
// before the choice and on the public page.
func readBy(p ballot.Poll) string {
	if p.Platform != "" {
		return p.Disclosure()
	}
	before := "截止以前，谁都查不到您选了什么。"
	if !p.Hidden {
		before = "截止以前，组织单位随时查得到您选了什么。"
	}
	return before + "截止以后，组织单位、街道、监票人和审计可以查，用来核对。" + p.Disclosure()
}
