package polls

import (
	"context"
	"fmt"
	"strings"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
)

// A witness is here an outsider who keeps a poll's checkpoints, the signed hashes of all ballots so far, and so can
// prove later tampering. This file delivers checkpoints to a folder, a webhook or a mailbox.

// The intervals at which witnesses get checkpoints while a poll is open. Mail goes once a day.
const (
	courierInterval = time.Minute
	folderInterval  = 10 * time.Minute
	webhookInterval = time.Hour
	mailInterval    = 24 * time.Hour
	mailPreamble    = "请保存本邮件。邮件含对截至目前全部表决票的签名，此后任何一张被改动，均可据此发现。核对方法见表决公示页。\n\n"
	checkpointKind  = notify.Kind("checkpoint")
)

// WitnessAddress says where a witness gets its checkpoints. Exactly one of Folder, URL and Mail is set.
type WitnessAddress struct {
	Name              string
	Folder, URL, Mail string
}

// NewWitness returns the witness at an address. senders must have the channel that the address needs.
func NewWitness(at WitnessAddress, senders map[notify.Channel]notify.Sender) ballot.Witness {
	w := ballot.Witness{Name: at.Name}
	switch {
	case at.URL != "":
		w.Every = webhookInterval
		w.Send = newChannelSender(senders[notify.Webhook], notify.Choice{URL: at.URL, Form: notify.Plain}, "")
	case at.Mail != "":
		w.Every = mailInterval
		w.Send = newChannelSender(senders[notify.Mail], notify.Choice{Address: at.Mail}, mailPreamble)
	default:
		w.Every, w.Send = folderInterval, newFolderSender(at.Folder)
	}
	return w
}

// newFolderSender returns a function that writes each checkpoint to a file of its own in folder.
func newFolderSender(folder string) func(context.Context, string, ballot.Checkpoint) error {
	return func(_ context.Context, number string, c ballot.Checkpoint) error {
		return writeFileAtomically(
			folder,
			fmt.Sprintf("%s-%08d%s", strings.TrimSuffix(checkpointFileName(number), copySuffix), c.Size, copySuffix),
			c.Note,
		)
	}
}

// newChannelSender returns a function that sends a checkpoint through by to the recipient to, with the text
// before as a preamble.
func newChannelSender(
	by notify.Sender, to notify.Choice, before string,
) func(context.Context, string, ballot.Checkpoint) error {
	return func(ctx context.Context, number string, c ballot.Checkpoint) error {
		return by.Send(ctx, []notify.Parcel{{
			ID:     fmt.Sprintf("checkpoint-%s-%d", number, c.Size),
			Kind:   checkpointKind,
			Case:   number,
			At:     c.At,
			Choice: to,
			Letter: notify.Letter{
				Subject: fmt.Sprintf("表决 %s 的签名检查点：%d 条记录", number, c.Size),
				Text:    before + c.Note,
			},
		}})[0]
	}
}
