package roll

import (
	"regexp"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// The spreadsheet columns that all voter lists (rolls) share. They locate a home by its housing estate (小区),
// building (楼栋), staircase (单元), floor (楼层) and room (房号). Each kind of roll decides whether a column is
// required, and sets its note in the template.
var (
	Estate = spreadsheet.Column{
		Head:    "小区",
		Max:     30,
		Extra:   true,
		Sparse:  true,
		Several: true,
		Like:    regexp.MustCompile(`^(所[属在])?(物业)?项目(名称)?$`),
		Also:    []string{"小区名称", "所在小区", "所属小区", "楼盘", "楼盘名称", "院落", "园区"},
		More:    []string{"期", "期数", "分期", "期别", "组团", "分区"},
	}
	Building = spreadsheet.Column{
		Head:     "楼栋",
		Max:      30,
		PerSheet: true,
		Sparse:   true,
		Instead:  []string{Address.Head},
		Example:  "1",
		Like:     regexp.MustCompile(`^(所[属在])?(楼[栋幢宇座]|[幢栋])(名称|编?号|数)?$`),
		Guess:    TitledBy(`[0-9一二三四五六七八九十A-Z]+(号楼|#楼?|栋|幢|座)`),
		Also: []string{
			"幢号", "栋号", "楼号", "座号", "楼栋号", "楼幢", "楼幢号", "楼座", "楼宇", "楼宇号", "楼栋名称",
			"所在楼栋", "幢", "栋", "楼", "座",
		},
	}
	Stair = spreadsheet.Column{
		Head:    "单元",
		Max:     20,
		Sparse:  true,
		Also:    []string{"单元号", "单元名称", "所在单元", "门栋", "门洞", "梯号"},
		Example: "1",
	}
	Floor = spreadsheet.Column{
		Head:    "楼层",
		Max:     10,
		Signed:  true,
		Also:    []string{"层", "楼层号", "所在层", "所在楼层", "层次"},
		Note:    "地下填负数，如 -1",
		Example: "1",
	}
	Room = spreadsheet.Column{
		Head:      "房号",
		Ambiguous: "户号",
		Max:       60,
		Example:   "101",
		Like:      regexp.MustCompile(`^(房间|房屋|房号)(名称|号码)$`),
		Also: []string{
			"房间号", "室号", "房屋号", "房间", "房间号码", "房间编号", "房号室号", "户室号", "户室", "室", "门牌号",
			"门牌", "门牌号码",
		},
	}
	// Address has building, stair and room in one text, as registers and property companies write them.
	Address = spreadsheet.Column{
		Head:     "房屋坐落",
		Max:      120,
		Extra:    true,
		Fallback: true,
		Detect:   isWholeAddress,
		Also: []string{
			"坐落", "地址", "房屋地址", "不动产坐落", "房屋坐落地址", "坐落地址", "房屋坐落位置", "坐落位置",
			"房屋位置", "房产坐落", "房产地址", "物业地址", "物业坐落", "详细地址", "具体地址", "住址", "家庭住址",
			"家庭地址", "居住地址", "现住址", "现居住地址", "门牌地址", "楼栋房号", "楼栋门牌号", "楼房号",
		},
	}

	Document = spreadsheet.Column{
		Head:    "证件号码",
		Kind:    spreadsheet.Document,
		Max:     60,
		Example: "990101********0015",
		Also: []string{
			"身份证号", "身份证号码", "身份证", "证件号", "证件编号", "公民身份号码", "居民身份证号", "居民身份证号码",
			"身份证件号码", "身份证件号", "户主身份证号", "户主身份证号码", "业主身份证号", "业主身份证号码",
			"产权人身份证号", "产权人身份证号码", "产权人证件号码", "业主证件号码", "权利人证件号", "权利人证件号码",
		},
	}
	Born = spreadsheet.Column{
		Head:  "出生日期",
		Kind:  spreadsheet.Day,
		Max:   30,
		Extra: true,
		Like:  regexp.MustCompile(`^出生.*(日|月|日期)$`),
		Also:  []string{"出生年月日", "生日", "出生年月", "出生时间"},
	}
	Age = spreadsheet.Column{Head: "年龄", Kind: spreadsheet.Amount, Max: 10, Extra: true, Units: []string{"岁", "周岁"}}
)

// NoNumbers is the Column.Waiver of the identity numbers.
const NoNumbers = "无证件号码，按姓名和住址区分"

// TitledBy returns a Column.Guess that finds a building or a group, as the pattern describes it, in a title.
func TitledBy(pattern string) func(head, text string) string {
	part := regexp.MustCompile(pattern)
	return func(_, text string) string { return part.FindString(text) }
}

// adultMonths is the age from which a person votes (民法典第十七条).
const adultMonths = 18 * 12

// Adulthood is the range of days within which a person turns 18. The zero value means that it is unknown.
type Adulthood struct{ First, Last calendar.Date }

// AdulthoodOf returns the day on which the holder of an identity number turns 18, or zero if the birth date is masked.
func AdulthoodOf(n identity.Number) Adulthood {
	day, _ := n.EighteenthBirthday()
	return Adulthood{day, day}
}

// ReadAdulthood returns when a row's person turns 18, by the identity number n, else the column born, else the column
// age (an approximate age on day). It rejects the row if the birth date contradicts n, or is unreadable while n gives
// none. Zero means unknown.
func ReadAdulthood(row *spreadsheet.Row, n identity.Number, born, age int, day calendar.Date) Adulthood {
	known := AdulthoodOf(n)
	cell := row.Cell(born)
	if row.Text(born) != "" {
		first, last, why := cell.Span()
		// a spreadsheet makes the first of a month of 1950-1
		if first == last && first.Day == 1 && !known.First.IsZero() {
			last = first.AddMonths(1).AddDays(-1)
		}
		written := Adulthood{first.AddMonths(adultMonths), last.AddMonths(adultMonths)}
		switch {
		case why != "" && known.First.IsZero():
			row.Reject(born, "%s", why)
		case why != "":
		case known.First.IsZero():
			return written
		case written.First.After(known.First) || known.First.After(written.Last):
			row.Reject(born, "与证件号码中的出生日期不一致")
		}
	}

	if row.Text(age) == "" {
		return known
	}
	years, err := strconv.Atoi(strings.TrimRight(spreadsheet.Cell{Text: row.Text(age)}.Whole(), "周岁"))
	if err != nil || years < 0 || years > 150 || !known.First.IsZero() || day.IsZero() {
		return known
	}

	last := day.AddMonths(adultMonths - 12*years)
	return Adulthood{last.AddMonths(-18), last} // the file may be some months old
}
