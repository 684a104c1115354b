package ballot

import (
	"regexp"
	"strings"

	"gongzhi/internal/identity"
	"gongzhi/internal/table"
)

var (
	// unsold is what they write there of a home that is the developer's.
	unsold = regexp.MustCompile(`^(未售|未售出|未出售|尚未出售|未销售|待售|在售|库存|开发商|开发商所有|建设单位|建设单位所有)$`)
	// self is what they write for the voter where the only owner votes.
	self = regexp.MustCompile(`^(本人|业主|业主本人|户主|户主本人|同业主|产权人)$`)

	shareNamed = regexp.MustCompile(`[0-9][%％]`)
)

// unnamed reports whether a text names nobody.
func unnamed(name string) bool {
	return identity.Nobody(name) || unsold.MatchString(identity.FoldName(name))
}

// readPeople looks at the columns that name one person each, and takes the words off that only repeat another column.
func (r *rowReader) readPeople() {
	names := identity.FoldName(r.text[fieldNames])
	if unsold.MatchString(names) && r.text[fieldDeveloper] == yesNo[0] {
		r.text[fieldNames] = ""
	}
	if self.MatchString(identity.FoldName(r.text[fieldVoter])) {
		r.text[fieldVoter] = "" // of several owners one is still to be chosen
	}
	for _, f := range []field{fieldVoter, fieldGuardian} {
		if unnamed(r.text[f]) {
			r.blame(f, "“%s”不是姓名，请写出是谁", shorten(r.text[f]))
		}
	}
}

// named reports whether the names of a row name everybody, and blames it if not.
func (r *rowReader) named(names []string) bool {
	for _, name := range names {
		switch {
		case table.Ditto(name):
			r.blame(fieldNames, "有一个姓名写着“%s”，请写出是谁", shorten(name))
		case unsold.MatchString(identity.FoldName(name)):
			r.blame(fieldNames, "“%s”不是姓名；没有卖出的，请在“建设单位所有”一列填“是”", shorten(name))
		case unnamed(name):
			r.blame(fieldNames, "“%s”不是姓名，请写出是谁", shorten(name))
		case identity.AndOthers(name):
			r.blame(fieldNames, "“%s”没有写出每一个人，请逐一写出", shorten(name))
		case shareNamed.MatchString(name):
			r.blame(fieldNames, "“%s”里有份额，请把份额填在“份额”一列", shorten(name))
		case strings.HasSuffix(name, "等") && len([]rune(name)) > 2:
			answer, _ := r.ask(table.Question{
				Row: r.draft.row, Column: r.head(fieldNames), About: "others\n" + name,
				Text:    r.draft.at() + "的“" + shorten(name) + "”，是一个人的姓名，还是另外还有人没有写出？",
				Choices: []table.Choice{{Value: "one", Label: "一个人的姓名"}, {Value: "others", Label: "还有人没有写出"}},
			})
			if answer != "others" {
				continue
			}
			r.blame(fieldNames, "“%s”没有写出每一个人，请逐一写出", shorten(name))
		default:
			continue
		}
		return false
	}
	return true
}
