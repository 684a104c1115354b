package staff

import (
	"regexp"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
)

// These patterns recognise the kind of an organisational unit by its Chinese name, after identity.FoldName. A
// district (区) has departments and streets (街道) or towns (镇), which in turn have communities (社区) or villages
// (村).
var (
	// bodySuffix matches the ending that names the governing body of a street or a community. For example,
	// 梧桐里街道办事处 (the office of Wutongli Street) is the same unit as 梧桐里街道.
	bodySuffix = regexp.MustCompile(`(街道|镇|乡)(?:办事处|办|人民政府|政府|党工委|机关|本级)$|(社区|村)(?:居民委员会|居委会|村民委员会|村委会|民委员会|委会)$`)
	// groupName matches a name that is neither a unit nor an office, because it groups units or means the unit
	// itself.
	groupName = regexp.MustCompile(
		`^((各|全区|所辖|辖区|下属)?(街道|乡镇|镇街|镇|乡|社区|村|村居)+|区[直级属](部门|单位|机关)?|部门|` +
			`(街道|镇|局|部|社区)?(机关|本级|办事处|党工委|党工委办事处|党政|两委|班子|领导|成员)+|街道办|[镇乡](党委|人民政府|政府|机关)+)$`,
	)

	communityName  = regexp.MustCompile(`.(社区|村|嘎查)$|..(居委会|居民委员会)$`)
	streetName     = regexp.MustCompile(`.(街道|镇|乡|苏木)$`)
	districtName   = regexp.MustCompile(`^.{1,8}[^社小园片景辖校厂矿][区县旗]$`)
	departmentName = regexp.MustCompile(`.(部|委|联|委员会|法院|检察院|总工会|政府办)$`)
	// districtBody is the name of a department that says whose it is.
	districtBody = regexp.MustCompile(`^(中共|共青团|团)?[区县市]..|^(团区委|团县委|区委|县委)$`)

	// streetAndRest splits 东湖街道新华社区 and 东湖街道社区办; townAndVillage splits 石门镇新华村,
	// communityAndRest 新华社区党委.
	streetAndRest    = regexp.MustCompile(`^(.+?街道(?:办事处)?)(.{2,})$`)
	communityAndRest = regexp.MustCompile(`^([^区县市].+?社区)(.{2,})$`)
	townAndVillage   = regexp.MustCompile(`^(.{2,4}?[镇乡])(.{2,}(?:社区|村))$`)
)

// districtNames are the folded names of the districts that an administrator governs.
type districtNames []string

func listDistrictNames(known Known) (names districtNames) {
	for _, u := range known.Units {
		if u.Level == procedure.District && strings.HasPrefix(u.Path, known.Area) {
			names = append(names, identity.FoldName(u.Name))
		}
	}
	return names
}

// unitKey returns a name for matching, without the body's suffix and the district: 梧桐里街道办事处 is 梧桐里街道,
// 溪湾区财政局 is 财政局.
func (districts districtNames) unitKey(name string) string {
	name = trimBodySuffix(identity.FoldName(name))
	name = strings.Replace(name, "人民政府", "政府", 1)
	if short, found := strings.CutSuffix(name, "办公室"); found && short != "" {
		name = short + "办"
	}
	for _, district := range districts {
		if own, found := strings.CutPrefix(name, district); found && own != "" {
			return strings.TrimPrefix(own, "区")
		}
	}
	return strings.TrimPrefix(name, "区")
}

func trimBodySuffix(name string) string { return bodySuffix.ReplaceAllString(name, "$1$2") }

// levelByName returns the level that the name of a new unit shows, or "" for an office or an unknown name. withinUnit
// means that the name stands below a unit, where 武装部 is an office and no department.
func levelByName(name string, withinUnit bool) procedure.Level {
	name = trimBodySuffix(identity.FoldName(name))
	switch {
	case communityName.MatchString(name):
		return procedure.Community
	case streetName.MatchString(name):
		return procedure.Street
	case districtName.MatchString(name) && !endsWith(name, "开发区", "经开区", "高新区", "工业区"):
		return procedure.District
	case districtBody.MatchString(name), strings.HasSuffix(name, "局"), !withinUnit && departmentName.MatchString(name):
		return procedure.Department
	}
	return ""
}

// guessUnit returns the name of a sheet or section if it looks like that of a unit, and "" otherwise.
func guessUnit(_, title string) string {
	if levelByName(title, false) == "" || groupName.MatchString(identity.FoldName(title)) {
		return ""
	}
	return title
}

var (
	// rosterWords follow the name of a unit or of a kind of units in a title: 街道社区工作人员花名册.
	rosterWords = regexp.MustCompile(`(工作人员|工作者|联络人员|联络员|人员|干部|职工|两委|班子|成员|网格员|花名册|名册|名单|通讯录|信息|情况|登记|汇总|一览|表)+$`)
	// levelWords name no single unit: 区直部门, 街道和社区.
	levelWords = regexp.MustCompile(
		`^(.{1,4}[区县])?(各|和|及|区?[直级属]|区|部门|单位|机关|街道|乡镇|镇街|镇|社区|村)*$`,
	)
)

// isPartTitle reports whether the title of a sheet or section says no more than whose staff follows.
func isPartTitle(title string) bool {
	name := rosterWords.ReplaceAllString(identity.FoldName(title), "")
	return levelWords.MatchString(name) ||
		groupName.MatchString(name) ||
		levelByName(name, false) != "" ||
		officeName.MatchString(name)
}

// titleStart is what precedes a unit's name in a title: a number, a year, the city and the district.
const titleStart = `^(?:附件)?[0-9一二三四五六七八九十]*(?:[、.．]|年度?)?(?:[0-9]{4}年度?)?(?:中共)?(?:\p{Han}{2,3}市)?(?:\p{Han}{1,3}[^社][区县])?`

// The names of new units in a title. Words such as 各 and 和 show that it speaks of several.
var (
	titledStreet = regexp.MustCompile(
		titleStart + `([^各全区县和及与的乡城\P{Han}][^各区县和及与的\P{Han}]{0,4}[^区县乡城村\P{Han}](?:街道|镇))`,
	)
	titledCommunity = regexp.MustCompile(
		titleStart + `(?:\p{Han}{2,6}(?:街道|镇))?([^各全区县及与的街镇道度\P{Han}]{2,5}社区)(?:$|工作人员|[^工])`,
	)
	titledDepartment = regexp.MustCompile(titleStart + `区?([^各全区县\P{Han}]{2,12}?局)`)
)
