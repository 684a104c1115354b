package listexport

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestAnExportHasEachRowOnceAndAtMostTwentyThousand(t *testing.T) {
	t.Parallel()
	export := func(rows int) ([]int, error) {
		return ReadAllForExport(func(after string, limit int) (page record.Page[int], _ error) {
			last, _ := strconv.Atoi(after) // each page repeats the last row of the one before
			for row := last; row < min(last+limit, rows); row++ {
				page.Items = append(page.Items, row)
			}
			if last+limit < rows {
				page.Next = strconv.Itoa(last + limit - 1)
			}
			return page, nil
		}, strconv.Itoa)
	}

	all, err := export(20_000)
	require.NoError(t, err)
	assert.Len(t, all, 20_000)

	_, err = export(20_001)
	assert.Equal(t, "export.many", casestest.RefusalCode(t, err))
}

func TestAnExportNamesTheStreetOfAUnit(t *testing.T) {
	t.Parallel()
	units := map[string]record.Unit{
		"bureau":    {Name: "民政局", Level: procedure.Department},
		"street":    {Name: "东街", Level: procedure.Street},
		"community": {Name: "一社区", Level: procedure.Community, Parent: "street"},
	}
	for code, want := range map[string]string{"bureau": "", "street": "东街", "community": "东街", "unknown": ""} {
		assert.Equal(t, want, StreetOf(units, code), code)
	}
}
