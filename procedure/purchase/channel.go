// Package purchase describes 政府购买服务: a street buys services for its communities, by a method that the law allows for the amount, and
// within all legal periods.
package purchase

import "gongzhi/rules"

// PackID is the rule pack whose periods the plan is made from.
const PackID = "purchase"

// channelTitles holds the Chinese names of a procurement method's documents and steps.
type channelTitles struct {
	documents   string
	start, open string // how it begins, and what happens when the time for offers is over
}

var titlesByChannel = map[rules.Channel]channelTitles{
	rules.Tender:      {"招标文件", "发布招标公告，提供招标文件", "投标截止，开标"},
	rules.Talks:       {"磋商文件", "发布磋商公告，提供磋商文件", "响应截止，磋商"},
	rules.Negotiation: {"谈判文件", "邀请供应商，发出谈判文件", "首次响应截止，谈判"},
	rules.SoleSource:  {"单一来源公示", "公示单一来源采购", "与供应商协商"},
	rules.BelowLimit:  {"询价通知", "向供应商询价", "报价截止，比选"},
}

// UnderProcurementLaw reports whether government procurement law, with its notices and remedies, applies to a method.
func UnderProcurementLaw(c rules.Channel) bool { return c != rules.BelowLimit }
