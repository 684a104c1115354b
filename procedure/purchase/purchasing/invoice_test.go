package purchasing

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhichTextsNameOneInvoice(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{"88880001", "No.88880001", true},
		{"№ 8888 0001", "发票号码：８８８８０００１", true},
		{"F-1", "f1", true},
		{"88880001", "No.88880002", false},
		{"20260803-1", "20260803-2", false},
		{"A1", "B1", false},
		{"无", "无", false},
	} {
		assert.Equal(t, c.want, IsSameInvoice(c.a, c.b), "%s and %s", c.a, c.b)
		assert.Equal(t, c.want, IsSameInvoice(c.b, c.a), "%s and %s", c.b, c.a)
	}
}
