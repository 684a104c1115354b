package api

import "gongzhi/internal/features/polls/ballot"

// readBy says who can read how somebody voted, before the close and after it: on the letter, before the choice and on the public page.
func readBy(p ballot.Poll) string {
	if p.Platform != "" {
		return ""
	}
	before := "截止以前，谁都查不到您选了什么。"
	if !p.Hidden {
		before = "截止以前，组织单位随时查得到您选了什么。"
	}
	after := "截止以后，组织单位和审计可以查，用来核对。"
	if p.Sealed {
		return before + after + "对外公布的名单和票表，看不出谁选了什么。"
	}
	return before + after + "计票以后公布全部表决数据，每户写明选择和面积，姓名和房号遮住一部分。"
}
