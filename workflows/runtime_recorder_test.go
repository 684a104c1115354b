//go:build record

package workflows

import "testing"

func TestRuntimeRecord(t *testing.T) { runtimeFamily.record(t) }
