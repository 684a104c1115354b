package store_test

import (
	"net"
	"net/textproto"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/notify/channel"
	"gongzhi/internal/store/storetest"
)

// refusal is the reply of a mail server to each line that contains a text. The line "end of DATA" stands for a mail.
type refusal struct{ line, reply string }

// serveMail answers one SMTP session. It announces no extension, and so no enhanced status codes.
func serveMail(connection *textproto.Conn, refused refusal) error {
	reply := "220 mail"
	for {
		if err := connection.PrintfLine("%s", reply); err != nil {
			return err
		}

		line, err := connection.ReadLine()
		if line == "DATA" {
			_ = connection.PrintfLine("354 go on") // the next read fails too
			_, err = connection.ReadDotBytes()
			line = "end of DATA"
		}
		if err != nil {
			return err
		}

		switch {
		case line == "QUIT":
			reply = "221 bye"
		case refused.line != "" && strings.Contains(line, refused.line):
			reply = refused.reply
		default:
			reply = "250 ok"
		}
	}
}

// sendDueMail sends the mails that are due at a time after storetest.Now to a server that refuses some of them, and
// returns how many it has taken.
func sendDueMail(t *testing.T, b storetest.Bundle, after time.Duration, refused refusal) (taken int) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer func() { require.NoError(t, listener.Close()) }()
	go func() {
		if connection, err := listener.Accept(); err == nil {
			_ = serveMail(textproto.NewConn(connection), refused) // it ends when the client hangs up
			_ = connection.Close()
		}
	}()

	at := tick()
	at.Engine = storetest.Now.Add(after)
	settings := channel.MailConfig{Address: listener.Addr().String(), From: "gongzhi@example.cn", TLS: "none"}
	sender, err := channel.NewMail(settings, func() time.Time { return at.Engine })
	require.NoError(t, err)

	list := claim(t, b, at)
	require.NotEmpty(t, list)
	var parcels []notify.Parcel
	for _, d := range list {
		parcels = append(parcels, notify.Parcel{ID: d.ID, Letter: d.Letter, Choice: d.Choice})
	}

	var results []notify.Result
	for i, err := range sender.Send(t.Context(), parcels) {
		outcome := notify.Retries.Judge(list[i].History(), err, at.Engine)
		results = append(results, notify.Settle(list[i], outcome, at.Case))
		if err == nil {
			taken++
		}
	}
	require.NoError(t, b.SettleDeliveries(t.Context(), list[0].Claim, results))
	return taken
}

// queueMail queues a mail without a case, like a digest, to each user. The addresses of all but li begin with "x.".
func queueMail(t *testing.T, b storetest.Bundle, source string, users ...string) {
	t.Helper()
	for _, user := range users {
		choice := mailing()
		if user != "li" {
			choice.Address = "x." + user + "@example.cn"
		}
		require.NoError(t, b.SaveNotifyChoice(t.Context(), user, choice))

		message := messageToLi(source+user, notify.Urged)
		message.To.User = user
		require.NoError(t, b.QueueMessages(t.Context(), []notify.Message{message}))
	}
	fanOut(t, b, tick())
}

func countFailedMails(t *testing.T, b storetest.Bundle) int {
	t.Helper()
	backlog, err := b.NotifyBacklog(t.Context(), tick())
	require.NoError(t, err)
	return backlog.Failed
}

// testRefusalsInARow: a server that refuses everybody is a dead channel whatever it replies, and gets the mails again.
func testRefusalsInARow(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	for i, refused := range []refusal{
		{"RCPT", "554 5.7.1 <li@example.cn>: Relay access denied"},
		{"RCPT", "550 relay not permitted"},
		{"end of DATA", "554 5.7.1 Message rejected as spam"},
	} {
		begin := time.Duration(i) * 10 * time.Hour
		queueMail(t, b, refused.reply+"a", "li", "wang")
		queueMail(t, b, refused.reply+"b", "li", "wang")
		sendDueMail(t, b, begin, refused)
		_, isDead := mailOutage(t, b, begin)
		require.False(t, isDead, "two people are not the channel")

		queueMail(t, b, refused.reply, "zhou")
		for _, after := range []time.Duration{begin + time.Hour, begin + 2*time.Hour} {
			sendDueMail(t, b, after, refused)
			reason, isDead := mailOutage(t, b, after)
			require.True(t, isDead, refused.reply)
			require.Equal(t, "邮件服务器拒收（"+refused.reply[:3]+"）", reason)
			require.Zero(t, countFailedMails(t, b), "nobody is blamed")
		}

		require.Equal(t, 5, sendDueMail(t, b, begin+3*time.Hour, refusal{}))
		_, isDead = mailOutage(t, b, begin+3*time.Hour)
		require.False(t, isDead)
	}

	queueMail(t, b, "first of a batch", "li")
	queueMail(t, b, "rest of a batch", "wang", "zhou", "sun")
	require.Equal(t, 1, sendDueMail(t, b, 30*time.Hour, refusal{"<x.", "550 no"}))
	_, isDead := mailOutage(t, b, 30*time.Hour)
	require.True(t, isDead, "the refusals have followed the success")
	require.Equal(t, 3, sendDueMail(t, b, 31*time.Hour, refusal{}))

	appendOpenCase(t, b, goodCase)
	queueMail(t, b, "last", "zhou")
	sendDueMail(t, b, 40*time.Hour, refusal{"RCPT", "550 no"})
	sendDueMail(t, b, 65*time.Hour, refusal{"RCPT", "550 no"})
	_, isDead = mailOutage(t, b, 1000*time.Hour)
	require.True(t, isDead, "giving the mails up ends nothing")

	lost, err := b.Undelivered(t.Context(), 10)
	require.NoError(t, err)
	require.Len(t, lost, 2)
	for _, d := range lost {
		require.Equal(t, "邮件服务器拒收（550）", d.ChannelFault())
	}
}

// testDeadMailboxes: refusals among successes stay with their recipients, also those that once looked like an outage.
func testDeadMailboxes(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	gone := refusal{"<x.", "550 5.1.1 User unknown"}
	requireFailed := func(after time.Duration, want int) {
		t.Helper()
		_, isDead := mailOutage(t, b, after)
		require.False(t, isDead)
		require.Equal(t, want, countFailedMails(t, b))
	}

	queueMail(t, b, "a", "li", "wang", "zhou", "sun")
	require.Equal(t, 1, sendDueMail(t, b, 0, gone))
	requireFailed(0, 3)

	queueMail(t, b, "b", "wang", "zhou", "sun")
	sendDueMail(t, b, time.Minute, gone)
	requireFailed(time.Minute, 6)

	unexplained := refusal{"<x.", "550 no"}
	queueMail(t, b, "c", "wang", "zhou", "sun")
	sendDueMail(t, b, time.Hour, unexplained)
	queueMail(t, b, "d", "li")
	require.Equal(t, 1, sendDueMail(t, b, time.Hour+time.Second, unexplained))
	sendDueMail(t, b, 2*time.Hour, unexplained)
	requireFailed(2*time.Hour, 9)
}
