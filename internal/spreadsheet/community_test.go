package spreadsheet_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet"
)

func TestARowOfAnotherCommunityIsAskedAbout(t *testing.T) {
	t.Parallel()
	for own, cells := range map[string]map[string]bool{
		"新华社区": {
			"新华": false, "新华社区": false, "东湖街道新华社区": false, "新华社区居委会": false, "本社区": false, "": false,
			"灯塔": true, "东新华社区": true, "建外社区": true, "非本社区": true, "其他社区": true, "外社区": true,
		},
		"新华村":  {"新华村": false, "新华村委会": false, "灯塔村": true},
		"建外社区": {"建外社区": false, "朝外社区": true},
	} {
		spec := homes
		spec.Community = own
		for cell, isOther := range cells {
			file := "楼栋,房号,建筑面积（平方米）,用途,业主姓名,所属社区\n1,101,80.00,住宅,示例-甲," + own + "\n1,102,90.00,住宅,示例-乙," + cell + "\n"
			found, err := spreadsheet.Read(t.Context(), "清册.csv", []byte(file), spec, nil)
			require.NoError(t, err)
			assert.Equal(t, isOther, len(found.Questions) > 0, "%s in the table of %s", cell, own)
		}
	}
}
