package staff

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// This file converts the company directory of the messenger WeCom (企业微信) or DingTalk (钉钉) into a staff table
// that can be imported.

// Listed is a person in one department of the directory of 企业微信 or 钉钉.
type Listed struct {
	Account, Name, Title, Phone, Mail string
	Department                        []string // names from the top down
	Main, Closed                      bool
}

// DirectoryTable is a directory converted to a staff table. For existing accounts the table only supplies contact
// details. It never gives them a post, and closes none of them.
type DirectoryTable struct {
	People  int             `json:"people" doc:"the number of people in the directory"`
	Phones  int             `json:"phones" doc:"the number of people whose mobile number the directory gives"`
	Closed  int             `json:"closed" doc:"the number of people in the directory who are disabled or have left"`
	Rows    int             `json:"rows" doc:"the number of rows of the table"`
	Table   []byte          `json:"table,omitempty" doc:"an .xlsx file for the staff import; absent without rows"`
	Rest    []byte          `json:"rest,omitempty" doc:"an .xlsx file of those who are left out, to complete and import"`
	Left    []DirectoryNote `json:"left" doc:"the people who are left out"`
	Check   []DirectoryNote `json:"check" doc:"the people who are in the table on an assumption"`
	Missing []DirectoryNote `json:"missing" doc:"the accounts in use whose workplace account is closed or not in the directory"`
}

// DirectoryNote is a remark about one person.
type DirectoryNote struct {
	Name    string `json:"name"`
	Account string `json:"account"`
	Why     string `json:"why"`
}

type entry struct {
	Listed
	departments            [][]string // the main one first
	units                  []record.Unit
	unit                   record.Unit
	login                  string
	isNew                  bool
	assumption, whyLeftOut string
}

type directory struct {
	known          Known
	districts      districtNames
	units          map[string][]record.Unit // governed and in use, by unitKey
	users          map[string][]record.User // governed, by folded name
	loginByAccount map[string]string        // logins, by workplace account in lower case
	newLogins      map[string]bool
}

// maxDirectoryRows leaves room for the heading within the limit of a staff table.
const maxDirectoryRows = 2990

// FromDirectory converts the directory of 企业微信 or 钉钉 into a staff table to import, matching its people with
// existing units and accounts. People who cannot be matched go into a second table.
func FromDirectory(ctx context.Context, listed []Listed, known Known) (DirectoryTable, error) {
	d := indexKnownStaff(known)
	out := DirectoryTable{Left: []DirectoryNote{}, Check: []DirectoryNote{}}
	people := mergeByAccount(listed)
	out.People, out.Missing = len(people), d.findMissingAccounts(people)

	people = slices.DeleteFunc(people, func(e *entry) bool { return e.Closed })
	out.Closed = out.People - len(people)
	claims := map[string][]*entry{}
	for _, e := range people {
		if e.Phone != "" {
			out.Phones++
		}
		d.matchAccount(e)
		if e.whyLeftOut == "" && !e.isNew && d.loginByAccount[strings.ToLower(e.Account)] == "" {
			claims[e.login] = append(claims[e.login], e)
		}
	}

	for login, rivals := range claims {
		for _, e := range rivals {
			if len(rivals) > 1 {
				e.login, e.whyLeftOut = "", fmt.Sprintf("通讯录中有 %d 人可能对应账号 %s，请核实后填写",
					len(rivals), login)
			}
		}
	}

	rows, err := d.importableRows(ctx, people)
	if err != nil {
		return out, err
	}

	var rest []*entry
	for _, e := range people {
		if e.whyLeftOut != "" {
			rest, out.Left = append(rest, e), append(out.Left, DirectoryNote{
				Name:    e.Name,
				Account: e.Account,
				Why:     e.whyLeftOut,
			})
		} else if e.assumption != "" {
			out.Check = append(out.Check, DirectoryNote{Name: e.Name, Account: e.Account, Why: e.assumption})
		}
	}

	out.Rows = len(rows)
	if out.Table, err = d.writeWorkbook(rows, false); err != nil {
		return out, err
	}
	out.Rest, err = d.writeWorkbook(rest, true)
	return out, err
}

