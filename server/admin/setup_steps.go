package admin

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/staff/vacancy"
)

// SetupStep is one of the four steps with which a district starts. No step blocks another, or a filing.
type SetupStep struct {
	Key   string `json:"key" enum:"staff,procedures,rules,people"`
	Title string `json:"title"`
	Done  bool   `json:"done"`
	Text  string `json:"text" doc:"a description of what has been done, or what there is to do"`
}

// item returns the item with a key, or the zero value.
func (v Setup) item(key string) SetupItem {
	return slicex.First(v.Items, func(item SetupItem) bool { return item.Key == key })
}

// staffStep is done once there are communities, and people who work on cases.
func staffStep(v Setup, roster *vacancy.Roster, users []record.User) SetupStep {
	step := SetupStep{Key: "staff", Title: "导入单位和人员", Text: "使用现有人员表，一次创建部门、街道、社区和账号。"}
	if v.item("units").State != setupMissing && v.item("accounts").State != setupMissing {
		step.Done = true
		step.Text = fmt.Sprintf("已有 %s，共 %d 人。", countUnits(roster), len(users))
	}
	return step
}

// proceduresStep is done once the district has chosen its procedures, and somebody holds each of their posts. It also
// names the posts that are vacant only in some units, as is normal between two elections.
func proceduresStep(v Setup, roster *vacancy.Roster, setup record.DistrictSetup) SetupStep {
	step := SetupStep{Key: "procedures", Title: "开通事项并补齐岗位", Text: "请选择首批开通的事项，其余事项可随时开通。"}
	if setup.Unconfirmed {
		return step
	}

	step.Done, step.Text = true, "已开通："+describeGroupsInUse(setup)+"。"
	var vacant []string
	for _, need := range v.Posts {
		if need.Missing() {
			vacant = append(vacant, need.RoleName)
			step.Done = step.Done && roster.Held(need.Role)
		}
	}

	switch {
	case len(vacant) > 3:
		step.Text += fmt.Sprintf("%s等 %d 种岗位有空缺。", strings.Join(vacant[:3], "、"), len(vacant))
	case len(vacant) > 0:
		step.Text += strings.Join(vacant, "、") + "有空缺。"
	}

	step.Text += describeVacantReaders(v.Posts)
	if setup.Uses("admission") {
		step.Text += describeDepartmentsWithoutClerk(roster)
	}
	return step
}

// describeVacantReaders names the advised posts that are vacant, or returns "".
func describeVacantReaders(needs []vacancy.PostNeed) string {
	names := slicex.FilterMap(needs, func(n vacancy.PostNeed) (string, bool) {
		return "「" + n.RoleName + "」", n.Advised && !n.Filled
	})
	if len(names) == 0 {
		return ""
	}
	return strings.Join(names, "") + "岗位空缺，不影响办理，但指导换届的部门无法查看全区的换届。"
}

// describeDepartmentsWithoutClerk names the departments in which nobody can file, or returns "". They need
// not have anybody.
func describeDepartmentsWithoutClerk(roster *vacancy.Roster) string {
	const named = 5
	var names []string
	for _, u := range roster.Units(procedure.Department) {
		isClerk := func(p record.Post) bool { return p.Unit == u.Code && p.Role == procedure.DepartmentClerk }
		if !slices.ContainsFunc(roster.Posts(), isClerk) {
			names = append(names, u.Name)
		}
	}

	if len(names) == 0 {
		return ""
	}
	list := strings.Join(names[:min(len(names), named)], "、")
	if len(names) > named {
		list += fmt.Sprintf("等 %d 个部门", len(names))
	}

	return list + "暂无部门经办人，需申请准入时可在「账号与岗位」中任命。"
}

// rulesStep is done once the district has rules of its own or has accepted the defaults, unless this year's
// holidays are missing.
func rulesStep(v Setup, setup record.DistrictSetup) SetupStep {
	step := SetupStep{Key: "rules", Title: "核对本地规定", Text: "选择省份，核对期限和限额。暂不修改也可开始办理。"}
	switch rules, calendar := v.item("rules"), v.item("calendar"); {
	case calendar.State == setupMissing:
		step.Text = calendar.Text
	case rules.State == setupDone:
		step.Done, step.Text = true, rules.Text
	case setup.RulesChecked:
		step.Done, step.Text = true, "暂按国家规定和系统默认值办理。"
	}
	return step
}

// peopleStep is done once somebody who works on cases has a password of their own. An administrator counts only if
// nobody else waits for one. Until then it names who can file the first case of catalog.
func peopleStep(v Setup, users []record.User, catalog []procedure.Procedure) SetupStep {
	step := SetupStep{Key: "people", Title: "通知人员登录", Text: "将网址、账号和初始密码分发给各使用人。"}
	step.Done = slices.ContainsFunc(users, func(u record.User) bool {
		administers := slices.ContainsFunc(u.Posts, access.InRole(procedure.Admin))
		waits := u.PasswordGiven || slices.ContainsFunc(v.Unclaimed, func(p StaffPerson) bool { return p.User == u.ID })
		return !waits && worksOnCases(u) && (!administers || len(v.Unclaimed) == 0)
	})

	switch {
	case step.Done && len(v.Unclaimed) > 0:
		step.Text = fmt.Sprintf("部分人员已登录，另有 %d 人尚未修改初始密码。", len(v.Unclaimed))
	case step.Done:
		step.Text = "办理人员已可登录。"
	case len(catalog) > 0:
		first := catalog[0]
		i := slices.IndexFunc(users, func(u record.User) bool {
			return slices.ContainsFunc(u.Posts, access.InRole(first.Initiator))
		})
		if i >= 0 {
			step.Text += fmt.Sprintf("%s（如%s）登录后即可发起%s。",
				first.Initiator.Title(), users[i].Name, first.Name)
		}
	}

	return step
}

// worksOnCases reports whether u has a post other than the three separated ones.
func worksOnCases(u record.User) bool {
	return slices.ContainsFunc(u.Posts, func(p record.Post) bool {
		return !slices.Contains(procedure.SeparatedRoles(), p.Role)
	})
}
