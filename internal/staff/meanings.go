package staff

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// This file maps the Chinese job titles in an imported staff table to built-in roles. A title is "folded" before it
// is matched, which means normalised by identity.FoldName.

// synonym is a usual name of a built-in post at one level of the unit tree. Its pattern must match the whole title,
// so that 副主任 (deputy director), 主任助理 (assistant) and 原主任 (former director) do not count as 主任
// (director).
type synonym struct {
	level   procedure.Level
	role    procedure.Role
	pattern *regexp.Regexp
}

func whole(pattern string) *regexp.Regexp { return regexp.MustCompile(`^(?:` + pattern + `)$`) }

// headOfOffice follows the name of an office in the title of its head. The bare name of the office means the same.
const headOfOffice = `(办|办公室|科|股)(主任|科长|股长|长|负责人)?`

var synonyms = []synonym{
	{
		level:   procedure.Community,
		role:    procedure.CommunityDirector,
		pattern: whole(`(社区|村)?(居委会?|居民委员会|村?委会|村委|村?民委员会)?主任|村长`),
	},
	{
		level:   procedure.Community,
		role:    procedure.PartySecretary,
		pattern: whole(`(社区|村)?((党委|党?总支部?|党?支部|党组织)?书记|支书)`),
	},
	{
		level:   procedure.Community,
		role:    procedure.Witness,
		pattern: whole(`(社区|村)?([居村][务民]?)?(监委会?|监会|监督委员会|监督委|监委员会)主任|监票人`),
	},
	{level: procedure.Community, role: procedure.OwnersCommittee, pattern: whole(`[^原前副]*(业委会|业主委员会)主任`)},
	{
		level:   procedure.Community,
		role:    procedure.ElectionCommittee,
		pattern: whole(`(社区|村)?([居村]民)?(选委会|选举委员会)主任`),
	},
	{
		level:   procedure.Community,
		role:    procedure.GridWorker,
		pattern: whole(`(社区)?(第?[0-9一二三四五六七八九十]+网格)?(专职|兼职|专属)?网格(员|管理员|长)|第?[0-9一二三四五六七八九十]+网格[员长]`),
	},

	{
		level:   procedure.Street,
		role:    procedure.StreetHead,
		pattern: whole(`(街道|镇|乡)?(办事处|办|(人民)?政府)?(主任|负责人|主要负责人|镇长|乡长)`),
	},
	{
		level:   procedure.Street,
		role:    procedure.StreetOffice,
		pattern: whole(`(街道)?(社区(建设|工作|治理|管理|事务|发展|发展治理)?|社建|社治)` + headOfOffice),
	},
	{
		level:   procedure.Street,
		role:    procedure.StreetParty,
		pattern: whole(`(街道)?(党建|党群|基层党建|组织)(工作)?` + headOfOffice),
	},
	{level: procedure.Street, role: procedure.StreetCounsel, pattern: whole(`(街道|常年)法律顾问|顾问律师`)},
	{level: procedure.Street, role: procedure.PurchaseReview, pattern: whole(`采购审查小组(组长|成员)`)},

	{
		level:   procedure.Department,
		role:    procedure.DepartmentHead,
		pattern: whole(`局长|部长|主任|主席|理事长|(单位|主要)?负责人`),
	},
	{
		level:   procedure.Department,
		role:    procedure.DepartmentClerk,
		pattern: whole(`(业务|准入)?(经办|经办人|经办人员|联络员|联络人)`),
	},
	{
		level:   procedure.Department,
		role:    procedure.AdmissionOffice,
		pattern: whole(`准入(工作)?` + headOfOffice + `|准入办(经办人|工作人员)`),
	},
	{level: procedure.Department, role: procedure.AdmissionMember, pattern: whole(`联审(人|人员|小组成员)`)},
	{level: procedure.Department, role: procedure.JointMeeting, pattern: whole(`联席会议召集人`)},
}

// findSynonym returns the built-in post that a folded title usually means at a level. A title that is not
// held now means none.
func findSynonym(title string, level procedure.Level) (procedure.Role, bool) {
	if notHeld.MatchString(title) {
		return "", false
	}
	for _, s := range synonyms {
		if s.level == level && s.pattern.MatchString(title) {
			return s.role, true
		}
	}
	return "", false
}

