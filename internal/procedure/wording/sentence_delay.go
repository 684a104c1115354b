package wording

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Delay is an Overdue in the form that Situation.Say needs.
type Delay struct {
	By   *procedure.Holder
	Left *calendar.Left // the time that the stage has left
	// OnLastDay is set if the task reached its holder on the last day of its deadline.
	OnLastDay bool
	// Suspended is set if a suspension has used up the time of the holder.
	Suspended bool
}

// describe appends to a status sentence that the stage was already overdue, by how much, and under which holder.
func (d *Delay) describe(w sentenceBuilder) sentenceBuilder {
	w = w.addPlain("；本环节已超期")
	if d.Left != nil && d.Left.Overdue > 0 {
		w = w.addPlain(" " + formatPeriod(d.Left.Overdue, d.Left.Unit))
	}
	if d.By == nil && d.Suspended {
		return w.addPlain("，办件曾被挂起")
	}
	if d.By == nil && d.OnLastDay {
		return w.addPlain("，待办于到期当日才送达")
	}
	if d.By == nil {
		return w.addPlain("，超期发生在接办前")
	}
	return w.addPlain("，超期时由 ").addStrong(d.By.Title()).addPlain(" 承办")
}

// describeUnmanned appends to a status sentence why no user can act on the task, and who can fix that.
func (p Pending) describeUnmanned(w sentenceBuilder) sentenceBuilder {
	w = w.addPlain(p.Title + "无人可办：")
	role := "「" + p.Holder.PostTitle() + "」"
	switch {
	case p.Recused:
		return w.addStrong(p.Holder.Post()).addPlain(
			" 应当回避，上级也无人可接办，请系统管理员为该岗位另行任命，或由运行监控改派",
		)
	case p.Holder.IsMissing():
		return w.addPlain("尚无单位设有").addStrong(role).
			addPlain("岗位，请系统管理员任命，任命后待办自动送达各任职单位")
	case p.Holder.Role == procedure.Service:
		return w.addStrong(p.Holder.Title()).addPlain(" 已停用或无答复权限，请跟进岗位代为登记")
	case p.Holder.User != "" && p.Disabled:
		return w.addStrong(p.Holder.Title()).addPlain(" 的账号已停用，请系统管理员办理交接，或由运行监控改派")
	case p.Holder.User != "":
		return w.addStrong(p.Holder.Title()).addPlain(
			" 已不在原岗位，请联系运行监控人员改派；如该人员已无任何岗位，也可由系统管理员办理交接",
		)
	case p.Disabled:
		return w.addStrong(p.Holder.Title()).addPlain(
			" 的" + role + "账号已停用，请系统管理员恢复账号或另行任命；也可由运行监控改派",
		)
	}

	return w.addStrong(p.Holder.Title()).addPlain(
		" 的" + role + "岗位空缺，请系统管理员任命，任命后即可办理；也可由运行监控改派",
	)
}
