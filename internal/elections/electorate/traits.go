package electorate

import (
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gongzhi/internal/spreadsheet"
)

// Traits are the voter attributes used in statistics (统计). Their columns are optional; a missing value stays empty
// and is never guessed.
type Traits struct {
	Sex    string `json:"sex,omitempty"`    // female or male
	Party  string `json:"party,omitempty"`  // member of the Communist Party, or none
	People string `json:"people,omitempty"` // minority or han
}

// Composition counts the voters who are women, Party members and of an ethnic minority (少数民族), and for each trait
// those for whom it is unknown.
type Composition struct {
	Voters                         int
	Women, Party, Minority         int
	SexOpen, PartyOpen, PeopleOpen int
}

// Add adds to c's counts n voters who all have the traits t.
func (c *Composition) Add(t Traits, n int) {
	c.Voters += n
	for _, f := range []struct {
		value, counted string
		is, open       *int
	}{
		{value: t.Sex, counted: female, is: &c.Women, open: &c.SexOpen},
		{value: t.Party, counted: member, is: &c.Party, open: &c.PartyOpen},
		{value: t.People, counted: minority, is: &c.Minority, open: &c.PeopleOpen},
	} {
		switch f.value {
		case f.counted:
			*f.is += n
		case "":
			*f.open += n
		}
	}
}

const (
	female   = "female"
	member   = "member"
	minority = "minority"
)

// traitWords maps the words that tables use to the values of each trait. Any other word leaves the trait unknown.
var traitWords = map[int]map[string][]string{
	colSex: {female: {"女", "女性"}, "male": {"男", "男性"}},
	colParty: {
		member: {"中共党员", "中共预备党员", "中国共产党党员", "中国共产党预备党员", "党员", "预备党员", "是"},
		"none": {
			"群众", "共青团员", "团员", "无党派人士", "无党派民主人士", "民主党派", "民革党员", "民盟盟员", "民建会员",
			"民进会员", "农工党党员", "致公党党员", "九三学社社员", "台盟盟员", "非党员", "否",
		},
	},
	colPeople: {"han": {"汉"}, minority: strings.Fields(minorities)},
}

// minorities are the 55 of GB/T 3304, without 族.
const minorities = "蒙古 回 藏 维吾尔 苗 彝 壮 布依 朝鲜 满 侗 瑶 白 土家 哈尼 哈萨克 傣 黎 傈僳 佤 畲 高山 拉祜 水 东乡 纳西 景颇 柯尔克孜 土 达斡尔 仫佬 羌 " +
	"布朗 撒拉 毛南 仡佬 锡伯 阿昌 普米 塔吉克 怒 乌孜别克 俄罗斯 鄂温克 德昂 保安 裕固 京 塔塔尔 独龙 鄂伦春 赫哲 门巴 珞巴 基诺"

// readTraits returns the traits in a row. An unknown word is never an error, because traits are only for statistics.
func readTraits(row *spreadsheet.Row) Traits {
	read := func(col int) string {
		text := strings.TrimSpace(norm.NFKC.String(row.Cell(col).Text))
		if col == colPeople {
			text = strings.TrimSuffix(text, "族")
		}
		for value, words := range traitWords[col] {
			if slices.Contains(words, text) {
				return value
			}
		}
		return ""
	}
	return Traits{Sex: read(colSex), Party: read(colParty), People: read(colPeople)}
}
