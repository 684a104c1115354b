package contracts

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestAPeriodNeedsItsFirstDay(t *testing.T) {
	t.Parallel()
	_, err := new(Service).periodEnd(t.Context(), calendar.Date{}, 5, "workday")
	require.ErrorContains(t, err, "请填写日期")
}
