package ballot_test

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/test/filetest"
)

// TestBadLines has every kind of bad line, alone between two good ones, in both formats.
func TestBadLines(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("长", 41)
	for name, test := range map[string]struct {
		change []string
		column string
		why    string
	}{
		"no code":                {change: []string{"编号", " "}, column: "编号", why: "未填写"},
		"code twice":             {change: []string{"编号", "0001"}, column: "编号", why: "与第 2 行重复"},
		"code twice, full width": {change: []string{"编号", "０００１"}, column: "编号", why: "与第 2 行重复"},
		"code too long":          {change: []string{"编号", long}, column: "编号", why: "最多 40 个字"},
		"no building":            {change: []string{"楼栋", ""}, column: "楼栋", why: "未填写"},
		"place twice":            {change: []string{"房号", "0001"}, column: "房号", why: "与第 2 行为同一处房屋"},
		"no area":                {change: []string{"建筑面积（平方米）", ""}, column: "建筑面积（平方米）", why: "未填写"},
		"area zero":              {change: []string{"建筑面积（平方米）", "0.00"}, column: "建筑面积（平方米）", why: "须大于零"},
		"area no number":         {change: []string{"建筑面积（平方米）", "约80"}, column: "建筑面积（平方米）", why: "仅可填写数字"},
		"area with exponent":     {change: []string{"建筑面积（平方米）", "8E1"}, column: "建筑面积（平方米）", why: "仅可填写数字"},
		"area too exact":         {change: []string{"建筑面积（平方米）", "80.001"}, column: "建筑面积（平方米）", why: "最多两位小数"},
		"area too large":         {change: []string{"建筑面积（平方米）", "10000000.01"}, column: "建筑面积（平方米）", why: "面积过大"},
		"area negative":          {change: []string{"建筑面积（平方米）", "-80"}, column: "建筑面积（平方米）", why: "公式"},
		"no use":                 {change: []string{"用途", ""}, column: "用途", why: "未填写"},
		"use unknown":            {change: []string{"用途", "80"}, column: "用途", why: "住宅、非住宅、车位"},
		"source unknown":         {change: []string{"面积来源", "登记簿/合同"}, column: "面积来源", why: "登记簿、实测、合同"},
		"holding unknown":        {change: []string{"持有方式", "2"}, column: "持有方式", why: "单独、共同、按份"},
		"yes or no":              {change: []string{"已交付", "2"}, column: "已交付", why: "是、否"},
		"no owner":               {change: []string{"业主姓名", ""}, column: "业主姓名", why: "未填写"},
		"empty owner":            {change: []string{"业主姓名", "甲；；乙"}, column: "业主姓名", why: "缺少姓名，请补填或删除多余的分号"},
		"owner twice":            {change: []string{"业主姓名", "甲；甲", "证件号码", "1；1"}, column: "业主姓名", why: "重复"},
		"ids too few":            {change: []string{"业主姓名", "甲；乙；丙", "证件号码", "E1；E2"}, column: "证件号码", why: "不一致"},
		"shares below one": {
			change: []string{"业主姓名", "甲；乙", "证件号码", "1；2", "份额", "1/2；1/3"},
			column: "份额",
			why:    "合计为 5/6",
		},
		"shares above one": {
			change: []string{"业主姓名", "甲；乙", "证件号码", "1；2", "份额", "1/2；2/3"},
			column: "份额",
			why:    "合计为 7/6",
		},
		"share of nothing": {
			change: []string{"业主姓名", "甲；乙", "证件号码", "1；2", "份额", "1/0；1/2"},
			column: "份额",
			why:    "分母为零",
		},
		"share zero": {
			change: []string{"业主姓名", "甲；乙", "证件号码", "1；2", "份额", "0/2；2/2"},
			column: "份额",
			why:    "须在 0 至 1 之间",
		},
		"share no fraction": {
			change: []string{"业主姓名", "甲；乙", "证件号码", "1；2", "份额", "一半；一半"},
			column: "份额",
			why:    "不是分数",
		},
		"shares not whole": {
			change: []string{"业主姓名", "甲；乙；丙", "证件号码", "1；2；3", "份额", "33.33%；33.33%；33.33%"},
			column: "份额",
			why:    "请填写分数，如 1/3",
		},
		"shares too few": {
			change: []string{"业主姓名", "甲；乙", "证件号码", "1；2", "份额", "1/1"},
			column: "份额",
			why:    "不一致",
		},
		"alone but two": {
			change: []string{"业主姓名", "甲；乙", "证件号码", "1；2", "持有方式", "单独"},
			column: "持有方式",
			why:    "2 名业主",
		},
		"joint but one": {change: []string{"持有方式", "共同"}, column: "持有方式", why: "一名业主"},
		"shares without shares": {
			change: []string{"业主姓名", "甲；乙", "证件号码", "1；2", "持有方式", "按份"},
			column: "持有方式",
			why:    "填写份额",
		},
		"voter no owner": {
			change: []string{"业主姓名", "甲；乙", "证件号码", "1；2", "投票人", "丙"},
			column: "投票人",
			why:    "不是该房屋的业主",
		},
		"formula =":               {change: []string{"业主姓名", "=HYPERLINK(\"http://x\")"}, column: "业主姓名", why: "公式"},
		"formula +":               {change: []string{"单元", "+1"}, column: "单元", why: "公式"},
		"formula -":               {change: []string{"楼层", "-1+2"}, column: "楼层", why: "公式"},
		"formula @":               {change: []string{"投票人", " @SUM(1)"}, column: "投票人", why: "公式"},
		"formula, full width":     {change: []string{"买受人标识", "＝1"}, column: "买受人标识", why: "公式"},
		"tab":                     {change: []string{"业主姓名", "甲\t乙"}, column: "业主姓名", why: "制表符"},
		"unseen":                  {change: []string{"业主姓名", "甲\u202e乙"}, column: "业主姓名", why: "不可见"},
		"a key others lack":       {change: []string{"买受人标识", "K1"}, column: "买受人标识", why: "另有 2 行未填写"},
		"a number cut short":      {change: []string{"证件号码", "990101197001011000"}, column: "证件号码", why: "电子表格截断"},
		"nobody":                  {change: []string{"业主姓名", "空置"}, column: "业主姓名", why: "不是姓名"},
		"no letter":               {change: []string{"业主姓名", "0"}, column: "业主姓名", why: "不是姓名"},
		"unsold as a name":        {change: []string{"业主姓名", "未售"}, column: "业主姓名", why: "建设单位所有"},
		"others not named":        {change: []string{"业主姓名", "张三等2人"}, column: "业主姓名", why: "逐一填写"},
		"a share in a name":       {change: []string{"业主姓名", "张三（50%）"}, column: "业主姓名", why: "份额"},
		"a guardian without name": {change: []string{"监护人", "母亲"}, column: "监护人", why: "不是姓名"},
		"a fault as text":         {change: []string{"单元", "#N/A"}, column: "单元", why: "错误值"},
		"a column too narrow":     {change: []string{"房号", "#####"}, column: "房号", why: "错误值"},
		"two uses":                {change: []string{"用途", "住宅/商业"}, column: "用途", why: "住宅、非住宅、车位"},
		"a line for each, one id": {change: []string{"业主姓名", "甲\n乙"}, column: "证件号码", why: "不一致"},
		"a number in a name":      {change: []string{"业主姓名", "甲 990101197001010015"}, column: "业主姓名", why: "含有证件号码"},
		"a birthday in a name":    {change: []string{"投票人", "甲（1970年1月1日生）"}, column: "投票人", why: "出生日期"},
		"a number as contact": {
			change: []string{"联系方式", "13800000000 990101-19700101-0015"},
			column: "联系方式",
			why:    "含有证件号码",
		},
		"a number as key": {change: []string{"编号", "990101197001010015"}, column: "编号", why: "含有证件号码"},
		"no month 13":     {change: []string{"证件号码", "990101197013010015"}, column: "证件号码", why: "不是出生日期"},
		"two numbers, one owner": {
			change: []string{"证件号码", "990101197001010015/990101197001010023"},
			column: "证件号码",
			why:    "不一致",
		},
	} {
		rows := []row{owned("0001"), owned("0002", test.change...), owned("0003")}
		for _, format := range []string{"csv", "xlsx"} {
			report := read(t, "a."+format, filled(t, rules.ByOwner, format, rows...), rules.ByOwner)
			if assert.NotEmpty(t, report.Bad, name+" "+format) {
				bad := report.Bad[0]
				assert.Equal(t, test.column, bad.Column, name)
				assert.Contains(t, bad.Why, test.why, name)
				assert.Len(t, report.Bad, 1, name+" %v", report.Bad)
				assert.Equal(t, 3, bad.Row, name)
				assert.Len(t, report.Lines, 2, name)
			}
		}
	}
}

