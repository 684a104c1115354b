//go:build record

package elections

import "testing"

func TestRecord(t *testing.T) { family.Record(t) }
