package ballot

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gongzhi/internal/identity"
	"gongzhi/internal/table"
	"gongzhi/rules"
)

// usual are the headings that property companies, registers and spreadsheets of the community use for a column.
var usual = map[field][]string{
	fieldCode:     {"房屋编号", "房屋编码", "房屋代码", "房产编号", "专有部分编号", "户编号", "居民编号", "人员编号"},
	fieldBuilding: {"幢号", "栋号", "楼号", "座号", "楼栋号", "楼幢", "楼幢号", "楼座", "楼宇", "楼宇号", "楼栋名称", "所在楼栋", "幢", "栋", "楼", "座"},
	fieldStair:    {"单元号", "单元名称", "所在单元", "门栋", "门洞"},
	fieldFloor:    {"层", "楼层号", "所在层", "所在楼层", "层次"},
	fieldRoom:     {"房间号", "室号", "房屋号", "房间", "房间号码", "房间编号", "房号室号", "户室号", "户室", "室"},
	fieldUse:      {"房屋用途", "规划用途", "房屋规划用途", "证载用途", "设计用途", "房屋性质", "房屋类型", "物业类型"},
	fieldArea:     {"面积", "房屋建筑面积", "产权面积", "登记面积", "证载面积", "产权建筑面积", "房屋面积"},
	fieldSource:   {"面积依据", "面积出处", "建筑面积来源"},
	fieldHolding:  {"共有情况", "共有方式", "权利共有情况", "产权共有方式", "共有类型", "所有方式"},
	fieldIDs: {"身份证号", "身份证号码", "身份证", "证件号", "证件编号", "公民身份号码", "身份证件号码", "身份证件号", "业主身份证号", "业主身份证号码",
		"产权人身份证号", "产权人身份证号码", "产权人证件号码", "业主证件号码", "权利人证件号", "权利人证件号码"},
	fieldShares:    {"共有份额", "产权份额", "所占份额", "占有份额", "持有份额"},
	fieldBuyer:     {"买受人编号", "业主标识", "买受人代码"},
	fieldDeveloper: {"是否建设单位所有", "开发商所有", "是否开发商所有", "是否未售", "未售", "建设单位持有", "销售状态", "销售情况", "售出情况"},
	fieldDelivered: {"是否交付", "是否已交付", "交付", "交付情况", "交付状态", "是否交房", "已交房", "交房情况", "是否收房", "收房情况", "是否交楼", "交楼情况", "交房状态", "交楼状态"},
	fieldHandover: {"交房时间", "交付日期", "交付时间", "实际交付日期", "实际交房日期", "交楼日期", "交楼时间", "收房日期", "收房时间", "接房日期", "接房时间", "入伙日期",
		"入伙时间", "入住日期", "入住时间"},
	fieldAddress: {"坐落", "地址", "房屋地址", "不动产坐落", "房屋坐落地址", "坐落地址", "房屋坐落位置", "坐落位置", "房屋位置", "房产坐落", "房产地址", "物业地址", "物业坐落", "详细地址", "具体地址",
		"住址", "家庭住址", "家庭地址", "居住地址", "现住址", "现居住地址", "门牌地址", "楼栋房号", "楼栋门牌号", "楼房号"},
	fieldVoter:    {"表决人", "投票代表", "共有人代表", "推选的投票人"},
	fieldGuardian: {"监护人姓名", "法定监护人"},
	fieldContact: {"联系电话", "电话", "电话号码", "手机", "手机号", "手机号码", "移动电话", "联系手机", "业主电话", "业主联系电话", "业主联系方式",
		"产权人电话", "联系电话1", "电话1", "手机1", "手机号1"},
}

// people are the usual headings of the column with the names, which says something else in each kind of roll.
var people = map[rules.Counting][]string{
	rules.ByOwner: {"姓名", "业主", "业主名称", "产权人", "产权人姓名", "产权人名称", "权利人", "权利人姓名", "权利人名称", "所有权人", "所有权人姓名",
		"房屋所有权人", "所有人", "房主", "房主姓名", "业主姓名名称"},
	rules.ByHousehold: {"户代表姓名", "户主", "户主姓名", "代表姓名", "姓名"},
	rules.ByResident:  {"居民姓名", "居民"},
}

// tableOf says how a roll looks to the reader of tables.
func tableOf(c rules.Counting, limits Limits) table.Spec {
	spec := table.Spec{Name: "清册", Code: "roll", Limits: table.Limits{File: limits.File, Unpacked: limits.Unpacked, Rows: limits.Rows, Columns: limits.Columns}}
	for _, col := range readColumns(c) {
		wanted := table.Column{Head: col.head, Also: usual[col.field], Required: col.required, Words: col.choices}
		switch col.field {
		case fieldNames:
			wanted.Also = people[c]
		case fieldArea:
			wanted.Units = []string{"平方米", "㎡", "平米", "平方"}
		case fieldCode:
			wanted.Instead = []string{"房号", whereabouts.head} // see codeOf
		case fieldBuilding:
			wanted.PerSheet, wanted.Instead = true, []string{whereabouts.head}
		case fieldAddress:
			wanted.Fallback, wanted.Detect = true, wholeAddress
		}
		spec.Columns = append(spec.Columns, wanted)
	}
	return spec
}

