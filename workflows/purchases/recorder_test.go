//go:build record

package purchases

import "testing"

func TestRecord(t *testing.T) { family.Record(t) }