// TestGoodLines has what is unusual and yet right.
func TestGoodLines(t *testing.T) {
	t.Parallel()
	for name, change := range map[string][]string{
		"nothing":                {},
		"full width":             {"建筑面积（平方米）", "８０．００", "楼栋", "１"},
		"zero width":             {"编号", "1-1\u200b"},
		"a telephone is lost":    {"联系方式", "#N/A"},
		"below ground":           {"楼层", "-1"},
		"thirds":                 {"业主姓名", "甲、乙;丙", "证件号码", "1；2;3", "份额", "1/3；1/3；1/3", "持有方式", "按份"},
		"joint, one voter":       {"业主姓名", "甲；乙", "证件号码", "1；2", "持有方式", "共同", "投票人", "乙"},
		"company":                {"业主姓名", "示例商贸公司", "投票人", "示例-经办", "用途", "非住宅"},
		"the developer, no id":   {"业主姓名", "示例置业", "证件号码", "", "建设单位所有", "是"},
		"not delivered, no id":   {"证件号码", "", "已交付", "N"},
		"two of one name":        {"业主姓名", "甲；甲", "证件号码", "E1；E2"},
		"no id":                  {"业主姓名", "丁", "证件号码", ""},
		"one id missing":         {"业主姓名", "甲；乙", "证件号码", "E1；；"},
		"separator at the end":   {"业主姓名", "甲；", "证件号码", "1；"},
		"same room, other floor": {"房号", "0001", "楼层", "2"},
		"nothing to say":         {"监护人", "无", "联系方式", "/", "份额", "-", "投票人", "—"},
		"a number ends in 000":   {"证件号码", "990101197001017000"},
		"unsold, no name":        {"业主姓名", "未售", "建设单位所有", "未售出"},
		"the owner votes":        {"投票人", "本人"},
		"words of the register":  {"用途", "住 宅", "面积来源", "不动产登记", "已交付", "√"},
		"land and building":      {"用途", "城镇住宅用地/成套住宅"},
		"same room, parking":     {"房号", "0001", "用途", "车位"},
	} {
		for _, format := range []string{"csv", "xlsx"} {
			content := filled(t, rules.ByOwner, format, owned("0001"), owned("0002", change...))
			report := read(t, "a."+format, content, rules.ByOwner)
			assert.Empty(t, report.Bad, name)
			if assert.Len(t, report.Lines, 2, name) {
				assert.EqualValues(t, 8000, report.Lines[1].Area, name)
				assert.Empty(t, report.Lines[1].Guardian, name)
				assert.EqualValues(t, 16000, report.Area, name)
			}
		}
	}
}

