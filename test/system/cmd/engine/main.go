// Command engine runs a standalone Temporal server, as an installation has one, so that a test can kill it separately
// from its clients.
//
//	engine FOLDER 127.0.0.1:PORT NAMESPACE…
//
// On a folder it admits the clients that have ENGINE_CREDENTIAL.
// With postgres://… in place of the folder it is the server of a cluster, and takes the settings of Temporal's image
// from the environment: DYNAMIC_CONFIG_FILE_PATH, NUM_HISTORY_SHARDS.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"gongzhi/internal/embedded"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, os.Args[1], os.Args[2], os.Args[3:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, dir, listen string, beside []string) error {
	if strings.HasPrefix(dir, "postgres://") {
		return onPostgres(ctx, dir, listen, append(beside, embedded.DefaultNamespace))
	}

	namespaces := map[string]time.Duration{}
	for _, name := range beside {
		namespaces[name] = 24 * time.Hour
	}

	s, err := embedded.Start(ctx, embedded.Options{
		Dir:        dir,
		HostPort:   listen,
		Beside:     namespaces,
		Credential: os.Getenv("ENGINE_CREDENTIAL"),
	})
	if err != nil {
		return err
	}

	fmt.Println("the engine answers")
	<-ctx.Done()
	return s.Stop()
}
