package staff

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/mozillazg/go-pinyin"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// This file matches each row of an imported staff table to an existing user account, or plans a new account for it.

var loginPattern = regexp.MustCompile(`^[a-z0-9][a-z0-9._-]{1,63}$`)

// vacant is the name in a row for a post that nobody holds.
const vacant = "空缺"

var vacancyText = regexp.MustCompile(`^[(\[【]?((暂时?|岗位)?(空缺|缺额|缺|空)中?|暂未(配备|任命)|未(配备|任命)|待(定|补|补选|配|聘|任命|选举))[)\]】]?$`)

// readVacancy returns vacant for the usual ways to write that a post has no holder, and "" for any other text.
func readVacancy(text string) string {
	if vacancyText.MatchString(text) {
		return vacant
	}
	return ""
}

// findOrAddPerson sets row.user to the account of the row's person, which it adds to the report if it is new. It
// returns false for a row without a person, and for one that it has rejected or left out.
func (r *reader) findOrAddPerson(row *placedRow) bool {
	row.SetText(personName, removePadding(row.Cell(personName).Text))
	name := row.Cell(personName).Text
	written := strings.ToLower(codeText(row.Cell(personLogin)))
	hasTitle := row.Text(postRoles) != ""
	login := written
	if login == "" {
		login = r.identifyPerson(row, name, hasTitle)
	}

	u, there := r.known.Users[login]
	r.untitled[login] = r.untitled[login] || !hasTitle
	updatesContact := func() bool { return there && (r.onlyContacts || hasContact(row.Row)) }
	addsWithoutPost := !there && !r.table.Has[postRoles]
	switch {
	case name == "" && written == "" && !hasTitle:
	case name == "" && written == "" && !r.table.HasIn(row.Row, personName):
		row.LeaveOut("表中无“姓名”列，不创建账号")
	case name == vacant, name == "" && written == "":
		row.LeaveOut("空缺，不创建账号")
	case name == "":
		row.Reject(personName, "请填写姓名")
	case written != "" && !loginPattern.MatchString(written):
		row.Reject(personLogin, "账号须为 2 至 64 个字母、数字、点或连字符；留空则使用姓名拼音")
	case there && !r.known.Own[login]:
		row.Reject(personLogin, "该账号已被使用，请更换")
	case there && !identity.SameName(u.Name, name):
		row.Reject(personLogin, "该账号属于%s", u.Name)
	case u.Disabled && written == "":
		row.LeaveOut("账号 %s 已停用", login)
	case u.Disabled:
		row.Reject(personLogin, "该账号已停用，请先恢复使用")
	case hasTitle || updatesContact() || addsWithoutPost:
		if !there {
			login = r.addAccount(row, written)
		}
		row.user = login
		r.rowUnits[personUnit{login, row.unit.Code}] = true
		r.rowPhones[login] = cmp.Or(r.rowPhones[login], firstMobile(row.Row))
		return true
	case written == "":
		row.LeaveOut("未填写职务")
	default:
		row.Reject(postRoles, "请填写岗位")
	}

	return false
}

// identifyPerson returns the login of the person in a row without one, or "" if the person is new. Where the accounts
// leave that open, it asks the user about a row that could add an account.
func (r *reader) identifyPerson(row *placedRow, name string, hasTitle bool) string {
	login := r.findAccount(row)
	mayAddAccount := name != vacant && (hasTitle || !r.table.Has[postRoles])
	if login != "" || !mayAddAccount {
		return login
	}

	if login = r.askAboutNamesake(row); login != "" {
		return login
	}
	return r.askAboutName(row)
}

// findAccount returns the login of the person in a row without one, or "" if the person is new. It is the namesake with
// the row's phone, or else one with a post in the row's unit, or else one whose first appointment still awaits
// approval. A name alone is no match.
func (r *reader) findAccount(row *placedRow) string {
	name, phone := identity.FoldName(row.Text(personName)), firstMobile(row.Row)
	var inUnit, withoutPost string
	for _, login := range r.loginsByName[name] {
		u := r.known.Users[login]
		known := r.phoneOf(login)
		_, isOld := r.before.Users[login]
		switch {
		case phone != "" && phone == known:
			return login
		case phone != "" && known != "" && slices.Contains(r.phonesByName[name], known):
			// The table lists this namesake in another row, with the other number.
		case r.rowUnits[personUnit{login, row.unit.Code}] ||
			slices.ContainsFunc(u.Posts, func(p record.Post) bool { return p.Unit == row.unit.Code }):
			if inUnit == "" || r.known.Users[inUnit].Disabled {
				inUnit = login
			}
		case isOld && len(u.Posts) == 0 && u.PasswordGiven &&
			strings.TrimRight(login, "0123456789") == spellName(u.Name):
			withoutPost = cmp.Or(withoutPost, login)
		}
	}

	return cmp.Or(inUnit, withoutPost)
}

