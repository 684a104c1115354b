// Package demo seeds the fictional district 星梧区 with units, posts, people and lists, and plays demo scenarios in it.
// Every name in it is fictional; people are called «示例-…».
package demo

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// Password is the password of every demo account. Only a demo uses it.
const Password = "gongzhi-demo-2026"

// District is the code of 星梧区.
const District = "XW"

// Seeder is what seeding needs of the store.
type Seeder interface {
	Units(ctx context.Context) ([]record.Unit, error)
	SaveUnit(ctx context.Context, u record.Unit) error
	CreateUser(ctx context.Context, u record.User, passwordHash string) error
	SavePost(ctx context.Context, p record.Post) error
	ApplyStaffing(ctx context.Context, c record.Staffing) error
	ImportList(ctx context.Context, v record.ListVersion) error
	SetCounter(ctx context.Context, district, prefix string, year int, n int64) error
	SaveDefinition(
		ctx context.Context, d record.Definition, published *record.DefinitionVersion, entry record.AuditEntry,
	) error
	SaveSetting(ctx context.Context, name, value string) error
	Setting(ctx context.Context, name string) (string, bool, error)
}

// seededSetting is set once the district is complete, so that an interrupted seeding is repeated.
const seededSetting = "demo.seeded"

var units = []record.Unit{
	{Code: "YT", Name: "云汀市", Level: procedure.City},
	{Code: "XW", Name: "星梧区", Level: procedure.District, Parent: "YT"},
	{Code: "XW-ZFB", Name: "区政府办", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-ZZB", Name: "区委组织部", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-SGB", Name: "区委社会工作部", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-MZJ", Name: "区民政局", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-CZJ", Name: "区财政局", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-SFJ", Name: "区司法局", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-JW", Name: "区纪委监委", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-DC", Name: "区督查室", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-LXH", Name: "准入联席会议", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-TJJ", Name: "区统计局", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-SWJ", Name: "区商务局", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-WJJ", Name: "区卫健局", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-SJJ", Name: "区数据局", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-CY", Name: "区城运中心", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-CGJ", Name: "区城管局", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-ZJJ", Name: "区住建局", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-SCJ", Name: "区市场监管局", Level: procedure.Department, Parent: "XW"},
	{Code: "XW-01", Name: "梧桐里街道", Level: procedure.Street, Parent: "XW"},
	{Code: "XW-02", Name: "望潮街道", Level: procedure.Street, Parent: "XW"},
	{Code: "0101", Name: "槐荫社区", Level: procedure.Community, Parent: "XW-01"},
	{Code: "0102", Name: "石榴巷社区", Level: procedure.Community, Parent: "XW-01"},
	{Code: "0103", Name: "听雨社区", Level: procedure.Community, Parent: "XW-01"},
	{Code: "0201", Name: "潮声社区", Level: procedure.Community, Parent: "XW-02"},
	{Code: "0202", Name: "灯塔社区", Level: procedure.Community, Parent: "XW-02"},
}

// Person is one demo account with its posts.
type Person struct {
	Login, Name string
	Posts       []Seat
}

// Seat is a role in a unit.
type Seat struct {
	Unit string
	Role procedure.Role
}

