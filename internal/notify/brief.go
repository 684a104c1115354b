package notify

import (
	"cmp"
	"strings"

	"gongzhi/internal/procedure/plaintext"
)

// BriefTemplate is one of the fixed texts of an SMS, with its variables written as SMS providers register them.
type BriefTemplate string

// The fixed texts. A provider approves each before it can be sent, so a change needs a new approval at
// every installation.
const (
	ReminderBrief BriefTemplate = "您有一条工作提醒：${kind}，办件编号${number}，请登录查看。"
	ReceivedBrief BriefTemplate = "您的事项已登记，编号${number}。有了结果会再发短信。"
	ResultBrief   BriefTemplate = "您的事项（编号${number}）${result}。详情请凭查询码查看，或凭编号向办理单位询问。"
	VoteBrief     BriefTemplate = "${organiser}提醒您：「${title}」表决将于${day}截止。" +
		"如尚未表决，请按表决通知信上的方法参加；未收到通知信或有疑问，请联系${contact}。"
)

// maxVariable is how many characters a template variable may have at the provider Alibaba Cloud (阿里云).
const maxVariable = 35

// Brief is an SMS for an outside provider: it has no person's name and no link.
type Brief struct {
	Template  BriefTemplate
	Variables map[string]string
}

// Brief returns the approved SMS template for the parcel's kind, with its variables. The parcel's own text is not used.
func (p Parcel) Brief() Brief {
	if p.Reminder != nil {
		reminder := *p.Reminder
		reminder.Organiser = p.mark + reminder.Organiser
		return reminder.Brief()
	}

	number := plaintext.Truncate(p.mark+cmp.Or(p.Case, "无"), maxVariable)
	switch p.Kind {
	case Received:
		return Brief{ReceivedBrief, map[string]string{"number": number}}
	case Progress:
		return Brief{
			ResultBrief,
			map[string]string{"number": number, "result": plaintext.Truncate(p.Result, maxVariable)},
		}
	}
	return Brief{ReminderBrief, map[string]string{"number": number, "kind": cmp.Or(p.Kind.Title(), "测试消息")}}
}

// Text returns the text with its variables filled in.
func (b Brief) Text() string {
	var pairs []string
	for name, value := range b.Variables {
		pairs = append(pairs, "${"+name+"}", value)
	}
	return strings.NewReplacer(pairs...).Replace(string(b.Template))
}
