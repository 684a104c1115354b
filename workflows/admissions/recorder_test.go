//go:build record

package admissions

import "testing"

func TestRecord(t *testing.T) { family.Record(t) }