func indexKnownStaff(known Known) *directory {
	d := &directory{
		known:          known,
		units:          map[string][]record.Unit{},
		users:          map[string][]record.User{},
		loginByAccount: map[string]string{},
		newLogins:      map[string]bool{},
	}

	d.districts = listDistrictNames(known)
	for _, u := range known.Units {
		if !u.Disabled && u.MergedInto == "" && strings.HasPrefix(u.Path, known.Area) {
			for _, name := range slices.Compact([]string{
				d.districts.unitKey(u.Name),
				d.districts.unitKey(u.Plain().Name),
			}) {
				d.units[name] = append(d.units[name], u)
			}
		}
	}

	for _, login := range slices.Sorted(maps.Keys(known.Users)) {
		if known.Own[login] {
			u := known.Users[login]
			d.users[identity.FoldName(u.Name)] = append(d.users[identity.FoldName(u.Name)], u)
		}
		if account := known.Contacts[login].Workplace; account != "" {
			d.loginByAccount[strings.ToLower(account)] = login
		}
	}

	return d
}

// mergeByAccount returns one entry for each workplace account, with all of that person's departments,
// the main one first.
func mergeByAccount(listed []Listed) (people []*entry) {
	byAccount := map[string]*entry{}
	for _, l := range listed {
		e := byAccount[strings.ToLower(l.Account)]
		if e == nil {
			e = &entry{Listed: l}
			byAccount[strings.ToLower(l.Account)], people = e, append(people, e)
		}
		at := len(e.departments)
		if l.Main {
			at = 0
		}
		e.departments = slices.Insert(e.departments, at, l.Department)
	}
	return people
}

// findMissingAccounts lists the enabled users whom the administrator governs and whose workplace account is closed or
// absent from people.
func (d *directory) findMissingAccounts(people []*entry) []DirectoryNote {
	closed := slicex.Index(people, func(e *entry) (string, bool) { return strings.ToLower(e.Account), e.Closed })
	notes := []DirectoryNote{}
	for _, account := range slices.Sorted(maps.Keys(d.loginByAccount)) {
		u := d.known.Users[d.loginByAccount[account]]
		isClosed, listed := closed[account]
		why := "通讯录中无此人"
		if d.known.Own[u.ID] && !u.Disabled && (isClosed || !listed) {
			if isClosed {
				why = "通讯录中已停用或已退出"
			}
			notes = append(notes, DirectoryNote{
				Name:    u.Name,
				Account: d.known.Contacts[u.ID].Workplace,
				Why:     why + "，本系统的账号 " + u.ID + " 仍在使用",
			})
		}
	}

	return notes
}

// unitOf returns the unit that a department path of the directory names or lies within. Parent departments decide
// between units of the same name.
func (d *directory) unitOf(path []string) (record.Unit, bool) {
	for i, name := range slices.Backward(path) {
		found := d.units[d.districts.unitKey(name)]
		// The nearest department above that is a street must be the unit's street.
		for _, above := range slices.Backward(path[:i]) {
			key := d.districts.unitKey(above)
			streets := d.units[key]
			if (len(streets) == 1 && streets[0].Level == procedure.Street) || endsWith(key, "街道", "镇", "乡") {
				found = slices.DeleteFunc(slices.Clone(found), func(u record.Unit) bool {
					return !slices.ContainsFunc(streets, func(s record.Unit) bool { return s.Code == u.Parent })
				})
				break
			}
		}
		switch {
		case len(found) == 1: // below a district or a city lie units of their own, not offices
			return found[0], i == len(path)-1 ||
				(found[0].Level != procedure.District && found[0].Level != procedure.City)
		case len(found) > 1 || endsWith(name, "社区", "村", "居委会", "村委会", "委员会", "街道", "办事处", "镇", "乡"):
			return record.Unit{}, false
		}
	}
	return record.Unit{}, false
}

