package ops

import (
	"context"
	"fmt"
	"time"

	"gongzhi/internal/procedure/wording"
)

// FailedDelivery is a reminder that failed permanently.
type FailedDelivery struct {
	ID       string
	Case     string
	Title    string // the title of the case
	Person   string
	Unit     string
	UnitName string
	Channel  string // as the screen shows it
	Why      string
	Shared   bool // Why is a failure of the channel, the same for all recipients
	At       time.Time
}

// FailedDeliveries reads what UndeliveredDetector needs.
type FailedDeliveries interface {
	// FailedDeliveries returns the permanently failed deliveries of open cases that were neither delivered through
	// another channel nor read.
	FailedDeliveries(ctx context.Context) ([]FailedDelivery, error)
	// DeadChannels returns why each channel is dead that takes no message, by its name on the screen.
	DeadChannels(ctx context.Context) (map[string]string, error)
}

// UndeliveredDetector finds reminders that did not arrive (提醒未送达): one finding for each person and channel, since
// the wrong address is one cause however many reminders went there, and one for each failure of a whole channel.
type UndeliveredDetector struct {
	Deliveries FailedDeliveries
}

// Kind returns Undelivered.
func (UndeliveredDetector) Kind() Kind { return Undelivered }

// Detect returns a finding for each dead channel. It groups the other failed deliveries by person and channel, or by
// channel and reason if the whole channel had failed.
func (d UndeliveredDetector) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	list, err := d.Deliveries.FailedDeliveries(ctx)
	if err != nil {
		return nil, err
	}

	dead, err := d.Deliveries.DeadChannels(ctx)
	if err != nil {
		return nil, err
	}

	var found []Finding
	for _, channel := range sortedKeys(dead) {
		found = append(found, deadChannelFinding(channel, dead[channel], list))
	}

	at := map[string]int{}
	var shared []FailedDelivery
	for _, f := range list {
		if f.Shared {
			if _, isDead := dead[f.Channel]; !isDead {
				shared = append(shared, f)
			}
			continue
		}

		cause := f.Person + "/" + f.Channel
		i, known := at[cause]
		if !known {
			i = len(found)
			at[cause] = i
			found = append(found, Finding{
				Cause:       cause,
				Since:       f.At,
				Responsible: f.UnitName,
				Unit:        f.Unit,
				Facts: map[string]string{
					"person":   f.Person,
					"channel":  f.Channel,
					"delivery": f.ID,
					FactRemedy: "通知接收人更正消息接收地址，再在「运行监控」中重新发送",
				},
			})
		}

		one := &found[i]
		if f.At.Before(one.Since) {
			one.Since = f.At
		}
		one.Cases = append(one.Cases, Affected{Number: f.Case, Title: f.Title})
		more := ""
		if n := len(one.Cases); n > 1 {
			more = fmt.Sprintf("，共 %d 条", n)
		}

		one.Sentence = emphasisedSentence(wording.ToneYellow, "发送给 ", f.Person,
			" 的提醒未送达："+f.Channel+"，"+trimFullStop(f.Why)+more+"。")
	}

	return append(found, channelFindings(shared)...), nil
}

// deadChannelFinding returns the one finding of a channel that takes no message, with the cases of those deliveries
// of list that were given up because of it.
func deadChannelFinding(channel, why string, list []FailedDelivery) Finding {
	finding := Finding{
		Cause:       channel,
		Responsible: "运维人员",
		Facts: map[string]string{
			"channel":  channel,
			FactRemedy: "通知运维人员执行 doctor 命令（检查邮件须加 --mail-to 地址），并按提示更正",
		},
	}

	lost := 0
	listed := map[string]bool{}
	for _, f := range list {
		if !f.Shared || f.Channel != channel {
			continue
		}
		lost++
		finding.Facts["delivery"] = f.ID
		if !listed[f.Case] {
			listed[f.Case] = true
			finding.Cases = append(finding.Cases, Affected{Number: f.Case, Title: f.Title})
		}
	}

	text := "：" + trimFullStop(why) + "。"
	if lost > 0 {
		text += fmt.Sprintf("%d 条消息未送达，请在修复后重新发送。", lost)
	}
	text += "站内消息不受影响。运维人员排除故障且有消息发送成功后，本提示自动消除。"
	finding.Sentence = emphasisedSentence(wording.ToneRed, "", channel+"发送失败", text)
	return finding
}

// channelFindings groups failed deliveries into one finding per channel and reason, without a unit: a channel
// serves all districts.
func channelFindings(list []FailedDelivery) []Finding {
	var found []Finding
	at := map[string]int{}
	counts := map[string]int{}
	listed := map[[2]string]bool{}
	for _, f := range list {
		cause := f.Channel + "/" + f.Why
		counts[cause]++
		if counts[cause] == 1 {
			at[cause] = len(found)
			found = append(found, Finding{
				Cause:       cause,
				Since:       f.At,
				Responsible: "运维人员",
				Facts: map[string]string{
					"channel":  f.Channel,
					"delivery": f.ID,
					FactRemedy: "在排除故障后，前往「运行监控」重新发送",
				},
			})
		}

		one := &found[at[cause]]
		if f.At.Before(one.Since) {
			one.Since = f.At
		}
		if !listed[[2]string{cause, f.Case}] {
			listed[[2]string{cause, f.Case}] = true
			one.Cases = append(one.Cases, Affected{Number: f.Case, Title: f.Title})
		}

		one.Sentence = emphasisedSentence(wording.ToneYellow, "", f.Channel+"发送失败",
			fmt.Sprintf("：%s。%d 条消息未送达。", trimFullStop(f.Why), counts[cause]))
	}

	return found
}