// meanings are the words of the certificate of title (不动产权证书) and of everyday use for those that a column allows.
var meanings = map[field]map[string]string{
	fieldUse: {
		"成套住宅": "住宅", "普通住宅": "住宅", "商品住宅": "住宅", "住宅用房": "住宅", "非成套住宅": "住宅", "城镇住宅": "住宅", "普通住房": "住宅", "自用住宅": "住宅", "住宅用途": "住宅", "住房": "住宅", "居住": "住宅", "别墅": "住宅", "公寓": "住宅", "住宅公寓": "住宅",
		"商业": "非住宅", "商业用房": "非住宅", "商铺": "非住宅", "店铺": "非住宅", "商业服务": "非住宅", "商服": "非住宅", "商业服务用房": "非住宅", "批发零售": "非住宅", "办公": "非住宅", "办公用房": "非住宅",
		"写字楼": "非住宅", "商务办公": "非住宅", "非居住": "非住宅", "商住": "非住宅", "商住两用": "非住宅", "商住用房": "非住宅", "商住楼": "非住宅", "住商": "非住宅", "酒店式公寓": "非住宅", "商务公寓": "非住宅",
		"厂房": "非住宅", "工业": "非住宅", "门面": "非住宅", "门面房": "非住宅", "店面": "非住宅", "底商": "非住宅", "网点": "非住宅", "商业网点": "非住宅", "酒店": "非住宅", "幼儿园": "非住宅", "会所": "非住宅",
		"车库": "车位", "地下车位": "车位", "停车位": "车位", "机动车位": "车位", "地下车库": "车位", "机动车停车位": "车位", "车库车位": "车位", "人防车位": "车位", "产权车位": "车位", "地上车位": "车位", "地面车位": "车位",
	},
	fieldSource: {
		"不动产登记簿": "登记簿", "不动产权证书": "登记簿", "不动产权证": "登记簿", "房屋所有权证": "登记簿", "房产证": "登记簿", "产权证": "登记簿", "登记": "登记簿",
		"登记薄": "登记簿", "房屋登记簿": "登记簿", "产权登记": "登记簿", "不动产登记": "登记簿", "测绘": "实测", "测绘成果": "实测", "实测绘": "实测", "网签合同": "合同",
		"实测面积": "实测", "实测报告": "实测", "测绘报告": "实测", "买卖合同": "合同", "购房合同": "合同", "商品房买卖合同": "合同", "合同面积": "合同",
	},
	fieldHolding: {"单独所有": "单独", "个人所有": "单独", "独有": "单独", "共同共有": "共同", "夫妻共有": "共同", "夫妻共同共有": "共同", "共同所有": "共同", "按份共有": "按份"},
	fieldDeveloper: {"Y": "是", "N": "否", "YES": "是", "NO": "否", "√": "是", "✓": "是", "×": "否", "X": "否", "1": "是", "0": "否",
		"未售": "是", "未售出": "是", "未出售": "是", "尚未出售": "是", "未销售": "是", "待售": "是", "在售": "是", "已售": "否", "已售出": "否", "已出售": "否", "已销售": "否", "售出": "否"},
	fieldDelivered: {"Y": "是", "N": "否", "YES": "是", "NO": "否", "√": "是", "✓": "是", "×": "否", "X": "否", "1": "是", "0": "否",
		"已交": "是", "未交": "否", "尚未交付": "否", "已收房": "是", "未收房": "否", "已交楼": "是", "未交楼": "否", "已交付": "是", "未交付": "否", "已交房": "是", "未交房": "否"},
}

// meaning is the word of the template for one of everyday use, and any other word as it is.
func meaning(f field, word string) string {
	if meanings[f] == nil {
		return word
	}
	word = strings.Join(strings.Fields(word), "")
	if m, known := meanings[f][strings.ToUpper(word)]; known {
		return m
	}
	return word
}

// ofHome are the columns that say which home it is and what it counts.
var ofHome = []field{fieldCode, fieldBuilding, fieldStair, fieldFloor, fieldRoom, fieldUse, fieldArea, fieldSource, fieldAddress}

