package reporting

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestRegisterCells(t *testing.T) {
	t.Parallel()
	units := map[string]record.Unit{"0101": {Name: "槐荫社区"}, "0102": {Name: "石榴巷社区"}}
	for _, c := range []struct {
		of          procedure.FieldType
		value, want string
	}{
		{procedure.FieldYes, `true`, "是"}, {procedure.FieldYes, `false`, "否"}, {procedure.FieldNumber, `12`, "12"}, {procedure.FieldUnit, `"0101"`, "槐荫社区"},
		{procedure.FieldUnits, `["0101","0102"]`, "槐荫社区、石榴巷社区"}, {procedure.FieldText, `"0101"`, "0101"}, {procedure.FieldMoney, `"面议"`, "面议"},
	} {
		require.Equal(t, c.want, cellText(record.RegisterCell{RegisterColumn: record.RegisterColumn{Type: c.of}, Value: []byte(c.value)}, units))
	}
}
