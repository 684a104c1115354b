package opsapi

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/module"
)

// Trouble is a problem of one component.
type Trouble struct {
	Part string `json:"part" enum:"queues,database,engine,storage"`
	module.Condition
}

// HealthVerdict is the overall health status: whether what the screens show can be relied on.
type HealthVerdict struct {
	Level module.Level `json:"level"`
	Word  string       `json:"word" doc:"the verdict in a word: 正常, 降级 or 故障"`
	Why   []string     `json:"why" doc:"the reasons, each in a sentence, the worst first"`
}

// overallHealth combines the health of the components, the detectors and their incidents, and the modules' checks.
func (s *Service) overallHealth(ctx context.Context, h HealthView) HealthVerdict {
	all := slicex.Map(h.Troubles, func(t Trouble) module.Condition { return t.Condition })
	if h.Database.Error != "" { // without the database the checks cannot run
		return verdictOf(all)
	}

	all = append(all, s.runCheck(ctx, module.NewCheck("检测状态", s.detectorRuns, RunsView.conditions))...)
	seen := h.seenCauses()
	for _, check := range s.Checks {
		found := s.runCheck(ctx, check)
		seen[check.What] = len(found) > 0
		all = append(all, found...)
	}

	incidents := func(ctx context.Context) ([]module.Condition, error) { return s.incidentConditions(ctx, seen) }
	return verdictOf(append(all, s.runCheck(ctx, module.Check{What: "卡点", Run: incidents})...))
}

// runCheck returns the conditions that a check finds, or one that says that it has failed.
func (s *Service) runCheck(ctx context.Context, check module.Check) []module.Condition {
	found, _ := queryComponent(ctx, s, check.What, check.Run)
	if found == nil {
		return []module.Condition{{Level: module.LevelDegraded, Text: "未能获取" + check.What + "，原因已写入日志"}}
	}
	return *found
}

var levelWords = map[module.Level]string{
	module.LevelNormal:   "正常",
	module.LevelDegraded: "降级",
	module.LevelDown:     "故障",
}

// verdictOf returns the level of the worst condition, with the texts of all that are not normal, the worst first.
func verdictOf(all []module.Condition) HealthVerdict {
	v := HealthVerdict{Level: module.LevelNormal, Why: []string{}}
	all = slices.DeleteFunc(all, func(c module.Condition) bool { return c.Level == module.LevelNormal })
	slices.SortStableFunc(all, func(a, b module.Condition) int {
		return cmp.Compare(severity(b.Level), severity(a.Level))
	})
	for _, c := range all {
		v.Why = append(v.Why, procedure.FullStop(c.Text))
	}
	if len(all) > 0 {
		v.Level = all[0].Level
	}
	v.Word = levelWords[v.Level]
	return v
}

// severity ranks a health level for sorting: 0 is normal, 1 degraded and 2 down.
func severity(l module.Level) int {
	return slices.Index([]module.Level{module.LevelNormal, module.LevelDegraded, module.LevelDown}, l)
}

// freshness rates how stale the incident list may be, by the oldest of the detectors' last successful runs.
func (v RunsView) freshness() module.Condition {
	never := slicex.FilterMap(v.Runs, func(r RunView) (string, bool) { return "「" + r.Title + "」", r.LastOK == nil })
	lag := time.Duration(v.Lag) * time.Second
	switch {
	case len(v.Runs) == 0:
		return module.Condition{Level: module.LevelDown, Text: "尚未检测"}
	case len(never) > 0:
		return module.Condition{Level: module.LevelDown, Text: strings.Join(never, "、") + "的检测从未成功，清单不完整"}
	case lag > ops.LostAfter:
		return module.Condition{
			Level: module.LevelDown,
			Text:  "数据滞后 " + ops.FormatDuration(lag) + "，当前清单不可作为判断依据",
		}
	case lag > ops.LateAfter:
		return module.Condition{Level: module.LevelDegraded, Text: "数据滞后 " + ops.FormatDuration(lag)}
	}

	return module.Condition{Level: module.LevelNormal, Text: "检测于 " + ops.FormatDuration(lag) + "前"}
}

// conditions returns the lines of the health page about the age of the incident list and about each failing detector.
func (v RunsView) conditions() []module.Condition {
	all := []module.Condition{v.Fresh}
	for _, r := range v.Runs {
		if r.Error != "" {
			all = append(all, module.Condition{Level: module.LevelDegraded, Text: "「" + r.Title + "」上一次检测出错"})
		}
	}
	return all
}

// troubles returns the problems of the queues, the database, the engine and the storage.
func (v HealthView) troubles() []Trouble {
	found := []Trouble{}
	in := func(part string, all []module.Condition) {
		for _, c := range all {
			found = append(found, Trouble{part, c})
		}
	}

	for _, q := range v.Queues {
		if q.Error == "" || v.Engine.Error == "" { // an unreachable engine is reported once
			in("queues", q.troubles())
		}
	}

	in("database", v.Database.troubles())
	in("engine", v.Engine.troubles())
	in("storage", v.Storage.troubles(v.Database.Error != ""))
	return found
}

