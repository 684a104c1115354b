package admin

import (
	"context"
	"fmt"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/staff/vacancy"
)

// The states of a SetupItem.
const (
	setupDone    = "done"
	setupMissing = "missing"
	setupAdvised = "advised"
)

// SetupItem is one thing to set up.
type SetupItem struct {
	Key   string    `json:"key" enum:"units,accounts,officers,calendar,list,rules,channels,address,leftover"`
	Title string    `json:"title"`
	State string    `json:"state" enum:"done,missing,advised" doc:"the state of the item; advised means that cases can run without it"`
	Text  string    `json:"text"`
	Link  SetupLink `json:"link"`
	Steps []string  `json:"steps,omitempty" doc:"the steps to take on the server, where no page does it"`

	Unreached []Unreached `json:"unreached,omitempty" doc:"the people whom no channel reaches; only in the item about the channels"`
}

// SetupLink is the button of a SetupItem.
type SetupLink struct {
	Label string `json:"label"`
	To    string `json:"to,omitempty" doc:"a path of the console; empty: the button shows the steps"`
}

var linkImport = SetupLink{"批量导入", "/admin/staff"}

// setupItems returns the items of a district's setup checklist. users come from usersOf; officers are the separated
// posts held today.
func (s *Service) setupItems(
	ctx context.Context, district record.Unit, roster *vacancy.Roster, users []record.User, officers []record.Post,
) ([]SetupItem, error) {
	today := calendar.DateOf(s.Clock.Now())
	separated, err := s.Access.DutiesSeparated(ctx, district.Path)
	if err != nil {
		return nil, err
	}

	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	lists, err := s.Reader.Lists(ctx, district.Code)
	if err != nil {
		return nil, err
	}

	channels, err := s.channelsItem(ctx, district, users)
	if err != nil {
		return nil, err
	}
	packs, err := s.rulesItem(ctx, district)

	return []SetupItem{
		unitsItem(district, roster),
		accountsItem(users),
		officersItem(officers, separated),
		calendarItem(cal, today),
		taskListItem(lists, roster),
		packs,
		channels,
		addressItem(s.PublicURL),
	}, err
}

// countUnits says how many departments, streets and communities a district has.
func countUnits(r *vacancy.Roster) string {
	count := func(level procedure.Level) int { return len(r.Units(level)) }
	return fmt.Sprintf("%d 个部门、%d 个街道、%d 个社区",
		count(procedure.Department), count(procedure.Street), count(procedure.Community))
}

// unitsItem returns the setup item that says whether the district has communities and departments.
func unitsItem(district record.Unit, r *vacancy.Roster) SetupItem {
	communities, departments := len(r.Units(procedure.Community)), r.Units(procedure.Department)
	item := SetupItem{
		Key:   "units",
		Title: "单位",
		State: setupDone,
		Link:  SetupLink{"查看单位", "/admin/units"},
		Text:  countUnits(r) + "。",
	}

	if communities == 0 {
		item.State = setupMissing
		item.Link = linkImport
		item.Text = "暂无社区。可通过表格一次导入部门、街道、社区及人员。"
		return item
	}

	if len(departments) == 0 {
		item.State = setupAdvised
		item.Text += "暂无部门。社区拒绝工作时须选择布置该工作的部门，请将经常布置工作的部门设为" + district.Name +
			"的下级单位。"
	}

	var misplaced []string
	for _, u := range departments {
		if slices.ContainsFunc(r.Units(procedure.Street), func(s record.Unit) bool {
			return s.Joined && s.Code == u.Parent
		}) {
			misplaced = append(misplaced, u.Name)
		}
	}

	if len(misplaced) > 0 {
		item.State = setupAdvised
		item.Text += "街道单独使用时创建的部门仍隶属于街道：" + strings.Join(misplaced, "、") +
			"。请与区级对应部门合并；如无对应部门，请划转至区。"
	}

	return item
}

