package pgtest

import (
	"fmt"
	"math/rand/v2"
	"net"
)

// FreePort returns a port of the loopback address on which nobody listens now. It lies below those that the system
// hands out, so no other test is given it while a killed program is away.
func FreePort() (port int, err error) {
	for range 100 {
		port = 12000 + rand.IntN(20000)
		var listener net.Listener
		if listener, err = net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port)); err == nil {
			return port, listener.Close()
		}
	}
	return 0, err
}
