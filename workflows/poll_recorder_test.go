//go:build record

package workflows

import "testing"

func TestPollRecord(t *testing.T) { pollFamily.record(t) }
