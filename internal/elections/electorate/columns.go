package electorate

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/roll"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// This file defines the columns of the spreadsheet from which a voters' roll is imported.

// The columns, in the order of the template.
const (
	colName = iota
	colID
	colBorn
	colGroup
	colEstate
	colBuilding
	colStair
	colFloor
	colRoom
	colKind
	colWish
	colSince
	colDeprived
	colSex
	colPeople
	colParty
	colSettled
	colAddress
	colAge
	colHousehold
	colEducation
)

// MaxBytes is the largest file that Read reads.
const MaxBytes = 10 << 20

var places = roll.Places{
	Estate:   colEstate,
	Building: colBuilding,
	Stair:    colStair,
	Floor:    colFloor,
	Room:     colRoom,
	Address:  colAddress,
}

var spec = spreadsheet.Spec{
	Name:    "选民名单",
	Code:    "electorate",
	Subject: colName,
	Partial: true,
	Columns: rollImportColumns(),
	Place:   []int{colBuilding, colStair, colAddress, colRoom},
	Limits:  spreadsheet.Limits{File: MaxBytes, Unpacked: 64 << 20, Rows: 100_000, Columns: 64},
}

func rollImportColumns() []spreadsheet.Column {
	all := []spreadsheet.Column{
		colName: {
			Head:     "姓名",
			Kind:     spreadsheet.Name,
			Required: true,
			Max:      30,
			Note:     "每人一行",
			Example:  "示例-陈一",
			Also:     []string{"选民姓名", "居民姓名", "户代表姓名", "居民代表姓名", "选民", "户代表", "居民代表"},
		},
		colID:   roll.Document,
		colBorn: roll.Born,
		colAge:  roll.Age,
		colGroup: {
			Head:     "居民小组",
			Required: true,
			Max:      30,
			PerSheet: true,
			Sparse:   true,
			Note:     "名单按小组张贴",
			Example:  "1组",
			Like:     regexp.MustCompile(`^(所[属在])?((居民|村民|选民)?小组|网格)(名称|编?号)?$`),
			Assume:   "全社区",
			Guess:    roll.TitledBy(`[0-9一二三四五六七八九十]+((居民|村民|选民)?小?组|网格)`),
			Also:     []string{"小组", "组别", "所在小组", "居民小组名称", "网格", "所在网格", "组"},
		},
		colEstate:   roll.Estate,
		colBuilding: roll.Building,
		colStair:    roll.Stair,
		colFloor:    roll.Floor,
		colRoom:     roll.Room,
		colAddress:  roll.Address,
		colKind: {
			Head:     "类别",
			Kind:     spreadsheet.Word,
			Required: true,
			Max:      30,
			Words:    []string{Local.Label(), Resident.Label(), Worker.Label()},
			Note:     "社区工作者指户籍不在本社区、申请参加选举的工作人员",
			Example:  Local.Label(),
			Also:     []string{"选民类别", "人员类别", "户籍类别", "居民类别", "登记类别"},
			Guess:    guessKind,
			Later:    &spreadsheet.Later{Heads: []string{"户籍情况", "户口情况"}, Means: readKindWithRemark},
			Means: spreadsheet.Synonyms(map[string]string{
				Local.Label():    "户籍 本地 户籍居民 户籍人口 常住户籍 本社区户籍 人户一致",
				Resident.Label(): "非户籍 常住 外来 流动人口 非户籍居民 非本地户籍 外来人口 非户籍常住居民",
				Worker.Label():   "社工 工作者 社区工作人员",
			}),
		},
		colWish: spreadsheet.YesNo(spreadsheet.Column{
			Head:    "登记参选",
			Max:     30,
			Note:    "本人表示愿意参加选举的填“是”；无此列时，名单所列人员均视为已登记",
			Example: spreadsheet.Yes,
			Assume:  spreadsheet.Yes,
			Also: []string{
				"是否登记", "是否参选", "参选意愿", "是否参加选举", "愿意参加选举", "登记日期", "参选登记日期",
				"是否愿意参加", "是否登记参选",
			},
			Labels: map[string]string{spreadsheet.Yes: "已登记参选", spreadsheet.No: "未登记，不列入"},
		}, "已登记 愿意 参加", "未登记 不愿意 不参加"),
		colSince: {
			Head:    "到社区工作日期",
			Kind:    spreadsheet.Day,
			Max:     30,
			Note:    "仅社区工作者填写",
			Example: "2025-03-01",
			Also:    []string{"入职日期", "到岗日期", "到社区工作时间", "参加工作日期", "入职时间"},
		},
		colDeprived: spreadsheet.YesNo(spreadsheet.Column{
			Head:    "被剥夺政治权利",
			Max:     10,
			Note:    "不填视为“否”",
			Example: spreadsheet.No,
			Assume:  spreadsheet.No,
			Also:    []string{"剥夺政治权利", "是否剥夺政治权利", "是否被剥夺政治权利", "剥权"},
			Labels:  map[string]string{spreadsheet.Yes: "被剥夺政治权利，不列入", spreadsheet.No: "未被剥夺"},
		}, "有", "无 没有"),
		colHousehold: {
			Head:  "户号",
			Kind:  spreadsheet.Ignored,
			Extra: true,
			Also:  []string{"户编号", "户口簿号", "家庭编号"},
		},
		colSex: {
			Head:    "性别",
			Kind:    spreadsheet.Ignored,
			Note:    "仅用于统计，选填；民族、政治面貌同此",
			Example: "女",
		},
		colPeople: {Head: "民族", Kind: spreadsheet.Ignored, Example: "汉族"},
		colParty: {
			Head:    "政治面貌",
			Kind:    spreadsheet.Ignored,
			Example: "群众",
			Also:    []string{"是否党员", "是否中共党员"},
		},
		colEducation: {
			Head:  "文化程度",
			Kind:  spreadsheet.Ignored,
			Extra: true,
			Also:  []string{"学历", "最高学历", "教育程度", "受教育程度"},
		},
		colSettled: {
			Head:    "到社区居住日期",
			Kind:    spreadsheet.Day,
			Max:     30,
			Note:    "本地对居住时间有要求时，户籍不在本社区的居民须填写此列",
			Example: "2024-06-01",
			Also:    []string{"入住日期", "入住时间", "居住起始日期", "开始居住日期", "到社区居住时间"},
		},
	}

	id := &all[colID]
	born := &all[colBorn]
	wish := &all[colWish]
	id.Required = true
	id.Note = "完整号码用于核对年龄和重复登记，核对后隐去出生日期"
	id.Example = "990101196103020011"
	id.Waiver = roll.NoNumbers
	born.Extra = false
	born.Note = "证件号码完整的，无需填写"
	born.Example = "1961-03-02"
	all[colFloor].Extra, all[colRoom].Note = true, "由户代表选举的，须填写具体房号"
	words := wish.Means

	wish.Means = func(text string) string {
		if isAnyDate(text) {
			return spreadsheet.Yes // the day on which a person came to register
		}
		return words(text)
	}
	return all
}

