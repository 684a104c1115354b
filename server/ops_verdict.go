package server

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/ballot"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/procedure"
)

// Level is how well something of the machine is.
type Level string

// The levels.
const (
	LevelNormal   Level = "normal"
	LevelDegraded Level = "degraded"
	LevelDown     Level = "down"
)

// Condition is how something of the machine is, in a sentence.
type Condition struct {
	Level Level  `json:"level" enum:"normal,degraded,down"`
	Text  string `json:"text"`
}

// Trouble is what is wrong with a part of the machine.
type Trouble struct {
	Part string `json:"part" enum:"queues,database,engine"`
	Condition
}

// HealthVerdict is whether the machine is well enough to rely on what the screens show.
type HealthVerdict struct {
	Level Level    `json:"level" enum:"normal,degraded,down"`
	Word  string   `json:"word" doc:"正常, 降级 or 故障"`
	Why   []string `json:"why" doc:"each reason in a sentence, the worst first"`
}

// verdict weighs all that is known: the parts of the machine, the detectors with what they found of it, and the messages.
func (s *Server) verdict(ctx context.Context, h HealthView) HealthVerdict {
	var all []Condition
	for _, t := range h.Troubles {
		all = append(all, t.Condition)
	}
	if h.Database.Error == "" { // else the reason is said, and nothing more can be read
		all = append(all, look(ctx, s, "检测的情况", s.runs, RunsView.conditions)...)
		all = append(all, look(ctx, s, "卡住的事", s.countIncidents, machineIncidents)...)
		all = append(all, look(ctx, s, "提醒发送的情况", s.backlog, undelivered)...)
		all = append(all, look(ctx, s, "表决记录的情况", s.Polling.Store.HeldPolls, heldPolls)...)
		all = append(all, look(ctx, s, "见证人收到的检查点", s.Polling.Store.FailedSendings, unwitnessed)...)
	}
	return weigh(all)
}

// look asks for something more. That there is no answer is a reason too.
func look[T any](ctx context.Context, s *Server, what string, ask func(context.Context) (T, error), judge func(T) []Condition) []Condition {
	v, _ := part(ctx, s, what, ask)
	if v == nil {
		return []Condition{{LevelDegraded, "没有取到" + what + "，原因已写入日志"}}
	}
	return judge(*v)
}

var levelWords = map[Level]string{LevelNormal: "正常", LevelDegraded: "降级", LevelDown: "故障"}

// weigh is as bad as the worst.
func weigh(all []Condition) HealthVerdict {
	v := HealthVerdict{Level: LevelNormal, Why: []string{}}
	all = slices.DeleteFunc(all, func(c Condition) bool { return c.Level == LevelNormal })
	slices.SortStableFunc(all, func(a, b Condition) int { return cmp.Compare(badness(b.Level), badness(a.Level)) })
	for _, c := range all {
		v.Why = append(v.Why, procedure.FullStop(c.Text))
	}
	if len(all) > 0 {
		v.Level = all[0].Level
	}
	v.Word = levelWords[v.Level]
	return v
}

func badness(l Level) int { return slices.Index([]Level{LevelNormal, LevelDegraded, LevelDown}, l) }

// fresh says how old the list may be: since the oldest of the last good runs of the detectors.
func (v RunsView) fresh() Condition {
	var never []string
	for _, r := range v.Runs {
		if r.LastOK == nil {
			never = append(never, "「"+r.Title+"」")
		}
	}
	lag := time.Duration(v.Lag) * time.Second
	switch {
	case len(v.Runs) == 0:
		return Condition{LevelDown, "还没有检测过"}
	case len(never) > 0:
		return Condition{LevelDown, strings.Join(never, "、") + "的检测从未成功，清单不完整"}
	case lag > ops.LostAfter:
		return Condition{LevelDown, "数据滞后 " + ops.Span(lag) + "，清单不能作为依据"}
	case lag > ops.LateAfter:
		return Condition{LevelDegraded, "数据滞后 " + ops.Span(lag)}
	}
	return Condition{LevelNormal, "检测于 " + ops.Span(lag) + "前"}
}

func (v RunsView) conditions() []Condition {
	all := []Condition{v.Fresh}
	for _, r := range v.Runs {
		if r.Error != "" {
			all = append(all, Condition{LevelDegraded, "「" + r.Title + "」上一次检测出错"})
		}
	}
	return all
}

// machineIncidents are those of the machine itself: that people are late is not its fault.
func machineIncidents(c ops.Counts) []Condition {
	var all []Condition
	for _, k := range c.Kinds {
		if k.Count == 0 || !k.Kind.OfMachine() {
			continue
		}
		level := LevelDegraded
		if k.Kind == ops.NoWorker || k.Kind == ops.NoEngine {
			level = LevelDown
		}
		all = append(all, Condition{level, fmt.Sprintf("%s：%d 件未解决", k.Title, k.Count)})
	}
	return all
}

