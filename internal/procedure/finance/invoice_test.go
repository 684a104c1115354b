package finance

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhichNumbersNameOneInvoice(t *testing.T) {
	t.Parallel()
	const full, same, perhaps, different = "26332000000123456789", "same", "perhaps", "different"
	compare := func(a, b string) string {
		parse := func(text string) []Invoice {
			number, code, _ := strings.Cut(text, " with ")
			return ParseInvoices(number, code)
		}
		switch some, others := parse(a), parse(b); {
		case !ShareInvoice(some, others):
			return different
		case slices.ContainsFunc(some, func(i Invoice) bool { return slices.ContainsFunc(others, i.IsSame) }):
			return same
		}
		return perhaps
	}

	for _, c := range []struct{ a, b, want string }{
		{full, "No.２６３３ 2000-0001 2345 6789", same},
		{full, full + " with 123", same},
		{full, full + "、26332000000123456780", same},
		{full, "26332000000123456780", different},
		{full, full + "（1张）", same},
		{full, full + " 1张", same},
		{full, "26332000000123456780 " + full, same},
		{"12345679", "12345678、12345679", perhaps},
		{"12345679", "12345678 12345679", perhaps},
		{"12345679 with 3100182130", "12345678，12345679 with 3100182130", same},
		{"3100182130 88880001", "310018213088880001", same},
		{"3100182130 88880001", "代码3100182130，号码88880002、88880001", same},
		{"031001821300/88880001", "88880001 with 031001821300", same},
		{"88880002 with 031001821300", "031001821300 88880001、88880002", same},
		{"88880002 with 233001821300", "233001821300-88880001，88880002", same},
		{"88880002 with 031001821300", "03100182130088880001、88880002", same},
		{"88880002 with 3100182130", "310018213088880001、88880002", same},
		{"88880006 with 031001821300", "031001821300 88880001 88880002 88880003 88880004 88880005 88880006", same},
		{"88880005", "88880001 88880002 88880003 88880004 88880005", perhaps},
		{"88880002 with 031001821300", full + "、88880002", perhaps},
		{full, "26332000 000123456789", same},
		{"3100182130/88880001", "3100182130/88880002", different},
		{"0001 with 123", "0001 with 123", same},
		{"88880001 with 3100182130", "8888 0001 with ３１００１８２１３０", same},
		{"88880001 with 3100182130", "3100182130-88880001", same},
		{"88880001 with 3100182130", "88880001 with 3100182131", different},
		{"88880001 with 3100182130", "88880001", perhaps},
		{"88880001 with 无", "88880001 with 无", perhaps},
		{"№ 8888 0001", "发票号码：８８８８０００１", perhaps},
		{"F-1", "f1", perhaps},
		{"88880001", "No.88880002", different},
		{"20260803-1", "20260803-2", different},
		{"A1", "B1", different},
		{"无", "无", different},
	} {
		assert.Equal(t, c.want, compare(c.a, c.b), "%s and %s", c.a, c.b)
		assert.Equal(t, c.want, compare(c.b, c.a), "%s and %s", c.b, c.a)
	}
}