// accountsItem returns the setup item that says whether anybody can work on cases, and which accounts have no post.
func accountsItem(users []record.User) SetupItem {
	item := SetupItem{
		Key:   "accounts",
		Title: "账号",
		State: setupDone,
		Link:  SetupLink{"查看账号", "/admin/users"},
		Text:  fmt.Sprintf("在用账号 %d 个。", len(users)),
	}

	idle := slicex.FilterMap(users, func(u record.User) (string, bool) { return u.Name, len(u.Posts) == 0 })
	switch {
	case !slices.ContainsFunc(users, worksOnCases):
		item.State = setupMissing
		item.Link = linkImport
		item.Text = "暂无业务办理人员。"
	case len(idle) > 0:
		item.State = setupAdvised
		item.Text += fmt.Sprintf("其中 %d 个暂无岗位（如%s），无法登录。请安排任职或停用。",
			len(idle), strings.Join(idle[:min(3, len(idle))], "、"))
	}

	return item
}

// officersItem returns the setup item that says whether an operator, an auditor and two administrators are appointed.
func officersItem(posts []record.Post, separated bool) SetupItem {
	item := SetupItem{
		Key:   "officers",
		Title: "管理员和复核人",
		State: setupDone,
		Link:  SetupLink{"前往任命", "/admin/users"},
	}

	people := map[procedure.Role][]string{}
	for _, p := range posts {
		people[p.Role] = record.AppendOnce(people[p.Role], p.User)
	}
	if len(people[procedure.Operator]) == 0 {
		item.State, item.Text = setupMissing, "尚未任命运行监控人员，停滞的办件无人处置，待复核的事项无人复核。"
	}
	if len(people[procedure.Auditor]) == 0 {
		item.State, item.Text = setupMissing, item.Text+"尚未任命审计人员，操作日志无人查看。"
	}
	if !separated {
		item.Text += singleOfficeWarning
	}

	if len(people[procedure.Admin]) < 2 {
		item.Text += "当前仅有一位系统管理员，该管理员不在岗时将无人管理账号，建议再任命一位。"
		if item.State == setupDone {
			item.State = setupAdvised
		}
	}

	if item.State == setupDone {
		item.Link.Label = "查看账号"
		item.Text = fmt.Sprintf("系统管理 %d 人，运行监控 %d 人，审计 %d 人。",
			len(people[procedure.Admin]), len(people[procedure.Operator]), len(people[procedure.Auditor]))
	}
	if !separated {
		item.Text += "三个岗位均任命后："
	}

	item.Text += verificationAdvice
	return item
}

// calendarItem returns the setup item that says whether this year's holidays are loaded and, from
// November, next year's too.
func calendarItem(cal *calendar.Calendar, today calendar.Date) SetupItem {
	item := SetupItem{
		Key:   "calendar",
		Title: "工作日历",
		State: setupDone,
		Link:  SetupLink{"工作日历", "/admin/calendars"},
		Text:  fmt.Sprintf("已有 %d 年的放假安排。", today.Year),
	}
	switch {
	case !cal.Loaded(today.Year):
		item.State, item.Text = setupMissing, fmt.Sprintf("尚未载入 %d 年的放假安排，期限均为暂定。", today.Year)
	case cal.Loaded(today.Year + 1):
		item.Text = fmt.Sprintf("已有 %d 年和 %d 年的放假安排。", today.Year, today.Year+1)
	case today.Month >= time.November:
		item.State = setupAdvised
		item.Text += fmt.Sprintf("%d 年的放假安排公布后请及时载入，载入前跨年的期限为暂定。", today.Year+1)
	}
	return item
}

