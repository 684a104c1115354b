package pgtest

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"sync"
)

// triedPorts holds the ports that FreePort has tried, since a caller may not listen on its port yet.
var triedPorts sync.Map

// FreePort returns a port of the loopback address on which nobody listens now, and never the same one twice. It lies
// below those that the system hands out, so no other test is given it while a killed program is away.
func FreePort() (int, error) {
	for range 100 {
		port := 12000 + rand.IntN(20000)
		if _, wasTried := triedPorts.LoadOrStore(port, true); wasTried {
			continue
		}
		if listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port)); err == nil {
			return port, listener.Close()
		}
	}
	return 0, errors.New("no free port was found in 100 attempts")
}
