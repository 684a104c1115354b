package flow

import "slices"

// formerChoiceTitles are the titles that top-level choices of the built-in forms have in earlier releases, by code.
// A published definition may pass a choice to a linked case by such a title.
var formerChoiceTitles = map[string][]string{
	"none":             {"不用报送"},
	"exactSet":         {"业主完全相同的算一人"},
	"anySharedOwner":   {"有一名共同业主的就算一人"},
	"thresholds":       {"不公布，只公布是否达到比例"},
	"owners_committee": {"业委会或者物管会"},
	"both":             {"先党组织，再居民委员会"},
	"committee":        {"只换居民委员会", "选举委员会没有依法产生（从推选选举委员会重来）"},
	"offices":          {"部分职务的选举，只重选这些职务"},
	"winners":          {"个别人当选无效，只补这些名额"},
	"candidates":       {"候选人没有依法产生（从提名重来）"},
	"margin":           {"没有实行差额选举（从提名重来）"},
	"turnout":          {"参加投票的人数不够（重新投票）"},
	"count":            {"没有公开唱票、计票（重新投票）"},
	"result":           {"没有当场公布结果（重新投票）"},
	"own":              {"自己发现登记有误，更正已经备案的结果"},
	"part":             {"预留一部分：由中小企业参与或者承接分包"},
	"lot":              {"采购文件没有规定，随机抽取"},
}

// hadTitle reports whether value is a former title of c.
func (c childChoice) hadTitle(value any) bool {
	code, _ := c.Const.(string)
	title, _ := value.(string)
	return slices.Contains(formerChoiceTitles[code], title)
}
