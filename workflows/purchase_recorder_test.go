//go:build record

package workflows

import "testing"

func TestPurchaseRecord(t *testing.T) { purchaseFamily.record(t) }
