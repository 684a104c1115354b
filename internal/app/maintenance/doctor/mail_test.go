package doctor

import (
	"net"
	"net/textproto"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/config"
)

// refuseRecipients answers one SMTP session as a server that does not relay.
func refuseRecipients(listener net.Listener) {
	accepted, err := listener.Accept()
	if err != nil {
		return
	}
	defer func() { _ = accepted.Close() }()

	connection := textproto.NewConn(accepted)
	for reply := "220 mail"; connection.PrintfLine("%s", reply) == nil; {
		line, err := connection.ReadLine()
		if err != nil {
			return
		}

		reply = "250 ok"
		if strings.HasPrefix(line, "RCPT") {
			reply = "550 relay not permitted"
		}
	}
}

func TestARefusedTestMailShowsTheServersReply(t *testing.T) {
	t.Parallel()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer func() { require.NoError(t, listener.Close()) }()
	go refuseRecipients(listener)

	var e examination
	e.Config = config.Config{SMTPAddress: listener.Addr().String(), SMTPFrom: "gongzhi@example.cn", SMTPTLS: "none"}
	e.MailTo = "it@example.cn"
	finding := e.checkMail(t.Context())

	require.Equal(t, Failed, finding.Level)
	require.ErrorContains(t, finding.Err, "relay not permitted")
}
