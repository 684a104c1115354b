package election

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOpeningHoursAreNotProposedAsAPollingPlace(t *testing.T) {
	t.Parallel()
	for address, place := range map[string]string{
		"潮声路 12 号": "潮声路 12 号",
		"党群服务中心一楼，每天 9:00 至 17:00": "党群服务中心一楼",
		"党群服务中心一楼 9:00-17:00":      "",
		"党群服务中心（工作日，9 点起）":         "",
	} {
		assert.Equal(t, place, Office{OfficeAddress: address}.addressWithoutHours(), address)
	}
}
