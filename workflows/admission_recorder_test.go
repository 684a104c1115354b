//go:build record

package workflows

import "testing"

func TestAdmissionRecord(t *testing.T) { admissionFamily.record(t) }
