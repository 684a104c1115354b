//go:build record

package polls

import "testing"

func TestRecord(t *testing.T) { family.Record(t) }