// People lists the demo accounts.
func People() []Person {
	return append([]Person{
		{Login: "tjj.sun", Name: "示例-孙一", Posts: []Seat{{"XW-TJJ", procedure.DepartmentClerk}}},
		{Login: "tjj.head", Name: "示例-李局", Posts: []Seat{{"XW-TJJ", procedure.DepartmentHead}}},
		{Login: "swj.zhou", Name: "示例-周商", Posts: []Seat{{"XW-SWJ", procedure.DepartmentClerk}}},
		{Login: "wjj.wu", Name: "示例-吴卫", Posts: []Seat{{"XW-WJJ", procedure.DepartmentClerk}}},
		{Login: "office.qian", Name: "示例-钱二", Posts: []Seat{{"XW-SGB", procedure.AdmissionOffice}}},
		{Login: "office.xu", Name: "示例-徐明", Posts: []Seat{{"XW-SGB", procedure.AdmissionOffice}}},
		{Login: "zzb.he", Name: "示例-何组", Posts: []Seat{{"XW-ZZB", procedure.AdmissionMember}}},
		{Login: "sgb.lv", Name: "示例-吕社", Posts: []Seat{{"XW-SGB", procedure.AdmissionMember}}},
		{Login: "mzj.shi", Name: "示例-施民", Posts: []Seat{{"XW-MZJ", procedure.AdmissionMember}}},
		{Login: "czj.zhang", Name: "示例-张财", Posts: []Seat{{"XW-CZJ", procedure.AdmissionMember}}},
		{Login: "sfj.kong", Name: "示例-孔法", Posts: []Seat{{"XW-SFJ", procedure.AdmissionMember}}},
		{Login: "jw.cao", Name: "示例-曹纪", Posts: []Seat{{"XW-JW", procedure.AdmissionMember}}},
		{Login: "lxh.zhao", Name: "示例-赵三", Posts: []Seat{{"XW-LXH", procedure.JointMeeting}}},
		{Login: "zfb.yan", Name: "示例-严办", Posts: []Seat{{"XW-ZFB", procedure.GovernmentOffice}}},
		{Login: "dc.hua", Name: "示例-华督", Posts: []Seat{{"XW-DC", procedure.Supervision}}},
		{Login: "jd01.jin", Name: "示例-金街", Posts: []Seat{{"XW-01", procedure.StreetOffice}}},
		{Login: "jd02.wei", Name: "示例-魏街", Posts: []Seat{{"XW-02", procedure.StreetOffice}}},
		{Login: "jd01.shao", Name: "示例-邵街", Posts: []Seat{{"XW-01", procedure.StreetHead}}},
		{Login: "jd02.qiu", Name: "示例-裘街", Posts: []Seat{{"XW-02", procedure.StreetHead}}},
		{Login: "jd01.rong", Name: "示例-容法", Posts: []Seat{{"XW-01", procedure.StreetCounsel}}},
		{Login: "jd02.kuai", Name: "示例-蒯法", Posts: []Seat{{"XW-02", procedure.StreetCounsel}}},
		{Login: "jd01.ren", Name: "示例-任审", Posts: []Seat{{"XW-01", procedure.PurchaseReview}}},
		{Login: "jd02.lian", Name: "示例-廉审", Posts: []Seat{{"XW-02", procedure.PurchaseReview}}},
		{Login: "czj.bei", Name: "示例-贝财", Posts: []Seat{{"XW-CZJ", procedure.PurchaseOffice}}},
		{Login: "sq0101.tao", Name: "示例-陶槐", Posts: []Seat{{"0101", procedure.CommunityDirector}}},
		{Login: "sq0102.jiang", Name: "示例-姜榴", Posts: []Seat{{"0102", procedure.CommunityDirector}}},
		{Login: "sq0103.qi", Name: "示例-戚雨", Posts: []Seat{{"0103", procedure.CommunityDirector}}},
		{Login: "sq0201.xie", Name: "示例-谢潮", Posts: []Seat{{"0201", procedure.CommunityDirector}}},
		{Login: "sq0202.zou", Name: "示例-邹灯", Posts: []Seat{{"0202", procedure.CommunityDirector}}},
		{Login: "sq0101.jing", Name: "示例-景书", Posts: []Seat{{"0101", procedure.PartySecretary}}},
		{Login: "sq0102.duan", Name: "示例-段书", Posts: []Seat{{"0102", procedure.PartySecretary}}},
		{Login: "sq0103.fu", Name: "示例-傅书", Posts: []Seat{{"0103", procedure.PartySecretary}}},
		{Login: "sq0201.pei", Name: "示例-裴书", Posts: []Seat{{"0201", procedure.PartySecretary}}},
		{Login: "sq0202.yin", Name: "示例-殷书", Posts: []Seat{{"0202", procedure.PartySecretary}}},
		{Login: "sq0101.zhong", Name: "示例-钟监", Posts: []Seat{{"0101", procedure.Witness}}},
		{Login: "sq0102.lu", Name: "示例-陆监", Posts: []Seat{{"0102", procedure.Witness}}},
		{Login: "sq0103.mei", Name: "示例-梅监", Posts: []Seat{{"0103", procedure.Witness}}},
		{Login: "sq0201.luo", Name: "示例-骆监", Posts: []Seat{{"0201", procedure.Witness}}},
		{Login: "sq0202.ding", Name: "示例-丁监", Posts: []Seat{{"0202", procedure.Witness}}},
		{Login: "sq0101.song", Name: "示例-宋选", Posts: []Seat{{"0101", procedure.ElectionCommittee}}},
		{Login: "sq0102.liu", Name: "示例-柳选", Posts: []Seat{{"0102", procedure.ElectionCommittee}}},
		{Login: "sq0103.cheng", Name: "示例-程选", Posts: []Seat{{"0103", procedure.ElectionCommittee}}},
		{Login: "sq0201.chi", Name: "示例-池选", Posts: []Seat{{"0201", procedure.ElectionCommittee}}},
		{Login: "sq0202.deng", Name: "示例-邓选", Posts: []Seat{{"0202", procedure.ElectionCommittee}}},
		{Login: "ywh0103.wan", Name: "示例-万业", Posts: []Seat{{"0103", procedure.OwnersCommittee}}},
		{Login: "wg0101.gu", Name: "示例-顾网", Posts: []Seat{{"0101", procedure.GridWorker}}},
		{Login: "wg0102.tan", Name: "示例-谭网", Posts: []Seat{{"0102", procedure.GridWorker}}},
		{Login: "wg0103.yu", Name: "示例-俞网", Posts: []Seat{{"0103", procedure.GridWorker}}},
		{Login: "wg0201.mo", Name: "示例-莫网", Posts: []Seat{{"0201", procedure.GridWorker}}},
		{Login: "wg0202.ai", Name: "示例-艾网", Posts: []Seat{{"0202", procedure.GridWorker}}},
		{Login: "jd01.dang", Name: "示例-党建", Posts: []Seat{{"XW-01", procedure.StreetParty}}},
		{Login: "jd02.zhu", Name: "示例-祝建", Posts: []Seat{{"XW-02", procedure.StreetParty}}},
		{Login: "zzb.ke", Name: "示例-柯组", Posts: []Seat{{"XW-ZZB", procedure.Organisation}}},
		{Login: "cy.ye", Name: "示例-叶运", Posts: []Seat{{"XW-CY", procedure.Hotline}}},
		{Login: "cgj.guan", Name: "示例-管城", Posts: []Seat{{"XW-CGJ", procedure.DepartmentClerk}}},
		{Login: "ops.bai", Name: "示例-白运", Posts: []Seat{{"XW-SJJ", procedure.Operator}}},
		{Login: "admin.shui", Name: "示例-水管", Posts: []Seat{{"XW-SJJ", procedure.Admin}}},
		{Login: "audit.dou", Name: "示例-窦审", Posts: []Seat{{"XW-SJJ", procedure.Auditor}}},
	}, templateStaff()...)
}

