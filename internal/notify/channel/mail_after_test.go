package channel

import (
	"bufio"
	"fmt"
	"net"
	"net/textproto"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
)

// moody is a mail server that behaves until it has taken a mail. From then on, after says what it answers on that
// connection; nothing means that it hangs up, and so does 421.
type moody struct {
	after func(verb string) string
	mu    sync.Mutex
	ids   []string // of the mails it has taken
}

func (s *moody) serve(c net.Conn) {
	defer func() { _ = c.Close() }()
	in := textproto.NewReader(bufio.NewReader(c))
	say := func(text string) bool {
		_, err := fmt.Fprintf(c, "%s\r\n", text)
		return err == nil
	}
	say("220 mail.example.cn")

	for taken := false; ; {
		line, err := in.ReadLine()
		if err != nil {
			return
		}

		verb := strings.ToUpper(strings.SplitN(line, " ", 2)[0])
		answer := map[string]string{
			"EHLO": "250-mail.example.cn\r\n250 8BITMIME",
			"DATA": "354 go on",
			"QUIT": "221 bye",
		}[verb]
		if answer == "" {
			answer = "250 ok"
		}
		if taken {
			answer = s.after(verb)
		}

		if answer == "" || !say(answer) || strings.HasPrefix(answer, "421") || verb == "QUIT" {
			return
		}
		if verb != "DATA" {
			continue
		}

		mail, err := in.ReadDotLines()
		if err != nil {
			return
		}

		for _, line := range mail {
			if id, ok := strings.CutPrefix(line, "Message-ID: <"); ok {
				s.mu.Lock()
				s.ids = append(s.ids, strings.SplitN(id, "@", 2)[0])
				s.mu.Unlock()
			}
		}

		taken = true
		if !say("250 taken") {
			return
		}
	}
}

func (s *moody) start(t *testing.T) *Mail {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	var serving sync.WaitGroup

	serving.Go(func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			serving.Go(func() { s.serve(c) })
		}
	})

	t.Cleanup(func() { require.NoError(t, l.Close()); serving.Wait() })
	m, err := NewMail(MailConfig{
		Address: l.Addr().String(),
		From:    "gongzhi@example.cn",
		TLS:     "none",
	}, func() time.Time { return stamp })
	require.NoError(t, err)
	return m
}

// TestMailAfterwards: a mail that the server took is delivered, whatever comes after, and the next one
// finds a connection.
func TestMailAfterwards(t *testing.T) {
	t.Parallel()
	for name, after := range map[string]func(verb string) string{
		"hangs up":    func(string) string { return "" },
		"421 to RSET": func(verb string) string { return map[string]string{"RSET": "421 too long"}[verb] },
		"502 to RSET": func(verb string) string {
			return map[string]string{"RSET": "502 what?", "QUIT": "221 bye"}[verb]
		},
		"421 to what is next": func(verb string) string {
			return map[string]string{"RSET": "250 ok", "NOOP": "421 one mail each", "MAIL": "421 one mail each"}[verb]
		},
		"421 to MAIL": func(verb string) string {
			return map[string]string{"RSET": "250 ok", "NOOP": "250 ok", "MAIL": "421 one mail each"}[verb]
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := &moody{after: after}
			errs := s.start(t).Send(t.Context(), []notify.Parcel{
				mailTo("li@example.cn", "a1"),
				mailTo("li@example.cn", "a2"),
				mailTo("li@example.cn", "a3"),
			})
			require.Equal(t, []error{nil, nil, nil}, errs)
			require.Equal(t, []string{"a1", "a2", "a3"}, s.ids, "each once")
		})
	}
}
