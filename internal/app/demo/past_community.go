package demo

import (
	"net/http"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
)

// planSecondPost schedules the appointment of 槐荫社区's director as a grid worker too, so that a visitor can try an
// account with two posts.
func (a *agenda) planSecondPost() {
	a.planInWeek(lastWeek, a.sendStep("admin.shui", http.MethodPost, "/posts",
		map[string]any{"user": "sq0101.tao", "unit": "0101", "role": procedure.GridWorker, "from": week(lastWeek)}))
}

// planServiceAccount schedules the creation of a service account that reads the district's cases. A visitor
// issues its token as its responsible person.
func (a *agenda) planServiceAccount() {
	a.planInWeek(lastWeek, a.sendStep("admin.shui", http.MethodPost, "/service-accounts", map[string]any{
		"code":        "portal",
		"name":        "示例-政务门户",
		"unit":        District,
		"responsible": "ops.bai",
		"scopes":      []string{"cases:read"},
	}))
}

// planNewCommunity plans a second 槐荫社区 in another street, whose head is a namesake of the first one's. The head
// holds two posts (一肩挑) and gets a task in each, from two new cases; the other posts stay vacant.
func (a *agenda) planNewCommunity() {
	const code, head = "0203", "sq0203.tao"
	admin := func(path string, body map[string]any) func() error {
		return a.sendStep("admin.shui", http.MethodPost, path, body)
	}
	a.planInWeek(
		lastWeek,
		admin("/units", map[string]any{
			"code":   code,
			"name":   "槐荫社区",
			"level":  procedure.Community,
			"parent": "XW-02",
		}),
		admin("/users", map[string]any{"id": head, "name": "示例-陶槐", "password": givenPassword}),
		admin("/posts", map[string]any{
			"user": head,
			"unit": code,
			"role": procedure.CommunityDirector,
			"from": week(lastWeek),
		}),
		admin("/posts", map[string]any{
			"user": head,
			"unit": code,
			"role": procedure.PartySecretary,
			"from": week(lastWeek),
		}),
		func() error { return a.replaceGivenPassword(head) },
	)

	p, f := a.newStory(), sampleform.Admission()
	f.Title = "健康步道标识选点"
	f.Content = "陪同踏勘，提出可以立标识的位置"
	f.Need = "社区熟悉居民散步的路线"
	f.Legal = "本年度工作计划（文号示例）"
	f.Training = "提供一页操作说明"
	f.Impact = "不入户"
	f.Exit = "到期自动退出"
	f.Contact = "示例-吴卫"
	f.Start = week(lastWeek + 8)
	f.End = week(lastWeek + 10)
	f.Communities = []string{"0101", code}
	a.planInWeek(lastWeek, p.fileStep("wjj.wu", admission.Kind, f),
		p.answerStep("formal-review", procedure.Accept, "材料齐全，予以受理。", "office.qian"))

	w := a.newStory().newWalk(sample{
		template: "appraisal",
		by:       "jd02.zhu",
		texts: map[string]string{
			"year":   "2026 年上半年",
			"topics": "新社区的组织建设。",
			"place":  "9 点，街道会议室",
		},
	})
	w.community = code
	a.planInWeek(lastWeek, w.fileCase)
}