// personOf returns the demo account with a login, which must exist.
func personOf(login string) Person {
	people := People()
	return people[slices.IndexFunc(people, func(p Person) bool { return p.Login == login })]
}

// Seed fills an empty database with the demo district, or finishes an interrupted seeding; hash hashes the accounts'
// password. It does nothing if the district is complete, or if the database belongs to a training district.
func Seed(ctx context.Context, seeder Seeder, hash func(password string) (string, error)) error {
	if _, done, err := seeder.Setting(ctx, seededSetting); err != nil || done {
		return err
	}
	if use, err := Claim(ctx, seeder, Fictional); err != nil || use != Fictional {
		return err
	}

	paths := map[string]string{"": "/"}
	for _, u := range units {
		u.Path = paths[u.Parent] + u.Code + "/"
		paths[u.Code] = u.Path
		if u.Level != procedure.City {
			u.District = District
		}
		if err := seeder.SaveUnit(ctx, u); err != nil {
			return err
		}
	}

	sum, err := hash(Password)
	if err != nil {
		return err
	}
	own, err := seedOwnPosts(ctx, seeder)
	if err != nil {
		return err
	}

	for _, p := range People() {
		err := seeder.CreateUser(ctx, record.User{ID: p.Login, Name: p.Name}, sum)
		if err != nil && !isConflict(err) {
			return err
		}
		for i, seat := range p.Posts {
			post := record.Post{
				ID:       fmt.Sprintf("%s-%d", p.Login, i+1),
				User:     p.Login,
				Unit:     seat.Unit,
				Role:     seat.Role,
				RoleName: seat.Role.Title(),
				Custom:   own[seat.Role],
				From:     "2026-01-01",
			}
			if err := seeder.SavePost(ctx, post); err != nil {
				return err
			}
		}
	}

	if err := errors.Join(seedLists(ctx, seeder), seedLibrary(ctx, seeder)); err != nil {
		return err
	}

	// Thirteen applications went before the sample's: it gets the number of the worked example, XW-ZR-2026-014.
	if err := seeder.SetCounter(ctx, District, "ZR", 2026, 13); err != nil {
		return err
	}
	return seeder.SaveSetting(ctx, seededSetting, "1")
}

