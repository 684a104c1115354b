package planning

import "gongzhi/rules"

// PackID identifies the rule pack of purchases, the table of legal periods from which the timetable is made.
const PackID = "purchase"

// Titles holds the Chinese names of a procurement method's documents and steps.
type Titles struct {
	Documents   string
	Start, Open string // how it begins, and what happens when the time for offers is over
}

var titlesByChannel = map[rules.Channel]Titles{
	rules.Tender:      {Documents: "招标文件", Start: "发布招标公告，提供招标文件", Open: "投标截止，开标"},
	rules.Talks:       {Documents: "磋商文件", Start: "发布磋商公告，提供磋商文件", Open: "响应截止，磋商"},
	rules.Negotiation: {Documents: "谈判文件", Start: "邀请供应商，发出谈判文件", Open: "首次响应截止，谈判"},
	rules.SoleSource:  {Documents: "单一来源公示", Start: "公示单一来源采购", Open: "与供应商协商"},
	rules.BelowLimit:  {Documents: "询价通知", Start: "向供应商询价", Open: "报价截止，比选"},
}

// TitlesOf returns the names of the documents and steps of the method c.
func TitlesOf(c rules.Channel) Titles { return titlesByChannel[c] }
