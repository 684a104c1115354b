package app

import (
	"net"
	"strings"
)

// foundingPath is the console's page on which the first administrator is created. The secret follows it as the
// fragment, which browsers do not send, so that it appears in no proxy's log.
const foundingPath = "/start#"

// describeFounding returns the lines that tell the operator where the first administrator is created, or "" without a
// secret. addr is the address on which the program listens, base its base path, and publicURL may be empty.
func describeFounding(secret, addr, base, publicURL string) string {
	if secret == "" {
		return ""
	}

	host, port, _ := net.SplitHostPort(addr)
	if net.ParseIP(host).IsUnspecified() {
		host = "127.0.0.1"
	}
	local := net.JoinHostPort(host, port)
	text := "还没有管理员。请在浏览器里打开这个网址，建立本区和第一个管理员（只能用一次，不要给无关的人）：\n" +
		"  http://" + local + base + foundingPath + secret + "\n"
	if publicURL != "" {
		return text + "从别的电脑，经过代理打开：\n  " + strings.TrimRight(publicURL, "/") + foundingPath + secret +
			"\n"
	}

	return text + "这台机器上没有浏览器的，先在自己的电脑上执行 ssh -L " + port + ":" + local +
		" 这台机器，再用 127.0.0.1 打开。\n"
}