func isConflict(err error) bool {
	var refusal *procedure.Error
	return errors.As(err, &refusal) && refusal.Kind == procedure.Conflict
}

// seedLibrary publishes the built-in templates in the district, except "simple", "leave" and those whose
// NeedsBinding is true.
func seedLibrary(ctx context.Context, s Seeder) error {
	for _, name := range library.Templates() {
		if name == "simple" || name == "leave" || library.Template(name).NeedsBinding() {
			continue
		}
		err := s.SaveDefinition(ctx,
			record.Definition{Kind: kindOf(name), District: District, Version: 1},
			&record.DefinitionVersion{
				By:        "示例-水管",
				Confirmed: "示例-白运",
				At:        nineOClockOn(2026, time.January, 8),
				Text:      library.Template(name).Text(),
			},
			record.AuditEntry{},
		)
		if err != nil && !isConflict(err) {
			return err
		}
	}
	return nil
}

// kindOf returns the kind under which the district has published a template.
func kindOf(template string) procedure.Kind { return procedure.Kind("xw-" + template) }

// seedLists imports the district's task lists of 2026 and one small revision, so that there are two
// versions to compare.
func seedLists(ctx context.Context, s Seeder) error {
	list, err := rules.LoadList("local.xw.list")
	if err != nil {
		return err
	}

	items := make([]procedure.ListItem, len(list.Items))
	for i, it := range list.Items {
		items[i] = procedure.ListItem{
			No:         it.No,
			Title:      it.Title,
			Kind:       string(it.Kind),
			Department: it.Department,
			Part:       it.Part,
			Frequency:  it.Frequency,
			Basis:      it.Basis,
			Keywords:   it.Keywords,
		}
	}

	first := slices.Clone(items)
	for i := range first {
		if first[i].No == "15" { // the revision narrowed it to informing
			first[i].Part = "通知并登记"
		}
	}

	versions := []record.ListVersion{
		{
			District:  District,
			Version:   "2026.1",
			Why:       "2026 年版清单",
			Published: nineOClockOn(2026, time.January, 8),
			Items:     first,
		},
		{
			District:  District,
			Version:   "2026.2",
			Base:      "2026.1",
			Why:       "疫苗接种通知：社区只通知，不登记",
			Published: nineOClockOn(2026, time.March, 16),
			Items:     items,
		},
	}

	for _, v := range versions {
		if err := s.ImportList(ctx, v); err != nil && !isConflict(err) {
			return err
		}
	}

	return nil
}

func nineOClockOn(y int, m time.Month, d int) time.Time {
	return time.Date(y, m, d, 9, 0, 0, 0, calendar.Zone)
}