// TestShares reads them as people and certificates write them.
func TestShares(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"1/2；1/2":     "1/2 1/2",
		"50%；50%":     "1/2 1/2",
		"５０％；５０％":     "1/2 1/2",
		"0.25、0.75":   "1/4 3/4",
		"33.4%；66.6%": "167/500 333/500",
		"½；½":         "1/2 1/2",
		"各占二分之一":      "1/2 1/2",
		"各50%":        "1/2 1/2",
		"三分之一；三分之二":   "1/3 2/3",
		"占1/3；占2/3":   "1/3 2/3",
		"2/4；2/4":     "2/4 2/4",
	} {
		report := read(t, "a.csv",
			filled(t, rules.ByOwner, "csv", owned("1", "业主姓名", "甲；乙", "证件号码", "1；2", "份额", text)), rules.ByOwner)
		if assert.Len(t, report.Lines, 1, "%s %v", text, report.Bad) {
			o := report.Lines[0].Owners
			assert.Equal(t, want, fmt.Sprintf("%d/%d %d/%d", o[0].Num, o[0].Den, o[1].Num, o[1].Den), text)
		}
	}
}

// TestBuyerKeys holds the keys against the owners: neither may a key split a buyer, nor join two.
func TestBuyerKeys(t *testing.T) {
	t.Parallel()
	k := func(code, name, id, key string, more ...string) row {
		return owned(code, append([]string{"业主姓名", name, "证件号码", id, "买受人标识", key}, more...)...)
	}
	for name, c := range map[string]struct {
		rows []row
		why  string
	}{
		"same key, other owner":       {[]row{k("1", "甲", "E1", "K1"), k("2", "乙", "E2", "K1")}, "业主不同"},
		"same owner, other key":       {[]row{k("1", "甲", "E1", "K1"), k("2", "甲", "E1", "K2")}, "买受人标识不同"},
		"one buyer, owners in turn":   {[]row{k("1", "甲；乙", "E1；E2", "K1"), k("2", "乙；甲", "E2；E1", "K1")}, ""},
		"one name, two people":        {[]row{k("1", "甲", "E1", "K1"), k("2", "甲", "E2", "K2")}, ""},
		"one key, an id missing":      {[]row{k("1", "甲", "E1", "K1"), k("2", "甲", "", "K1")}, ""},
		"a key for another, id apart": {[]row{k("1", "甲", "E1", "K1"), k("2", "甲", "E2", "K1")}, "业主不同"},
		"half of them":                {[]row{k("1", "甲", "E1", "K1"), k("2", "乙", "E2", "")}, "本行未填写"},
		"the developer needs none":    {[]row{k("1", "甲", "E1", "K1"), k("2", "示例置业", "E9", "", "建设单位所有", "是")}, ""},
		"nor a unit not delivered":    {[]row{k("1", "甲", "E1", "K1"), k("2", "乙", "E1", "K1", "已交付", "否")}, ""},
	} {
		report := read(t, "a.csv", filled(t, rules.ByOwner, "csv", c.rows...), rules.ByOwner)
		if c.why == "" {
			assert.Empty(t, report.Bad, name)
		} else if assert.Len(t, report.Bad, 1, name) {
			assert.Contains(t, report.Bad[0].Why, c.why, name)
			assert.Equal(t, 3, report.Bad[0].Row, name)
		}
	}
}

