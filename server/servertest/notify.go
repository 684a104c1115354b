package servertest

import (
	"context"
	"errors"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/server/notifyapi"
)

const robotAddress = "https://robot.example/send"

// robot is a fake webhook of a group chat. It records the messages that it is sent.
type robot struct {
	Took    []notify.Parcel
	Refuses string // why it takes nothing
}

// notifying returns notification dependencies in which mail and webhooks are configured, and SMS is not.
func (w *World) notifying() notifyapi.Notifying {
	return notifyapi.Notifying{
		Messages: w.Store,
		Channels: []notify.Channel{notify.Mail, notify.Webhook},
		Webhook: func(address string) error {
			if address == "https://evil.example/" {
				return errors.New("主机不在允许范围内")
			}
			return nil
		},
		Robot: func(ctx context.Context, p notify.Parcel) error {
			w.Robot.Took = append(w.Robot.Took, p)
			if err := w.NoteRobot(ctx, p.Choice.URL, w.Robot.Refuses, w.Now); err != nil || w.Robot.Refuses == "" {
				return err
			}
			return errors.New(w.Robot.Refuses)
		},
	}
}

// Chooses sets a user's notification channel.
func (w *World) Chooses(login string, ch notify.Channel) {
	w.T.Helper()
	c := notify.DefaultQuietHours()
	c.Channels = []notify.Channel{ch}
	switch ch {
	case notify.Webhook:
		c.URL = robotAddress
		c.Form = notify.DingTalk
		c.Secret = "秘密"
	case notify.SMS:
		c.Phone = "13800000000"
	}
	require.NoError(w.T, w.SaveNotifyChoice(w.T.Context(), login, c))
}

// Urged sends a user a reminder about a case. In-app delivery succeeds; other channels fail, because none is
// configured.
func (w *World) Urged(login, number, source string) {
	w.T.Helper()
	w.Tells(procedure.Holder{User: login}, number, source)
}

// Tells is Urged for any holder.
func (w *World) Tells(to procedure.Holder, number, source string) {
	w.T.Helper()
	require.NoError(w.T, w.QueueMessages(w.T.Context(), []notify.Message{{
		Source:    source,
		To:        to,
		Kind:      notify.Urged,
		At:        w.Now,
		Case:      number,
		Title:     "摸底登记",
		Task:      w.TaskID,
		TaskTitle: "会审",
		From:      "示例-钱二",
	}}))
	_, err := w.FanOut(w.T.Context(), notify.Tick{Engine: w.Now, Case: w.Now})
	require.NoError(w.T, err)
}

// The ids of the two deliveries that StockMessages creates.
var (
	InPlatform = notify.DeliveryID("urged", "member", notify.InApp)
	OverRobot  = notify.DeliveryID("urged", "member", notify.Webhook)
)

// StockMessages gives the user "member" an in-app message about the sample case, and a delivery that the robot
// rejected.
func (w *World) StockMessages() {
	w.T.Helper()
	w.Chooses("member", notify.Webhook)
	w.Urged("member", "XW-ZR-2026-014", "urged")
	const rename = "UPDATE deliveries SET id = ? WHERE user_id = 'member' AND channel = ?" // the store's ids are random
	w.Exec(rename, InPlatform, notify.InApp)
	w.Exec(rename, OverRobot, notify.Webhook)
	w.Exec("UPDATE deliveries SET attempts = 9, reason = '机器人拒收（关键词不符）' WHERE id = ?", OverRobot)
}
