// Package recovery holds the end-to-end tests of backups, moves to a cluster, and the recovery of the engine's data.
package recovery

import (
	"testing"

	"gongzhi/internal/apiclient"
	"gongzhi/test/system/systemtest"
)

type (
	fields  = map[string]any
	request = apiclient.Request
)

func TestMain(m *testing.M) { systemtest.Main(m) }
