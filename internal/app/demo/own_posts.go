package demo

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// templateStaff returns the accounts needed by templates that a visitor publishes: clerks of three bureaus, and holders
// of the district's own posts in 梧桐里街道 and 槐荫社区.
func templateStaff() []Person {
	return []Person{
		{Login: "mzj.min", Name: "示例-闵政", Posts: []Seat{{"XW-MZJ", procedure.DepartmentClerk}}},
		{Login: "zjj.fang", Name: "示例-房建", Posts: []Seat{{"XW-ZJJ", procedure.DepartmentClerk}}},
		{Login: "scj.shang", Name: "示例-尚监", Posts: []Seat{{"XW-SCJ", procedure.DepartmentClerk}}},
		{Login: "jd01.fan", Name: "示例-樊管", Posts: []Seat{{"XW-01", "own.street.分管领导"}}},
		{Login: "jd01.zheng", Name: "示例-郑主", Posts: []Seat{{"XW-01", "own.street.主要领导"}}},
		{Login: "jd01.cai", Name: "示例-蔡财", Posts: []Seat{{"XW-01", "own.street.财务"}}},
		{Login: "jd01.chu", Name: "示例-楚纳", Posts: []Seat{{"XW-01", "own.street.出纳"}}},
		{Login: "sq0101.bao", Name: "示例-包账", Posts: []Seat{{"0101", "own.community.报账员"}}},
		{Login: "sq0101.wei", Name: "示例-卫委", Posts: []Seat{{"0101", "own.community.两委成员"}}},
		{Login: "sq0101.liang", Name: "示例-梁委", Posts: []Seat{{"0101", "own.community.两委成员"}}},
		{Login: "sq0101.yuan", Name: "示例-袁委", Posts: []Seat{{"0101", "own.community.两委成员"}}},
		{Login: "sq0101.lian", Name: "示例-连党", Posts: []Seat{{"0101", "own.community.正式党员"}}},
		{Login: "sq0101.jie", Name: "示例-介党", Posts: []Seat{{"0101", "own.community.正式党员"}}},
		{Login: "sq0101.chou", Name: "示例-仇筹", Posts: []Seat{{"0101", "own.community.筹备组成员"}}},
		{Login: "sq0101.bei", Name: "示例-贝筹", Posts: []Seat{{"0101", "own.community.筹备组成员"}}},
	}
}

// seedOwnPosts creates the district's own posts, and returns their ids by role.
func seedOwnPosts(ctx context.Context, s Seeder) (map[procedure.Role]string, error) {
	ids := map[procedure.Role]string{}
	for _, p := range slices.DeleteFunc(templateStaff(), func(p Person) bool { return !p.Posts[0].Role.Own() }) {
		role := p.Posts[0].Role
		if ids[role] != "" {
			continue
		}
		ids[role] = "post-of-" + p.Login
		post := record.CustomPost{ID: ids[role], Owner: District, Title: role.Title(), Level: role.Level(), Role: role}
		err := s.ApplyStaffing(ctx, record.Staffing{Custom: []record.CustomPost{post}})
		if err != nil && !isConflict(err) {
			return nil, err
		}
	}
	return ids, nil
}