// troubles returns the problems of a queue: a failed query, or task types that no worker polls or that
// have a stale backlog.
func (q QueueView) troubles() []module.Condition {
	if q.Error != "" {
		return []module.Condition{{Level: module.LevelDegraded, Text: q.Error}}
	}

	var deserted []LaneView
	var found []module.Condition
	for _, l := range q.Lanes {
		name := "「" + q.Title + "」的" + l.Title + "任务"
		switch l.State {
		case "deserted":
			deserted = append(deserted, l)
			found = append(found, module.Condition{
				Level: module.LevelDown,
				Text:  "无流程处理服务接收" + name + describeBacklog(l) + "：此类事项将暂停流转。" + l.handover,
			})
		case "slow":
			found = append(found, module.Condition{
				Level: module.LevelDegraded,
				Text: name + "未得到及时处理" + describeBacklog(l) + "：" +
					cmp.Or(l.handover, "原因可能是流程处理服务数量不足、处理缓慢或刚停止运行。"),
			})
		}
	}

	if len(deserted) > 0 && len(deserted) == len(q.Lanes) {
		return []module.Condition{{
			Level: module.LevelDown,
			Text: "无流程处理服务接收「" + q.Title + "」的任务" + describeBacklog(deserted...) + "：" + q.Stops + "。" +
				deserted[0].handover,
		}}
	}

	return found
}

// describeBacklog returns a clause, with a leading comma, about the waiting tasks, or "" if there are none.
func describeBacklog(lanes ...LaneView) string {
	n, oldest := int64(0), int64(0)
	for _, l := range lanes {
		n, oldest = n+l.Backlog, max(oldest, l.Oldest)
	}
	if n == 0 {
		return ""
	}
	return fmt.Sprintf("，积压 %d 项，最长已等待 %s", n, ops.FormatDuration(time.Duration(oldest)*time.Second))
}

// troubles returns the problems of the database: no answer or a slow one, no writes, lagging commands or messages, too
// many connections.
func (v DatabaseView) troubles() []module.Condition {
	f := v.Figures
	if f == nil {
		return []module.Condition{{Level: module.LevelDown, Text: v.Error}}
	}

	var found []module.Condition
	if f.Unwritable != "" {
		text := "数据库无法写入：" + f.Unwritable + "。已登录用户仍可查看；登录、办理和发送提醒暂不可用。"
		found = append(found, module.Condition{Level: module.LevelDown, Text: text})
	}

	if lag := time.Duration(f.Lag) * time.Second; lag > ops.LateAfter {
		level := module.LevelDegraded
		if lag > ops.LostAfter {
			level = module.LevelDown
		}
		found = append(found, module.Condition{
			Level: level,
			Text: fmt.Sprintf("数据滞后 %s：%d 项操作已保存但尚未生效，办理人查看的数据可能不是最新状态。",
				ops.FormatDuration(lag), f.Pending),
		})
	}

	if lag := time.Duration(f.OutboxLag) * time.Second; lag > ops.LateAfter {
		found = append(found, module.Condition{
			Level: module.LevelDegraded,
			Text:  fmt.Sprintf("提醒延迟 %s：%d 条尚未分发。", ops.FormatDuration(lag), f.Outbox),
		})
	}

	if isSlow(f.TookMS) {
		found = append(found, module.Condition{
			Level: module.LevelDegraded,
			Text:  fmt.Sprintf("数据库响应缓慢：基础查询耗时 %d 毫秒。", f.TookMS),
		})
	}

	if f.MaxClients > 0 && f.Clients*100 >= f.MaxClients*ops.FullServer {
		found = append(found, module.Condition{
			Level: module.LevelDegraded,
			Text:  fmt.Sprintf("数据库连接数接近上限：当前 %d 个，上限 %d 个。", f.Clients, f.MaxClients),
		})
	}

	return found
}

// troubles returns a problem if the engine does not answer, or answers slowly.
func (v EngineView) troubles() []module.Condition {
	switch {
	case v.Figures == nil:
		return []module.Condition{
			{Level: module.LevelDown, Text: v.Error + "查询不受影响；新提交的操作已保存，恢复后生效；期限数据不会丢失。"},
		}
	case isSlow(v.Figures.TookMS):
		return []module.Condition{{
			Level: module.LevelDegraded,
			Text:  fmt.Sprintf("流程引擎响应缓慢：基础查询耗时 %d 毫秒。", v.Figures.TookMS),
		}}
	}
	return nil
}

func isSlow(ms int64) bool { return time.Duration(ms)*time.Millisecond > ops.SlowAnswer }