var (
	districtLeader = whole(`区?(政府)?(常务)?副?[区县]长|[区县]委(副?书记|常委)|[区县]领导`)
	unitLeader     = regexp.MustCompile(`(书记|主任|局长|部长|镇长|乡长|领导)$`)
	clerk          = regexp.MustCompile(
		`副主任|副书记|工作者|工作人员|社工|干事|专干|科员|办事员|文书|委员|科长|股长|所长|助理`,
	)
	// caseworker matches the titles of those who handle a department's business.
	caseworker = regexp.MustCompile(`(工作人员|干事|专干|科员|办事员|科长|股长)$`)
	// notHeld matches the title of a former or a future holder.
	notHeld = regexp.MustCompile(`^[原前]|退休|[离卸曾拟]任|免职|[上往历]届|候选`)
)

// guessDuty returns the duty of a new custom post for a folded title that names no built-in post. Such a post never
// decides a case and never reads the whole district: it reads its unit's cases, drafts, files for its department, or
// has no duty ("").
func guessDuty(title string, level procedure.Level) procedure.Role {
	switch {
	case notHeld.MatchString(title), districtLeader.MatchString(title):
		return ""
	case (level == procedure.Department || level == procedure.Street) && unitLeader.MatchString(title):
		return procedure.UnitReader
	case level == procedure.Department && caseworker.MatchString(title):
		return procedure.DepartmentClerk
	case clerk.MatchString(title):
		return procedure.Assistant
	}
	return ""
}

// isJobTitle reports whether a heading is the title of a unit's own officer. 分管领导 names somebody of another unit.
func isJobTitle(heading string) bool {
	title := identity.FoldName(heading)
	_, isBuiltIn := findBuiltInRole(title)
	isSynonym := slices.ContainsFunc(synonyms, func(s synonym) bool { return s.pattern.MatchString(title) })
	return isBuiltIn || isSynonym ||
		(!strings.HasSuffix(title, "领导") && (unitLeader.MatchString(title) || clerk.MatchString(title)))
}

var (
	bothPosts = regexp.MustCompile(`[(（]?[“"]?一肩挑[”"]?[)）]?`)
	// concurrent joins two titles of one person: 书记兼主任, 书记/主任, 书记 主任.
	concurrent = regexp.MustCompile(`[(（]兼[)）]|[(（]?兼任?([^职])|[/／+＋]|(书记|主任|委员|局长|部长)\s+`)
	// afterSecretary separates 书记主任, which is written without a mark.
	afterSecretary = regexp.MustCompile(`(书记)((?:社区|村)?(?:居委会?|村委会?|办事处)?副?主任)`)
	// qualifier stands before or behind several titles, and says of them all that they are not held now.
	qualifier = regexp.MustCompile(`^(原任?|[前曾拟]任|上届)|[(（]已?(退休|[离卸拟]任|免职)[)）]$`)
	// noTitle stands in a column of titles and names no post.
	noTitle = whole(`(中共|预备|中共预备)?党员|群众|无|(共青)?团员`)
)

// splitConcurrent returns the titles in one entry of a cell, without those that name no post. An entry with a
// qualifier stays whole.
func splitConcurrent(entry string) (titles []string) {
	if qualifier.MatchString(entry) {
		return []string{entry}
	}
	if bothPosts.ReplaceAllString(entry, "") == "" {
		return []string{"书记", "主任"}
	}

	entry = afterSecretary.ReplaceAllString(bothPosts.ReplaceAllString(entry, ""), "$1、$2")
	for _, title := range identity.Parts(concurrent.ReplaceAllString(entry, "$2、$1")) {
		if !strings.ContainsAny(title, "(（") {
			title = strings.TrimRight(title, ")）")
		}
		if title != "" && !noTitle.MatchString(title) {
			titles = append(titles, title)
		}
	}

	return titles
}

var streetBody = regexp.MustCompile(`^(街道|党工委|办事处|纪工委|人大工委)|[镇乡]长$`)

// hasStreetTitle reports whether one of a row's titles exists only in a street.
func hasStreetTitle(row *spreadsheet.Row) bool {
	return slices.ContainsFunc(identity.Parts(row.Text(postRoles)), func(title string) bool {
		role, _ := findBuiltInRole(title)
		_, inStreet := findSynonym(title, procedure.Street)
		return role.Level() == procedure.Street || streetBody.MatchString(title) ||
			(inStreet && title != "主任" && title != "负责人")
	})
}
