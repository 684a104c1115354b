package contracts

import "gongzhi/rules"

// formerTotalQuestion returns the words in which earlier releases ask about a total that is not the sum of its items.
// The question's ID, by which clients answer, is derived from them, so they never change.
func formerTotalQuestion(stated, sum int64) string {
	return "表里写的合计是 " + rules.Yuan(stated) + " 元，读到的各项加起来是 " + rules.Yuan(sum) +
		" 元。金额或者单位写错了的，请改好后重新选择文件。"
}
