package caseclient

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"os"
	"strings"
	"time"

	"golang.org/x/term"
)

// A person's session lasts for one command, and its cookie is never written to a file. There is no flag for the
// password, because other users of a machine see flags.

const signOutTimeout = 10 * time.Second

// credentials are the body of a sign-in.
type credentials struct {
	Login    string `json:"login"`
	Password string `json:"password"`
	Code     string `json:"code,omitempty"`
}

// signIn starts the session of o.login. It asks for a second factor if the server does.
func (o *options) signIn(ctx context.Context, api *client) (err error) {
	given := credentials{Login: o.login, Password: o.getenv(passwordVariable)}
	fromVariable := given.Password != ""
	if !fromVariable {
		if given.Password, err = o.ask(ctx, "密码 / Password: "); err != nil {
			return fmt.Errorf("未读取到密码：%w。在非终端环境执行时，请设置环境变量 %s\n"+
				"No password was read. Without a terminal, put it into %[2]s", err, passwordVariable)
		}
	}

	if api.http.Jar, err = cookiejar.New(nil); err != nil {
		return err
	}
	err = api.postSession(ctx, given)
	refused, isRefused := errors.AsType[refusal](err)
	if isRefused && refused.Code == "login.failed" && fromVariable {
		return fmt.Errorf("%w\n密码取自环境变量 %s。\nThe password came from %[2]s", err, passwordVariable)
	}
	if !isRefused || refused.Code != "login.code" {
		return err
	}

	code, err := o.ask(ctx, "动态口令 / One-time code: ")
	if err != nil {
		return fmt.Errorf("未读取到动态口令：%w。该账号须在终端中登录\n"+
			"This account has a second factor, so run this in a terminal", err)
	}
	given.Code = strings.TrimSpace(code)
	return api.postSession(ctx, given)
}

// postSession tries to sign in once. It never retries, because every attempt counts towards the lockout.
func (c *client) postSession(ctx context.Context, given credentials) error {
	body, err := json.Marshal(given)
	if err != nil {
		return err
	}

	var session struct{}
	return c.sendOnce(ctx, request{
		method:      http.MethodPost,
		path:        "/session",
		contentType: "application/json",
		body:        body,
	}, &session)
}

// signOut ends a person's session, even if ctx has ended. It does nothing for a token. A failure is only a warning,
// because the command's work is done.
func (c *client) signOut(ctx context.Context) {
	if c.token != "" {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), signOutTimeout)
	defer cancel()

	err := c.sendOnce(ctx, request{method: http.MethodPost, path: "/session?http_method=DELETE"}, nil)
	refused, _ := errors.AsType[refusal](err)
	if err != nil && refused.Status != http.StatusUnauthorized { // 401: the session has ended already
		fmt.Fprintf(c.warn, "注意：没有能退出登录，这次登录闲置以后自动到期。%s\n", err)
	}
}

// askOnTerminal reads a line without echo. It opens the terminal itself, because the standard input may be a form.
func askOnTerminal(ctx context.Context, prompt string) (string, error) {
	terminal, err := os.OpenFile("/dev/tty", os.O_RDWR, 0)
	if err != nil {
		return "", err
	}
	defer terminal.Close()

	descriptor := int(terminal.Fd())
	before, err := term.GetState(descriptor)
	if err != nil {
		return "", err
	}

	fmt.Fprint(terminal, prompt)
	defer fmt.Fprintln(terminal)

	var line []byte
	done := make(chan error, 1)
	go func() {
		var err error
		line, err = term.ReadPassword(descriptor)
		done <- err
	}()

	select {
	case err := <-done:
		return string(line), err
	case <-ctx.Done(): // the program catches Ctrl-C, which therefore does not end the reading
		return "", errors.Join(ctx.Err(), term.Restore(descriptor, before))
	}
}
