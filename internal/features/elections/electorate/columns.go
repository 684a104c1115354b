package electorate

import (
	"gongzhi/internal/table"
)

// The columns, in the order of the template.
const (
	colName = iota
	colID
	colBorn
	colGroup
	colBuilding
	colStair
	colRoom
	colKind
	colWish
	colSince
	colDeprived
	colSex
	colPeople
	colParty
	colSettled
)

// column is one of the table that is brought and of the template.
type column struct {
	table.Guide
	also []string // other usual headings
	max  int      // characters
}

var (
	yesNo = []string{"是", "否"}
	kinds = []string{Local.Label(), Resident.Label(), Worker.Label()}
)

var columns = []column{
	colName: {table.Guide{Head: "姓名", Required: true, Note: "一行一人", Example: "示例-陈一"}, []string{"选民姓名", "居民姓名", "户代表姓名", "居民代表姓名", "选民", "户代表", "居民代表"}, 30},
	colID: {table.Guide{Head: "证件号码", Required: true, Note: "完整的号码先用来核对年龄和重复登记，再隐去出生日期", Example: "990101196103020015"},
		[]string{"身份证号", "身份证号码", "身份证", "证件号", "公民身份号码", "证件编号"}, 60},
	colBorn:     {table.Guide{Head: "出生日期", Note: "证件号码完整的，不用填写", Example: "1961-03-02"}, []string{"出生年月日", "生日", "出生年月"}, 30},
	colGroup:    {table.Guide{Head: "居民小组", Required: true, Note: "名单按小组张贴", Example: "1组"}, []string{"小组", "组别", "所在小组", "居民小组名称", "网格", "所在网格", "组"}, 30},
	colBuilding: {table.Guide{Head: "楼栋", Example: "3"}, []string{"幢号", "栋号", "楼号", "座号", "楼栋号", "幢", "栋", "楼"}, 30},
	colStair:    {table.Guide{Head: "单元", Example: "1"}, []string{"单元号"}, 20},
	colRoom: {table.Guide{Head: "房号", Note: "每户派代表的，须填写到户", Example: "201"},
		[]string{"室号", "房间号", "门牌号", "门牌", "住址", "地址", "家庭住址", "居住地址", "详细地址", "现住址", "房屋坐落", "坐落", "房屋地址", "家庭地址"}, 60},
	colKind: {table.Guide{Head: "类别", Required: true, Choices: kinds, Note: "社区工作者指户籍不在本社区、申请参加选举的", Example: Local.Label()}, []string{"选民类别", "人员类别", "户籍类别", "居民类别", "登记类别"}, 30},
	colWish: {table.Guide{Head: "登记参选", Choices: yesNo, Note: "本人表示愿意参加选举的填“是”；没有这一列的，名单上的人都视为已经登记", Example: "是"},
		[]string{"是否登记", "是否参选", "参选意愿", "是否参加选举", "愿意参加选举", "登记日期", "参选登记日期", "是否愿意参加", "是否登记参选"}, 30},
	colSince:    {table.Guide{Head: "到社区工作日期", Note: "只有社区工作者填写", Example: "2025-03-01"}, []string{"入职日期", "到岗日期", "到社区工作时间", "参加工作日期", "入职时间"}, 30},
	colDeprived: {table.Guide{Head: "被剥夺政治权利", Choices: yesNo, Note: "不填视为“否”", Example: "否"}, []string{"剥夺政治权利", "是否剥夺政治权利", "是否被剥夺政治权利", "剥权"}, 10},
	colSex:      {table.Guide{Head: "性别", Note: "只供统计，可以不填；民族、政治面貌相同", Example: "女"}, nil, 10},
	colPeople:   {table.Guide{Head: "民族", Example: "汉族"}, nil, 30},
	colParty:    {table.Guide{Head: "政治面貌", Example: "群众"}, []string{"是否党员", "是否中共党员"}, 30},
	colSettled: {table.Guide{Head: "到社区居住日期", Note: "本地规定须住满一定时间的，户籍不在本社区的居民填写", Example: "2024-06-01"},
		[]string{"入住日期", "入住时间", "居住起始日期", "开始居住日期", "到社区居住时间"}, 30},
}

// meanings are words of everyday use for those of the template.
var meanings = map[int]map[string]string{
	colKind: {
		"户籍": kinds[0], "本地": kinds[0], "户籍居民": kinds[0], "户籍人口": kinds[0], "常住户籍": kinds[0], "本社区户籍": kinds[0], "人户一致": kinds[0],
		"非户籍": kinds[1], "常住": kinds[1], "外来": kinds[1], "流动人口": kinds[1], "非户籍居民": kinds[1], "非本地户籍": kinds[1], "外来人口": kinds[1], "非户籍常住居民": kinds[1],
		"社工": kinds[2], "工作者": kinds[2], "社区工作人员": kinds[2],
	},
	colWish:     {"Y": "是", "N": "否", "YES": "是", "NO": "否", "√": "是", "✓": "是", "×": "否", "已登记": "是", "未登记": "否", "愿意": "是", "不愿意": "否", "参加": "是", "不参加": "否"},
	colDeprived: {"Y": "是", "N": "否", "YES": "是", "NO": "否", "√": "是", "✓": "是", "×": "否", "无": "否", "没有": "否"},
}

// The bounds of what one file may make the server do.
const (
	MaxBytes   = 10 << 20
	maxRows    = 100_000
	maxBad     = 500 // that are listed; the others are counted
	everywhere = "全社区"
)

var spec = func() table.Spec {
	s := table.Spec{Name: "选民名单", Code: "electorate", Limits: table.Limits{File: MaxBytes, Unpacked: 64 << 20, Rows: maxRows, Columns: 64}}
	for i, c := range columns {
		wanted := table.Column{Head: c.Head, Also: c.also, Required: c.Required, Words: c.Choices}
		if i == colGroup {
			wanted.PerSheet, wanted.Words = true, []string{everywhere}
		}
		s.Columns = append(s.Columns, wanted)
	}
	return s
}()

// Template returns an empty roll to fill in and import. format is "xlsx" or
// "csv".
func Template(format string) ([]byte, error) {
	guides := make([]table.Guide, len(columns))
	for i, c := range columns {
		guides[i] = c.Guide
	}
	return table.Template(spec, guides, format)
}
