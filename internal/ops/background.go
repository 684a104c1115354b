package ops

import (
	"cmp"
	"context"
	"time"

	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// Background work is a job of one process, or a chore, which is a scheduled activity that any worker may run. Its
// failures are stored as faults without a case. The Activity of such a fault is the name of the job or chore. A job's
// fault also has the name of its process as Run and its title as Type, and has no Error if the job is stalled.

// BackgroundFaults stores the faults of background work.
type BackgroundFaults interface {
	BackgroundFaults(ctx context.Context) ([]record.Fault, error)
	NoteFault(ctx context.Context, f record.Fault) error
	ClearFault(ctx context.Context, number, run, activity string) error
}

// BackgroundDetector finds the jobs and chores that keep failing, in whichever process (后台任务).
type BackgroundDetector struct {
	Faults BackgroundFaults
	Engine func() time.Time // real time
}

// backgroundFailsFor is how long background work must have failed to be reported.
const backgroundFailsFor = 5 * time.Minute

var choreTitles = map[string]string{
	"RelayCommands":  "重发未确认的操作",
	"ReviveBatches":  "恢复已中断的批量处置",
	"ClearLeftovers": "清理过期数据",
	"RemindTerms":    "发送任期届满提醒",
	"FileScheduled":  "定期发起办件",
	"RemindPolls":    "发送表决提醒",
	"Reseat":         "更新待办的办理人",
	"SweepIncidents": "检测卡点",
	"SendDeliveries": "向各渠道发送消息",
}

const (
	failingRemedy = "根据「运行监控」中的错误信息更正有误的内容；无法判断原因的，请联系运维人员"
	stalledRemedy = "通知运维人员重启程序"
)

// Kind returns Background.
func (BackgroundDetector) Kind() Kind { return Background }

// Detect returns one finding for each job or chore that has failed for backgroundFailsFor. It deletes the faults of
// processes that no longer report.
func (d BackgroundDetector) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	faults, err := d.Faults.BackgroundFaults(ctx)
	if err != nil {
		return nil, err
	}

	var found []Finding
	for _, fault := range faults {
		if fault.Run != "" && d.Engine().Sub(fault.Last).Abs() >= reportLife {
			if err := d.Faults.ClearFault(ctx, "", fault.Run, fault.Activity); err != nil {
				return nil, err
			}
			continue
		}

		hasLasted := fault.Last.Sub(fault.First).Abs() >= backgroundFailsFor
		if hasLasted && !hasCause(found, fault.Activity) {
			found = append(found, newBackgroundFinding(fault))
		}
	}

	return found, nil
}

// newBackgroundFinding keeps the error out of the sentence, which is sent in messages: an error may hold anything.
func newBackgroundFinding(fault record.Fault) Finding {
	name := "后台任务「" + cmp.Or(choreTitles[fault.Activity], fault.Type) + "」"
	text := name + "持续失败，请根据错误信息排除故障。系统仍在重试，成功后本提示自动消除。"
	facts := map[string]string{"error": fault.Error, FactRemedy: failingRemedy}
	if fault.Error == "" {
		text = name + "长时间未完成，须重启程序后方可再次运行。"
		facts = map[string]string{FactRemedy: stalledRemedy}
	}

	if fault.Run != "" {
		facts["process"] = fault.Run
	}
	return Finding{
		Cause:       fault.Activity,
		Responsible: technicians,
		Facts:       facts,
		Sentence:    plainSentence(text, wording.ToneRed),
	}
}
