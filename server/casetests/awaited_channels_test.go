package casetests

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/textproto"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/activities"
	"gongzhi/internal/notify"
	"gongzhi/internal/notify/channel"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/workplace"
	"gongzhi/server/servertest"
	"gongzhi/server/workplaceapi"
	"gongzhi/test/need"
	"gongzhi/test/workplacetest"
)

// conduct is how the stand-in of a channel treats a message.
type conduct string

const (
	accepts conduct = "accepts"
	refuses conduct = "refuses" // this recipient, for good
	fails   conduct = "fails"   // for now
	hangs   conduct = "hangs"   // it takes the request, and never answers
)

// standIn starts a local server of a channel, notes the address of "member" there, and returns the real sender.
type standIn func(w *servertest.World, how conduct, choice *notify.Choice) notify.Sender

// TestATaskSaysWhatBecameOfItsMessage sends a reminder of a task through each real sender to a local server.
func TestATaskSaysWhatBecameOfItsMessage(t *testing.T) {
	t.Parallel()
	for _, way := range []struct {
		name    string
		channel notify.Channel
		start   standIn
	}{
		{name: "企业微信", channel: notify.Workplace, start: startVendor(workplace.WeCom)},
		{name: "钉钉", channel: notify.Workplace, start: startVendor(workplace.DingTalk)},
		{name: "邮件", channel: notify.Mail, start: startMailServer},
		{name: "机器人", channel: notify.Webhook, start: startRobot},
		{name: "短信", channel: notify.SMS, start: startSMSProvider},
	} {
		says := map[conduct]string{
			accepts: "站内和" + way.name,
			refuses: "仅站内，" + way.name + "未送达",
			fails:   "仅站内，" + way.name + "未送达（重试中）",
			hangs:   "仅站内，" + way.name + "未送达（重试中）",
		}
		if way.channel == notify.SMS { // it may have gone out, so it is not sent again
			says[fails], says[hangs] = says[refuses], says[refuses]
		}

		for how, want := range says {
			t.Run(way.name+" "+string(how), func(t *testing.T) {
				t.Parallel()
				if how == hangs {
					need.Time(t)
				}

				w := servertest.New(t, servertest.WithWorkplace)
				choice := notify.DefaultQuietHours()
				choice.Channels = []notify.Channel{way.channel}
				sender := way.start(w, how, &choice)
				require.NoError(t, w.SaveNotifyChoice(t.Context(), "member", choice))
				notifier := activities.Notifier{
					Outbox:    w.Store,
					Senders:   map[notify.Channel]notify.Sender{way.channel: sender},
					Now:       w.App.Clock.Engine,
					Clock:     procedure.RealClock,
					PublicURL: w.App.PublicURL,
				}

				clerk := w.As("clerk")
				w.Record(servertest.SampleNumber, procedure.TaskReminded,
					procedure.Reminded{Task: w.TaskID, Rung: procedure.RungYellow})
				_, err := notifier.FanOut(t.Context())
				require.NoError(t, err)
				require.Equal(t, "仅站内，"+way.name+"待发送", readAwaited(t, w, clerk).Reminders.Channels)

				_, err = notifier.SendDeliveries(t.Context())
				require.NoError(t, err)
				if link, ok := sender.(*workplace.Link); ok && how == refuses { // 钉钉 says so only when it is asked
					w.Now = w.Now.Add(time.Minute)
					require.NoError(t, link.FollowUp(t.Context(), "2026-09-21"))
				}

				got := readAwaited(t, w, clerk).Reminders
				require.Equal(t, want, got.Channels)
				require.Equal(t, how != accepts, got.Reach == "failed")
			})
		}
	}
}

