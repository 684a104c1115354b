// Package clusters holds the end-to-end tests of clusters, killed programs and failing machines.
package clusters

import (
	"testing"

	"gongzhi/internal/apiclient"
	"gongzhi/test/system/systemtest"
)

type (
	request = apiclient.Request
	result  = apiclient.Result
)

func TestMain(m *testing.M) { systemtest.Main(m) }
