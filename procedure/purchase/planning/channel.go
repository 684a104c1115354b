package planning

import "gongzhi/rules"

// PackID is the rule pack whose periods the plan is made from.
const PackID = "purchase"

// Titles holds the Chinese names of a procurement method's documents and steps.
type Titles struct {
	Documents   string
	Start, Open string // how it begins, and what happens when the time for offers is over
}

var titlesByChannel = map[rules.Channel]Titles{
	rules.Tender:      {"招标文件", "发布招标公告，提供招标文件", "投标截止，开标"},
	rules.Talks:       {"磋商文件", "发布磋商公告，提供磋商文件", "响应截止，磋商"},
	rules.Negotiation: {"谈判文件", "邀请供应商，发出谈判文件", "首次响应截止，谈判"},
	rules.SoleSource:  {"单一来源公示", "公示单一来源采购", "与供应商协商"},
	rules.BelowLimit:  {"询价通知", "向供应商询价", "报价截止，比选"},
}

// TitlesOf returns the names of the documents and steps of the method c.
func TitlesOf(c rules.Channel) Titles { return titlesByChannel[c] }