func endsWith(name string, endings ...string) bool {
	return slices.ContainsFunc(endings, func(e string) bool { return strings.HasSuffix(name, e) })
}

// matchAccount sets e.units and e.login (of an existing user or a new one), or e.whyLeftOut. A user matches by
// workplace account, or else by name together with phone number or unit. A name alone is no match, because the
// workplace account can then sign in as that user.
func (d *directory) matchAccount(e *entry) {
	for _, path := range e.departments {
		u, found := d.unitOf(path)
		if found && !slices.ContainsFunc(e.units, func(known record.Unit) bool { return known.Code == u.Code }) {
			e.units = append(e.units, u)
		}
	}

	if len(e.units) > 0 {
		e.unit = e.units[0]
	}
	if login := d.loginByAccount[strings.ToLower(e.Account)]; login != "" {
		d.useExistingAccount(e, d.known.Users[login])
		return
	}

	namesakes := slices.DeleteFunc(slices.Clone(d.users[identity.FoldName(e.Name)]), func(u record.User) bool {
		return !d.mayBeSamePerson(e, u)
	})

	how, same := "手机号", slices.DeleteFunc(slices.Clone(namesakes), func(u record.User) bool {
		return !slices.Contains(record.Mobiles(e.Phone), d.known.Contacts[u.ID].Phone)
	})
	if len(same) == 0 {
		how, same = "单位", slices.DeleteFunc(slices.Clone(namesakes), func(u record.User) bool {
			return !e.sharesUnitWith(u)
		})
	}

	switch {
	case len(same) == 1 && d.known.Contacts[same[0].ID].Workplace != "":
		e.whyLeftOut = fmt.Sprintf("同名账号 %s 已关联通讯录账号 %s。如为同一人，请在该账号中修改",
			same[0].ID, d.known.Contacts[same[0].ID].Workplace)
	case len(same) == 1:
		d.useExistingAccount(e, same[0])
		e.assumption = fmt.Sprintf("已按姓名和%s匹配现有账号 %s，导入后此人可登录该账号", how, same[0].ID)
	case len(namesakes) > 0:
		e.whyLeftOut = fmt.Sprintf("本系统已有同名账号 %s，无法确定是否为同一人", namesakes[0].ID)
	default:
		d.planNewAccount(e)
	}
}

// mayBeSamePerson reports whether a namesake may be this person. One in another unit with another
// workplace account is not.
func (d *directory) mayBeSamePerson(e *entry, u record.User) bool {
	return d.known.Contacts[u.ID].Workplace == "" || e.sharesUnitWith(u)
}

// sharesUnitWith reports whether u has a post in one of the entry's units.
func (e *entry) sharesUnitWith(u record.User) bool {
	return slices.ContainsFunc(u.Posts, func(p record.Post) bool {
		return slices.ContainsFunc(e.units, func(unit record.Unit) bool { return unit.Code == p.Unit })
	})
}

// useExistingAccount sets e's login, name and unit from u, and notes in e.assumption if the name or unit differs. It
// sets e.whyLeftOut if the administrator does not govern u, or if no unit is known.
func (d *directory) useExistingAccount(e *entry, u record.User) {
	if !d.known.Own[u.ID] {
		e.whyLeftOut = "已用于您管理范围以外的账号"
		return
	}

	if !identity.SameName(e.Name, u.Name) {
		e.assumption = "通讯录中姓名为" + e.Name + "，本系统的账号 " + u.ID + " 姓名为" + u.Name + "。如人员已更换，请修改账号信息"
	} else if len(e.units) > 0 && len(u.Posts) > 0 && !e.sharesUnitWith(u) {
		e.assumption = "通讯录中所在单位为" + e.unit.Name + "，本系统的岗位在" + u.Posts[0].UnitName +
			"。岗位不会自动变更，如已调动请另行办理"
	}

	e.login, e.Name = u.ID, u.Name
	for _, p := range u.Posts {
		unit := d.known.Units[p.Unit]
		if strings.HasPrefix(unit.Path, d.known.Area) && !unit.Disabled && unit.MergedInto == "" {
			e.unit = unit
			break
		}
	}

	if e.unit.Code == "" {
		e.whyLeftOut = "账号 " + u.ID + " 暂无岗位"
	}
}