func startVendor(vendor workplace.Vendor) standIn {
	return func(w *servertest.World, how conduct, _ *notify.Choice) notify.Sender {
		server := w.Vendor(string(vendor), workplacetest.Member{Account: "LiSi", Closed: how == refuses})
		server.With(func(st *workplacetest.State) {
			st.Faults = workplacetest.Faults{Down: how == fails, Hang: how == hangs}
		})

		require.NoError(w.T, w.ChangeContact(w.T.Context(), "member", record.ContactChange{Workplace: new("LiSi")}))
		w.App.Cases.WorkplaceName = vendor.Title()
		return servertest.FeatureOf[*workplaceapi.Service](w).Link
	}
}

func startMailServer(w *servertest.World, how conduct, choice *notify.Choice) notify.Sender {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(w.T, err)
	w.T.Cleanup(func() { require.NoError(w.T, listener.Close()) })
	go func() {
		if connection, err := listener.Accept(); err == nil {
			answerSMTP(textproto.NewConn(connection), how)
		}
	}()

	config := channel.MailConfig{Address: listener.Addr().String(), From: "gongzhi@example.cn", TLS: "none"}
	if how == hangs {
		config.Limit = time.Second
	}
	sender, err := channel.NewMail(config, time.Now)
	require.NoError(w.T, err)

	choice.Address = "li@example.cn"
	return sender
}

// answerSMTP serves one session, until the client hangs up.
func answerSMTP(connection *textproto.Conn, how conduct) {
	defer func() { _ = connection.Close() }()
	toRecipient := map[conduct]string{accepts: "250 ok", refuses: "550 5.1.1 no such user", fails: "451 try later"}

	for reply := "220 mail"; connection.PrintfLine("%s", reply) == nil; {
		line, err := connection.ReadLine()
		reply = "250 ok"
		switch {
		case err != nil:
			return
		case strings.HasPrefix(line, "RCPT") && how == hangs:
			_, _ = io.Copy(io.Discard, connection.R)
		case strings.HasPrefix(line, "RCPT"):
			reply = toRecipient[how]
		case line == "DATA":
			_ = connection.PrintfLine("354 go on") // the next write fails too
			_, _ = connection.ReadDotBytes()
		case line == "QUIT":
			reply = "221 bye"
		}
	}
}

// startHTTPServer starts a server that answers with one of two bodies, and returns its URL and a list that allows it.
func startHTTPServer(t *testing.T, how conduct, acceptance, refusal string) (string, channel.Allowed) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body) // only then does the server notice that the client has left
		switch how {
		case accepts:
			_, _ = fmt.Fprint(w, acceptance)
		case refuses:
			_, _ = fmt.Fprint(w, refusal)
		case fails:
			w.WriteHeader(http.StatusServiceUnavailable)
		case hangs:
			<-r.Context().Done()
		}
	}))
	t.Cleanup(server.Close)

	allowed, err := channel.ParseAllowed(server.URL + ",127.0.0.1/32")
	require.NoError(t, err)
	return server.URL, allowed
}

func startRobot(w *servertest.World, how conduct, choice *notify.Choice) notify.Sender {
	address, allowed := startHTTPServer(w.T, how, `{"errcode":0}`, `{"errcode":310000,"errmsg":"keywords"}`)
	choice.URL, choice.Form = address, notify.DingTalk
	return channel.NewWebhook(allowed, time.Now)
}

func startSMSProvider(w *servertest.World, how conduct, choice *notify.Choice) notify.Sender {
	address, allowed := startHTTPServer(w.T, how, `{"rspcod":"success"}`, `{"rspcod":"InvalidMessage"}`)
	config := channel.CloudSMSConfig{
		Provider: "mas",
		URL:      address + "/sms/submit",
		Account:  "account",
		Secret:   "secret",
		Sign:     "sign",
		Company:  "星梧区",
	}
	if how == hangs {
		config.Timeout = 3 * time.Second
	}
	sender, err := channel.NewCloudSMS(config, allowed, time.Now)
	require.NoError(w.T, err)

	choice.Phone = "13800000000"
	return sender
}