func TestAHouseholdMayBeNamedByACouple(t *testing.T) {
	t.Parallel()
	file := "编号,楼栋,户代表,证件号码\n1,1,赵德明、周玉梅,\n2,1,钱立新 孙秀英,\n3,1,李国强、吴桂兰,E11\n4,1,郑海、王芳,E12；E13\n"

	report := read(t, "a.csv", []byte(file), rules.ByHousehold)

	require.Empty(t, report.Bad)
	require.Empty(t, report.Questions)
	var owners [][]ballot.Owner
	for _, line := range report.Lines {
		owners = append(owners, line.Owners)
	}
	assert.Equal(t, [][]ballot.Owner{
		{{Name: "赵德明、周玉梅"}},
		{{Name: "钱立新 孙秀英"}},
		{{Name: "李国强、吴桂兰", ID: "E11"}},
		{{Name: "郑海", ID: "E12"}, {Name: "王芳", ID: "E13"}},
	}, owners)
}

// TestHouseholdsAndResidents checks what only those rolls ask.
func TestHouseholdsAndResidents(t *testing.T) {
	t.Parallel()
	report := read(t, "a.csv", []byte("编号,楼栋,姓名,证件号码\n1,1,甲；乙,E11\n2,1,丙,E12\n"), rules.ByResident)
	require.Len(t, report.Bad, 1)
	assert.Equal(t, spreadsheet.BadLine{Row: 2, Column: "姓名", Value: "甲；乙", Why: "限填一人，每人一行"}, report.Bad[0])
	report = read(t, "a.csv", []byte("编号,楼栋,姓名,证件号码\n1,1,甲,E11\n2,1,甲,E12\n3,2,甲,E11\n4,2,甲,\n"), rules.ByResident)
	require.Len(t, report.Bad, 2)
	assert.Equal(t, spreadsheet.BadLine{Row: 4, Column: "姓名", Value: "甲", Why: "与第 2 行为同一人"}, report.Bad[0])
	assert.Equal(t, "未填写", report.Bad[1].Why)
}

// TestIDsAreMasked keeps the date of birth of a complete number out of the roll, and leaves other numbers as they are.
func TestIDsAreMasked(t *testing.T) {
	t.Parallel()
	for given, kept := range map[string]string{
		"99010119610302001x":     "990101********001X",
		"'990101 19610302 001x'": "990101********001X",
		"990101********0015":     "990101********0015",
		"E12345678":              "E12345678",
	} {
		report := read(t, "a.csv", filled(t, rules.ByOwner, "csv", owned("1", "证件号码", given)), rules.ByOwner)
		require.Len(t, report.Lines, 1, given)
		assert.Equal(t, kept, report.Lines[0].Owners[0].ID)
	}
}