// taskListItem returns the setup item that says whether the district has a task list (清单) for its communities.
func taskListItem(versions []record.ListVersion, r *vacancy.Roster) SetupItem {
	item := SetupItem{
		Key:   "list",
		Title: "社区工作清单",
		State: setupMissing,
		Link:  SetupLink{"清单", "/lists"},
		Text:  "暂无清单，准入申请仍可提交，但无法对照清单。请准入办在「清单和台账」中采用参考清单，或导入本区清单。",
	}
	switch {
	case len(versions) > 0:
		item.State, item.Text = setupDone, "现行清单为 "+versions[0].Version+" 版。"
	case !r.Held(procedure.AdmissionOffice):
		item.Text += "本区准入办岗位空缺，请先任命。"
	}
	return item
}

// rulesItem returns the setup item that says whether the district has chosen a province or set figures of its own.
func (s *Service) rulesItem(ctx context.Context, district record.Unit) (SetupItem, error) {
	item := SetupItem{
		Key:   "rules",
		Title: "规则配置",
		State: setupAdvised,
		Link:  SetupLink{"规则配置", "/admin/rules"},
		Text:  "尚未选择省份或填写本区规定，当前适用国家规定和系统默认值。请对照本地文件核对各项期限和限额。",
	}

	newest, err := s.Rules.RuleVersions(ctx, district.Code, 1)
	if err != nil || len(newest) == 0 {
		return item, err
	}

	switch own := newest[0].Rules; {
	case own.Province != "":
		item.State = setupDone
		item.Text = fmt.Sprintf("适用%s的规定，本区另行设定 %d 项。", own.Province, len(own.Settings))
	case len(own.Settings) > 0:
		item.State, item.Text = setupDone, fmt.Sprintf("未选择省份，本区已设定 %d 项。", len(own.Settings))
	}

	return item, nil
}

// addressItem returns the setup item that says whether the public URL is set and is not a local or private address.
func addressItem(public string) SetupItem {
	item := SetupItem{
		Key:   "address",
		Title: "居民访问地址",
		State: setupAdvised,
		Link:  SetupLink{Label: "设置方法"},
		Text:  "尚未设置。二维码将使用打印人浏览器中的地址，居民手机可能无法访问。",
		Steps: []string{
			"请运维人员将 GONGZHI_PUBLIC_URL 设为居民手机可访问的地址，再重启服务。",
			"印发二维码前，请使用未连接单位网络的手机扫码测试。",
		},
	}

	u, err := url.Parse(public)
	if public == "" || err != nil {
		return item
	}
	ip, _ := netip.ParseAddr(u.Hostname())
	if u.Hostname() == "localhost" || ip.IsLoopback() || ip.IsPrivate() || ip.IsUnspecified() {
		item.Text = public + " 仅限本机或内网访问，居民手机无法访问。"
		return item
	}

	item.State, item.Text = setupDone, "二维码和公告使用 "+public+"。"
	return item
}

// leftoverItems returns a reminder about district-level posts that a street still holds from before it joined the
// district, if the district has holders for them too.
func leftoverItems(r *vacancy.Roster, units map[string]record.Unit) []SetupItem {
	var leftover []string
	for _, p := range r.Posts() {
		street, joined := access.JoinedStreet(p.Unit, units)
		replaces := func(q record.Post) bool {
			_, also := access.JoinedStreet(q.Unit, units)
			return q.Role == p.Role && !also
		}
		if joined && p.Role.IsDistrictRole() && slices.ContainsFunc(r.Posts(), replaces) {
			leftover = append(leftover, street.Name+"的"+p.Role.Title()+"（"+p.User+"）")
		}
	}

	if len(leftover) == 0 {
		return nil
	}

	return []SetupItem{{
		Key:   "leftover",
		Title: "街道代行的区级岗位",
		State: setupAdvised,
		Link:  SetupLink{"查看账号", "/admin/users"},
		Text: "以下岗位已由区级人员担任，请在现有办件办结后免去街道人员的任职：" + strings.Join(leftover, "、") +
			"。免去部门经办人后，街道无需再任命部门负责人。",
	}}
}