// joinOwners puts owners who stand in rows of their own below their home into its row, parted as in one cell. Such a row says nothing of
// the home, or only what merged cells say of both, or all of it again.
func (k *checker) joinOwners(rows []table.Row) []table.Row {
	if k.counting != rules.ByOwner {
		return rows
	}
	at := func(f field) int { return slices.IndexFunc(k.known, func(c column) bool { return c.field == f }) }
	area, origin := at(fieldArea), 0
	joined, homes := rows[:0], map[string]int{} // where each home stands first
	for _, row := range rows {
		name := row.Cells[at(fieldNames)]
		further := name.Text != "" && !name.Joined && len(joined) > 0 && joined[len(joined)-1].Sheet == row.Sheet &&
			!slices.ContainsFunc(ofHome, func(f field) bool { c := row.Cells[at(f)]; return c.Text != "" && !c.Joined })
		into := len(joined) - 1
		if !further {
			home := k.homeOf(row, at)
			first, known := homes[home]
			if known && home != "" && k.again(joined[first], row, at) {
				into, further = first, true
			} else if !known {
				homes[home] = len(joined)
			}
		}
		if !further {
			if c := row.Cells[area]; c.Text != "" && !c.Joined {
				origin = len(joined)
			} else if c.Joined && k.has[area] && origin < len(joined) && joined[origin].Cells[area].Text == c.Text {
				k.shared[row.At()], k.shared[joined[origin].At()] = true, true
			}
			joined = append(joined, row)
			continue
		}
		home := joined[into].Cells
		for _, f := range []field{fieldNames, fieldIDs, fieldShares} {
			if c := row.Cells[at(f)]; home[at(f)].Text != "" || c.Text != "" {
				home[at(f)].Text += "；" + c.Text
			}
		}
		for _, f := range []field{fieldVoter, fieldGuardian, fieldContact} {
			if home[at(f)].Text == "" {
				home[at(f)] = row.Cells[at(f)]
			}
		}
	}
	return joined
}

// homeOf is the same text for rows that say the same of one home, however they are written; empty for a row that does not say which.
func (k *checker) homeOf(row table.Row, at func(field) int) string {
	text := func(f field) string { return clean(column{field: f}, row.Cells[at(f)]) }
	p := identity.Place{Building: text(fieldBuilding), Stair: text(fieldStair), Floor: text(fieldFloor), Room: text(fieldRoom)}
	if text(fieldCode) == "" && p.Room == "" {
		return ""
	}
	size := row.Cells[at(fieldArea)]
	if n, why := area(plainArea(text(fieldArea)), size.Number); why == "" {
		size.Text = strconv.FormatInt(n, 10)
	}
	floor := p.Floor
	if n, known := p.Level(); known {
		floor = strconv.Itoa(n)
	}
	return strings.Join([]string{text(fieldCode), p.Key(), floor, meaning(fieldUse, ofBuilding(text(fieldUse))), size.Text, meaning(fieldSource, text(fieldSource))}, "\n")
}

// again reports whether a row repeats the home of an earlier one for another owner, as registers list them.
func (k *checker) again(before, row table.Row, at func(field) int) bool {
	first, next := identity.Parts(before.Cells[at(fieldNames)].Text), identity.Parts(row.Cells[at(fieldNames)].Text)
	named := func(n string) bool {
		return slices.ContainsFunc(first, func(o string) bool { return identity.SameName(n, o) })
	}
	if len(first) == 0 || len(next) == 0 || slices.ContainsFunc(next, named) {
		return false // the same line twice
	}
	answer, _ := k.ask(table.Question{
		Row: row.Number, Column: k.head(fieldNames), About: "owners in rows",
		Text:    fmt.Sprintf("%s和%s是同一处房屋，业主分别是“%s”和“%s”。这样的几行，写的是同一处的共有人吗？", before.At(), row.At(), shorten(first[0]), shorten(next[0])),
		Choices: []table.Choice{{Value: answerYes, Label: "是共有人，合为一处"}, {Value: answerNo, Label: "不是，逐行指出来"}},
	})
	return answer != answerNo
}

// codeOf makes the code of a home whose roll has no column for it: 1-1-101. People of one home are numbered.
func (k *checker) codeOf(l Line) string {
	var parts []string
	room := l.Room
	if k.byFloor {
		room = place(l).Door()
	}
	for _, part := range []string{l.Building, l.Stair, room} {
		part = strings.TrimSpace(norm.NFKC.String(part))
		for _, word := range []string{"号楼", "号", "楼", "幢", "栋", "座", "单元", "室"} {
			if rest := strings.TrimSuffix(part, word); digits(rest) {
				part = rest
			}
		}
		if part != "" {
			parts = append(parts, part)
		}
	}
	if l.Room == "" {
		return ""
	}
	code := strings.Join(parts, "-")
	if l.Use == rules.Parking {
		code += "车位"
	}
	if k.counting == rules.ByResident {
		k.inHome[code]++
		code += "-" + strconv.Itoa(k.inHome[code])
	}
	return code
}