// TestSpreadsheetCells has what only a spreadsheet can hold: numbers, formulas, errors and truths.
func TestSpreadsheetCells(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		head  string
		set   func(f *excelize.File, cell string) error
		why   string // empty: good
		value string
		area  int64
	}{
		"area as number":      {head: "建筑面积（平方米）", set: value(80.25), area: 8025},
		"area of one tenth":   {head: "建筑面积（平方米）", set: value(94.1), area: 9410},
		"area whole":          {head: "建筑面积（平方米）", set: value(80), area: 8000},
		"area negative":       {head: "建筑面积（平方米）", set: value(-80), why: "须大于零", value: "-80"},
		"area as formula":     {head: "建筑面积（平方米）", set: formula("40+40"), area: 8000},
		"contact as formula":  {head: "联系方式", set: formula("A1"), area: 8000},
		"code not reckoned":   {head: "编号", set: unreckoned, why: "且未保存计算结果"},
		"shares as date":      {head: "份额", set: value(45659), why: "日期", value: "45659"},
		"share in percent":    {head: "份额", set: value(0.5), why: "合计为 1/2", value: "0.5"},
		"share as number":     {head: "份额", set: value(1), area: 8000},
		"id as number":        {head: "证件号码", set: value(990101196103020015), why: "失真", value: "990101196103020015"},
		"code with fraction":  {head: "编号", set: value(1.5), why: "失真", value: "1.5"},
		"building as number":  {head: "楼栋", set: value(7), area: 8000},
		"truth":               {head: "已交付", set: value(true), area: 8000},
		"formula, not needed": {head: "备注", set: formula("A1"), area: 8000},
	} {
		book := filledBook(t, owned("0001"), owned("0002"))
		heads := filetest.Rows(t, book, "清册")
		col := len(heads[0])
		for i, head := range heads[0] {
			if head == c.head {
				col = i
			}
		}

		if col == len(heads[0]) {
			require.NoError(t, book.SetCellStr("清册", at(t, col, 1), c.head))
		}
		require.NoError(t, c.set(book, at(t, col, 3)))

		report := read(t, "a.xlsx", saved(t, book), rules.ByOwner)
		if c.why == "" {
			assert.Empty(t, report.Bad, name)
			if assert.Len(t, report.Lines, 2, name) {
				assert.Equal(t, c.area, report.Lines[1].Area, name)
			}
			continue
		}

		if assert.Len(t, report.Bad, 1, name) {
			assert.Equal(t, 3, report.Bad[0].Row, name)
			assert.Equal(t, c.head, report.Bad[0].Column, name)
			assert.Contains(t, report.Bad[0].Why, c.why, name)
			if c.value != "" {
				assert.Equal(t, c.value, report.Bad[0].Value, name)
			}
		}
	}
}

func value(v any) func(*excelize.File, string) error {
	return func(f *excelize.File, cell string) error { return f.SetCellValue("清册", cell, v) }
}

func formula(text string) func(*excelize.File, string) error {
	return func(f *excelize.File, cell string) error { // with its result, as a spreadsheet stores it
		return errors.Join(f.SetCellValue("清册", cell, 80), f.SetCellFormula("清册", cell, text))
	}
}

func unreckoned(f *excelize.File, cell string) error {
	return errors.Join(f.SetCellValue("清册", cell, nil), f.SetCellFormula("清册", cell, "A1"))
}

func filledBook(t *testing.T, rows ...row) *excelize.File {
	t.Helper()
	return filetest.OpenWorkbook(t, filled(t, rules.ByOwner, "xlsx", rows...))
}

func saved(t *testing.T, book *excelize.File) []byte {
	t.Helper()
	var out bytes.Buffer
	require.NoError(t, book.Write(&out))
	return out.Bytes()
}

// TestTemplates look the same to a spreadsheet as to us: text cells, lists to choose from, a sheet that
// explains every column.
func TestTemplates(t *testing.T) {
	t.Parallel()
	for _, c := range []rules.Counting{rules.ByOwner, rules.ByHousehold, rules.ByResident} {
		content, err := ballot.Template(c, "xlsx")
		require.NoError(t, err)
		book := filetest.OpenWorkbook(t, content)
		assert.Equal(t, []string{"清册", "填写说明"}, book.GetSheetList())
		heads := filetest.Rows(t, book, "清册")
		notes := filetest.Rows(t, book, "填写说明")
		for i, head := range heads[0] {
			assert.Equal(t, head, notes[i+1][0])
		}

		style, err := book.GetCellStyle("清册", "B2")
		require.NoError(t, err)
		text, err := book.GetStyle(style)
		require.NoError(t, err)
		assert.Equal(t, 49, text.NumFmt, "a share must not become a date")

		lists, err := book.GetDataValidations("清册")
		require.NoError(t, err)
		assert.Len(t, lists, map[rules.Counting]int{rules.ByOwner: 5}[c])
		require.NoError(t, book.Close())
		csvFile, err := ballot.Template(c, "csv")
		require.NoError(t, err)
		assert.Equal(t, "\uFEFF"+strings.Join(heads[0], ",")+"\r\n", string(csvFile))
	}

	_, err := ballot.Template(rules.ByOwner, "pdf")
	refused(t, err, "roll.format", "format")
	_, err = ballot.Template("car", "xlsx")
	refused(t, err, ballot.CodeRollCounting, "counting")
}
