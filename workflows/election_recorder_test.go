//go:build record

package workflows

import "testing"

func TestElectionRecord(t *testing.T) { electionFamily.record(t) }