// heldPolls: an older copy of the data was opened, and ballots that were taken are missing.
func heldPolls(numbers []string) []Condition {
	var all []Condition
	for _, number := range numbers {
		all = append(all, Condition{LevelDown, "表决 " + number + " 缺少签过名的记录，已停止收票，等系统管理员在表决板上决定"})
	}
	return all
}

// unwitnessed: somebody outside does not get the checkpoints of a vote, and could not show later that it was changed.
func unwitnessed(failed map[string][]ballot.Sent) []Condition {
	var all []Condition
	for _, number := range slices.Sorted(maps.Keys(failed)) {
		for _, s := range failed[number] {
			all = append(all, Condition{LevelDegraded, fmt.Sprintf("表决 %s 的检查点送不到见证人 %s：%s（试了 %d 次，还在重试）", number, s.Witness, s.Reason, s.Failures)})
		}
	}
	return all
}

func undelivered(b notify.Backlog) []Condition {
	var all []Condition
	if b.Failed > 0 {
		all = append(all, Condition{LevelDegraded, fmt.Sprintf("%d 条提醒没有送达，不再重试", b.Failed)})
	}
	if b.Retrying > 0 {
		all = append(all, Condition{LevelDegraded, fmt.Sprintf("%d 条提醒发送失败，正在重试", b.Retrying)})
	}
	return all
}

// troubles are what is wrong with the queues, the database and the engine.
func (v HealthView) troubles() []Trouble {
	found := []Trouble{}
	in := func(part string, all []Condition) {
		for _, c := range all {
			found = append(found, Trouble{part, c})
		}
	}
	for _, q := range v.Queues {
		if q.Error == "" || v.Engine.Error == "" { // an engine that does not answer is said once
			in("queues", q.troubles())
		}
	}
	in("database", v.Database.troubles())
	in("engine", v.Engine.troubles())
	return found
}

func (q QueueView) troubles() []Condition {
	if q.Error != "" {
		return []Condition{{LevelDegraded, q.Error}}
	}
	var deserted []LaneView
	var found []Condition
	for _, l := range q.Lanes {
		name := "「" + q.Title + "」的" + l.Title + "任务"
		switch l.State {
		case "deserted":
			deserted = append(deserted, l)
			found = append(found, Condition{LevelDown, "没有程序在取" + name + waits(l) + "：这类事项不会前进。"})
		case "slow":
			found = append(found, Condition{LevelDegraded, name + "没有及时取走" + waits(l) + "：程序可能太少、太慢，或刚刚停了。"})
		}
	}
	if len(deserted) > 0 && len(deserted) == len(q.Lanes) {
		return []Condition{{LevelDown, "没有程序在取「" + q.Title + "」的任务" + waits(deserted...) + "：" + q.Stops + "。"}}
	}
	return found
}

// waits says after a comma what lies there; nothing where nothing does.
func waits(lanes ...LaneView) string {
	n, oldest := int64(0), int64(0)
	for _, l := range lanes {
		n, oldest = n+l.Backlog, max(oldest, l.Oldest)
	}
	if n == 0 {
		return ""
	}
	return fmt.Sprintf("，积压 %d 项，最早的已等 %s", n, ops.Span(time.Duration(oldest)*time.Second))
}

func (v DatabaseView) troubles() []Condition {
	f := v.Figures
	if f == nil {
		return []Condition{{LevelDown, v.Error}}
	}
	var found []Condition
	if lag := time.Duration(f.Lag) * time.Second; lag > ops.LateAfter {
		level := LevelDegraded
		if lag > ops.LostAfter {
			level = LevelDown
		}
		found = append(found, Condition{level, fmt.Sprintf("数据滞后 %s：%d 项操作已存下，还没有办成；办理人看到的可能不是最新的。", ops.Span(lag), f.Pending)})
	}
	if lag := time.Duration(f.OutboxLag) * time.Second; lag > ops.LateAfter {
		found = append(found, Condition{LevelDegraded, fmt.Sprintf("提醒滞后 %s：%d 条还没有分到人。", ops.Span(lag), f.Outbox)})
	}
	if slow(f.TookMS) {
		found = append(found, Condition{LevelDegraded, fmt.Sprintf("数据库答得慢：最简单的一问用了 %d 毫秒。", f.TookMS)})
	}
	if f.MaxClients > 0 && f.Clients*100 >= f.MaxClients*ops.FullServer {
		found = append(found, Condition{LevelDegraded, fmt.Sprintf("数据库的连接快用完了：已有 %d 个，上限 %d 个。", f.Clients, f.MaxClients)})
	}
	return found
}

func (v EngineView) troubles() []Condition {
	switch {
	case v.Figures == nil:
		return []Condition{{LevelDown, v.Error + "查询照常；新的操作存着，恢复后办成；期限不丢。"}}
	case slow(v.Figures.TookMS):
		return []Condition{{LevelDegraded, fmt.Sprintf("流程引擎答得慢：最简单的一问用了 %d 毫秒。", v.Figures.TookMS)}}
	}
	return nil
}

func slow(ms int64) bool { return time.Duration(ms)*time.Millisecond > ops.SlowAnswer }
