// Package incidents holds the end-to-end tests of stuck cases, their remedies, and telemetry.
package incidents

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