// askAboutNamesake marks a row whose person has the name of an account, unless their phones differ. It returns that
// account's login if the user says that they are one person, and otherwise "". An administrator has set up his account
// before any table, so the only person of his name is taken to be him.
func (r *reader) askAboutNamesake(row *placedRow) string {
	name := row.Text(personName)
	namesakes := r.loginsByName[identity.FoldName(name)]
	if len(namesakes) == 0 || (firstMobile(row.Row) != "" && r.phoneOf(namesakes[0]) != "") {
		return ""
	}

	const same, other = "same", "other"
	login, assumed := namesakes[0], other
	if len(namesakes) == 1 && r.onlyAdministers(login) && r.isOnePerson(row) {
		assumed = same
	}

	answer, _ := r.table.AskAbout(row.Row, spreadsheet.Question{
		Row:     row.Number,
		Column:  r.table.Head(personName),
		Default: assumed,
		About:   "namesake\n" + login + "\n" + row.unit.Code,
		Text:    "已有同名人员" + name + "（" + login + "），请确认是否为同一人。",
		Choices: []spreadsheet.Choice{{Value: other, Label: "否，另建账号"}, {Value: same, Label: "是，使用账号 " + login}},
	})
	if answer != same {
		return ""
	}

	return login
}

// onlyAdministers reports whether an account has no other post than that of an administrator.
func (r *reader) onlyAdministers(login string) bool {
	posts := r.before.Users[login].Posts
	return len(posts) > 0 && !slices.ContainsFunc(posts, func(p record.Post) bool { return p.Role != procedure.Admin })
}

// isOnePerson reports whether all rows with the name of this one are about one person: they have its phone or its unit.
func (r *reader) isOnePerson(row *placedRow) bool {
	phone := firstMobile(row.Row)
	return !slices.ContainsFunc(r.table.Rows, func(o *spreadsheet.Row) bool {
		if !identity.SameName(o.Text(personName), row.Text(personName)) {
			return false
		}
		return firstMobile(o) != phone || (phone == "" && !nameSameUnit(o, row.Row))
	})
}

func nameSameUnit(a, b *spreadsheet.Row) bool {
	return !slices.ContainsFunc([]int{unitName, unitStreet, unitCommunity}, func(c int) bool {
		return a.Text(c) != b.Text(c)
	})
}

// paddedName is a short Chinese name with spaces that align it with longer ones.
var paddedName = regexp.MustCompile(`^(\p{Han}[\s\p{Zs}]*){2,3}$`)

// removePadding returns 杨平 for 杨  平, and any other name as it is.
func removePadding(name string) string {
	if paddedName.MatchString(name) {
		return strings.Join(strings.Fields(name), "")
	}
	return name
}

// phoneOf returns the mobile number that the table has given an account so far, or else its stored one.
func (r *reader) phoneOf(login string) string {
	return cmp.Or(r.rowPhones[login], r.known.Contacts[login].Phone)
}

// personUnit says that a row of the table puts an account in a unit.
type personUnit struct{ login, unit string }

// addAccount adds the account of a row's person to the report, and returns its login: written, or else the first free
// one that spells the name.
func (r *reader) addAccount(row *placedRow, written string) string {
	name, login := row.Cell(personName).Text, written
	for n := 1; login == ""; n++ {
		candidate := spellName(name)
		if n > 1 {
			candidate += strconv.Itoa(n)
		}
		if _, taken := r.known.Users[candidate]; !taken && !r.written[cellValue{personLogin, candidate}] {
			login = candidate
		}
	}

	key := identity.FoldName(name)
	u := record.User{ID: login, Name: name, PasswordGiven: true}
	r.Users, r.loginsByName[key] = append(r.Users, u), append(r.loginsByName[key], login)
	r.known.Users[login], r.known.Own[login] = u, true
	return login
}

// surnames are read otherwise than the same characters in other words.
var surnames = map[string]string{
	"曾": "zeng", "单": "shan", "解": "xie", "仇": "qiu", "区": "ou", "朴": "piao", "查": "zha", "乐": "yue",
	"覃": "qin", "翟": "zhai", "盖": "ge", "缪": "miao", "种": "chong", "召": "shao", "折": "she", "秘": "bi",
	"繁": "po", "员": "yun", "隗": "wei", "沈": "shen", "尉迟": "yuchi", "长孙": "zhangsun",
	"都": "du", "薄": "bo", "卜": "bu", "阚": "kan", "么": "yao", "粘": "nian", "乜": "nie", "万俟": "moqi",
}

// givenNames spells the characters that are read otherwise in a given name than in most words.
var givenNames = strings.NewReplacer("长", "chang", "晟", "sheng", "泊", "bo", "靓", "liang")

// spellName returns a name in pinyin without tones, as a login: 曾志强 is zengzhiqiang. A login appears in every record
// and is never erased, so it is not made from the phone number, which is stored encrypted and shown to few.
func spellName(name string) string {
	name, spelled := identity.FoldName(name), ""
	for surname, reading := range surnames {
		if given, found := strings.CutPrefix(name, surname); found && spelled == "" {
			name, spelled = given, reading
		}
	}

	spelled += strings.Join(pinyin.LazyPinyin(givenNames.Replace(name), pinyin.Args{
		Fallback: func(c rune, _ pinyin.Args) []string { return []string{string(c)} },
	}), "")

	spelled = strings.Map(func(c rune) rune {
		if c > unicode.MaxASCII || !unicode.IsLetter(c) {
			return -1
		}
		return c
	}, spelled)
	if len(spelled) < 2 {
		return "user"
	}

	return spelled[:min(len(spelled), 40)]
}

// firstMobile returns the first mobile number of a row, or "".
func firstMobile(row *spreadsheet.Row) string {
	if numbers := record.Mobiles(row.Text(personPhone)); len(numbers) > 0 {
		return numbers[0]
	}
	return ""
}
