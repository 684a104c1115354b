package demo

import (
	"context"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// templateStaff returns the accounts needed by templates that a visitor publishes: clerks of three bureaus, and holders of the
// district's own posts in 梧桐里街道 and 槐荫社区.
func templateStaff() []Person {
	return []Person{
		{"mzj.min", "示例-闵政", []Seat{{"XW-MZJ", procedure.DepartmentClerk}}},
		{"zjj.fang", "示例-房建", []Seat{{"XW-ZJJ", procedure.DepartmentClerk}}},
		{"scj.shang", "示例-尚监", []Seat{{"XW-SCJ", procedure.DepartmentClerk}}},
		{"jd01.fan", "示例-樊管", []Seat{{"XW-01", "own.street.分管领导"}}},
		{"jd01.zheng", "示例-郑主", []Seat{{"XW-01", "own.street.主要领导"}}},
		{"jd01.cai", "示例-蔡财", []Seat{{"XW-01", "own.street.财务"}}},
		{"jd01.chu", "示例-楚纳", []Seat{{"XW-01", "own.street.出纳"}}},
		{"sq0101.bao", "示例-包账", []Seat{{"0101", "own.community.报账员"}}},
		{"sq0101.wei", "示例-卫委", []Seat{{"0101", "own.community.两委成员"}}},
		{"sq0101.liang", "示例-梁委", []Seat{{"0101", "own.community.两委成员"}}},
		{"sq0101.yuan", "示例-袁委", []Seat{{"0101", "own.community.两委成员"}}},
		{"sq0101.lian", "示例-连党", []Seat{{"0101", "own.community.正式党员"}}},
		{"sq0101.jie", "示例-介党", []Seat{{"0101", "own.community.正式党员"}}},
		{"sq0101.chou", "示例-仇筹", []Seat{{"0101", "own.community.筹备组成员"}}},
		{"sq0101.bei", "示例-贝筹", []Seat{{"0101", "own.community.筹备组成员"}}},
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
		if err := s.ApplyStaffing(ctx, record.Staffing{Custom: []record.CustomPost{post}}); err != nil && !isConflict(err) {
			return nil, err
		}
	}
	return ids, nil
}