// planNewAccount marks e as new and reserves an unused login for it. It sets e.whyLeftOut if e has no
// unit or no job title.
func (d *directory) planNewAccount(e *entry) {
	e.isNew, e.login = true, strings.ToLower(e.Account)
	_, taken := d.known.Users[e.login]
	if taken || d.newLogins[e.login] || !loginPattern.MatchString(e.login) ||
		strings.Trim(e.login, "0123456789.-") == "" {
		sum := sha256.Sum256([]byte(e.login))
		e.login = "u" + hex.EncodeToString(sum[:4])
	}

	d.newLogins[e.login] = true
	switch {
	case len(e.units) == 0:
		e.whyLeftOut = "部门“" + strings.Join(e.departments[0], "/") + "”与您管理的单位不匹配"
	case strings.TrimSpace(e.Title) == "":
		e.whyLeftOut = "通讯录中未填写职务，无法确定岗位"
	case len(e.units) > 1:
		e.assumption = "属于 " + fmt.Sprint(len(e.units)) + " 个单位，仅在" + e.unit.Name + "任职"
	}
}

// importableRows returns the people that pass a trial import, at most maxDirectoryRows, and sets
// whyLeftOut on the others.
func (d *directory) importableRows(ctx context.Context, people []*entry) ([]*entry, error) {
	for {
		rows := slices.DeleteFunc(slices.Clone(people), func(e *entry) bool { return e.whyLeftOut != "" })
		if len(rows) > maxDirectoryRows {
			for _, e := range rows[maxDirectoryRows:] {
				e.whyLeftOut = "人数超出单表上限，请使用未列入人员表再次导入"
			}
			rows = rows[:maxDirectoryRows]
		}

		content, err := d.writeWorkbook(rows, false)
		if err != nil || len(rows) == 0 {
			return nil, err
		}

		r, err := Read(ctx, "directory.xlsx", content, nil, d.known)
		rejected := false
		for _, bad := range r.Bad {
			if at := bad.Row - 2; at >= 0 && at < len(rows) { // the first row is the heading
				rows[at].whyLeftOut, rejected = cmp.Or(rows[at].whyLeftOut, bad.Column+"："+bad.Why), true
			}
		}

		if err != nil || !rejected {
			return rows, err
		}
	}
}

// writeWorkbook returns rows as a staff table in .xlsx, or nil if there are none. withReasons adds a
// column for whyLeftOut.
func (d *directory) writeWorkbook(rows []*entry, withReasons bool) ([]byte, error) {
	if len(rows) == 0 {
		return nil, nil
	}

	sheet := spreadsheet.Worksheet{
		Name:  "人员表",
		Heads: []any{"单位", "单位代码", "姓名", "账号", "岗位", HeadPhone, HeadMail, HeadWorkplace},
		Texts: []float64{20, 12, 12, 18, 18, 16, 26, 22},
	}

	if withReasons {
		sheet.Heads, sheet.Texts = append(sheet.Heads, "没有列入的原因"), append(sheet.Texts, 60)
	}

	for _, e := range rows {
		unit, title := e.unit.Name, ""
		if path := e.departments[0]; unit == "" && len(path) > 0 {
			unit = path[len(path)-1]
		}
		if e.isNew {
			title = e.Title
		}
		row := []any{unit, e.unit.Code, e.Name, e.login, title, e.Phone, e.Mail, e.Account, e.whyLeftOut}
		sheet.Rows = append(sheet.Rows, row[:len(sheet.Heads)])
	}

	return spreadsheet.Workbook("人员表", []spreadsheet.Worksheet{sheet})
}
