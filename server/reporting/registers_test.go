package reporting

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestRegisterCells(t *testing.T) {
	t.Parallel()
	units := map[string]record.Unit{"0101": {Name: "槐荫社区"}, "0102": {Name: "石榴巷社区"}}
	for _, c := range []struct {
		of          procedure.FieldType
		value, want string
	}{
		{of: procedure.FieldYes, value: `true`, want: "是"},
		{of: procedure.FieldYes, value: `false`, want: "否"},
		{of: procedure.FieldNumber, value: `12`, want: "12"},
		{of: procedure.FieldUnit, value: `"0101"`, want: "槐荫社区"},
		{of: procedure.FieldUnits, value: `["0101","0102"]`, want: "槐荫社区、石榴巷社区"},
		{of: procedure.FieldText, value: `"0101"`, want: "0101"},
		{of: procedure.FieldMoney, value: `"面议"`, want: "面议"},
	} {
		require.Equal(t,
			c.want,
			cellText(record.RegisterCell{
				RegisterColumn: record.RegisterColumn{Type: c.of},
				Value:          []byte(c.value),
			}, units),
		)
	}
}
