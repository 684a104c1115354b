package polls

import (
	"context"
	"errors"
	"fmt"
	"net/mail"
	"path/filepath"
	"strings"
	"time"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/notify"
)

// The intervals at which witnesses get checkpoints while a poll is open. Mail goes once a day.
const (
	courierInterval = time.Minute
	folderInterval  = 10 * time.Minute
	webhookInterval = time.Hour
	mailInterval    = 24 * time.Hour
	mailPreamble    = "请保存这封邮件。它签下了到这时为止收到的全部票：以后谁改动其中任何一张，都会与它对不上。核对的办法见表决公示页。\n\n"
	checkpointKind  = notify.Kind("checkpoint")
)

// ParseWitnesses parses GONGZHI_WITNESSES: folders, https addresses and mail addresses, separated by commas. allowed checks an https address.
func ParseWitnesses(setting string, senders map[notify.Channel]notify.Sender, allowed func(url string) error) ([]ballot.Witness, error) {
	var list []ballot.Witness
	var errs []error
	for name := range strings.SplitSeq(setting, ",") {
		name = strings.TrimSpace(name)
		w := ballot.Witness{Name: name}
		switch {
		case name == "":
			continue
		case strings.HasPrefix(name, "https://") || strings.HasPrefix(name, "http://"):
			if err := allowed(name); err != nil {
				errs = append(errs, fmt.Errorf("GONGZHI_WITNESSES：%s：%w，请先写进 GONGZHI_WEBHOOK_HOSTS", name, err))
				continue
			}
			w.Every, w.Send = webhookInterval, newChannelSender(senders[notify.Webhook], notify.Choice{URL: name, Form: notify.Plain}, "")
		case filepath.IsAbs(name):
			w.Every, w.Send = folderInterval, newFolderSender(name)
		default:
			address, err := mail.ParseAddress(name)
			if err != nil || senders[notify.Mail] == nil {
				errs = append(errs, fmt.Errorf("GONGZHI_WITNESSES：「%s」须是 https 网址、绝对路径，或者邮箱（要先设好 GONGZHI_SMTP_ADDRESS）", name))
				continue
			}
			w.Every, w.Send = mailInterval, newChannelSender(senders[notify.Mail], notify.Choice{Address: address.Address}, mailPreamble)
		}
		list = append(list, w)
	}
	return list, errors.Join(errs...)
}

// newFolderSender returns a function that writes each checkpoint to a file of its own in folder.
func newFolderSender(folder string) func(context.Context, string, ballot.Checkpoint) error {
	return func(_ context.Context, number string, c ballot.Checkpoint) error {
		return writeFileAtomically(folder, fmt.Sprintf("%s-%08d%s", strings.TrimSuffix(checkpointFileName(number), copySuffix), c.Size, copySuffix), c.Note)
	}
}

// newChannelSender returns a function that sends a checkpoint through by to the recipient to, with the text before as a preamble.
func newChannelSender(by notify.Sender, to notify.Choice, before string) func(context.Context, string, ballot.Checkpoint) error {
	return func(ctx context.Context, number string, c ballot.Checkpoint) error {
		return by.Send(ctx, []notify.Parcel{{
			ID: fmt.Sprintf("checkpoint-%s-%d", number, c.Size), Kind: checkpointKind, Case: number, At: c.At, Choice: to,
			Letter: notify.Letter{Subject: fmt.Sprintf("表决 %s 的签名检查点：%d 条记录", number, c.Size), Text: before + c.Note},
		}})[0]
	}
}