// isAnyDate reports whether a text is a date, with or without its year and time: 10月12日, 10.13, 2026-10-12 09:30.
func isAnyDate(text string) bool {
	hasParts := strings.ContainsAny(strings.Trim(text, "./-"), "./-月日") || len(text) >= len("1012")
	if hasParts && strings.ContainsAny(text, "123456789") && strings.Trim(text, "0123456789./-:年月日号上下午") == "" {
		return true
	}
	_, why := spreadsheet.Cell{Text: text}.Day()
	return why == ""
}

// specFor returns the Spec of a roll for an election. The kind of voter is asked for only where it
// decides who may vote.
func specFor(o Occasion) spreadsheet.Spec {
	s := spec
	s.Community = o.Community
	s.Everyone = o.Mode == rules.AllVoters
	s.Columns = slices.Clone(spec.Columns)
	if o.Residence == 0 {
		s.Columns[colKind].Assume = Local.Label()
	}
	return s
}

var (
	// localHeading asks whether a person's household is registered here.
	localHeading = regexp.MustCompile(
		`^(是否[为是]?本(社区|地|辖区|村)(户籍|户口)|是否户籍(人口|居民)?|户[籍口]是否在本(社区|地|辖区))$`,
	)
	// nonLocalTitle is the title of a roll of those who are registered elsewhere.
	nonLocalTitle = regexp.MustCompile(`非(本社区|本地)?户籍|流动人口|外来`)
	// localSentence and residentSentence say in full where a person is registered and where they live.
	localSentence    = regexp.MustCompile(`^户[籍口]在本[社区村辖地的居民人员]*([,，、且并但也]*([不未在本社区村辖地]|在外)*(居住|常住)[在本外社区村辖地的居民人员]*)?$`)
	residentSentence = regexp.MustCompile(
		`^户[籍口]不在本[社区村辖地,，、且并但在本]*(居住|常住)[在本社区村辖满一半个月年以上的居民人员0-9]*$`,
	)
	residentWithRemark = regexp.MustCompile(`^常住(居民|人口)?\((户[籍口]不在本(社区|地|辖区)|非本(社区|地)户[籍口])\)$`)
	kindPhrases        = spreadsheet.Synonyms(map[string]string{
		Local.Label():    "户在人在 人在户在 户在人不在 户在人在居民 本社区 本辖区 本地户口 常住人口",
		Resident.Label(): "人在户不在 非本社区户籍 外地户籍 外省户籍 暂住人口 寄住人口",
	})
)

// readKindWithRemark reads a kind of voter that is explained in brackets: 常住（户籍不在本社区）.
func readKindWithRemark(text string) string {
	if residentWithRemark.MatchString(text) {
		return Resident.Label()
	}
	return ""
}

// guessKind suggests the kind of voter from the phrases of household registers, from a column of yes or no,
// and from a title.
func guessKind(head, text string) string {
	switch {
	case head == "" && nonLocalTitle.MatchString(text) && strings.Count(text, "户籍") < 2:
		return Resident.Label()
	case localSentence.MatchString(text):
		return Local.Label()
	case residentSentence.MatchString(text):
		return Resident.Label()
	case localHeading.MatchString(head):
		return map[string]string{spreadsheet.Yes: Local.Label(), spreadsheet.No: Resident.Label()}[text]
	}
	return kindPhrases(text)
}

// Template returns an empty roll to fill in and import. format is "xlsx" or "csv".
func Template(format string) ([]byte, error) { return spreadsheet.Template(spec, format) }
