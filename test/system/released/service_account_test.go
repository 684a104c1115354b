package released

import (
	"testing"

	"gongzhi/test/system/systemtest"
)

// fileReport files a report, and returns its number.
func (h hotline) fileReport(t *testing.T, w *systemtest.Town) string {
	t.Helper()
	form := fields{
		"topic":     "路灯、楼道灯不亮",
		"what":      "门口的路灯不亮。",
		"community": "0101",
		"place":     "3 号楼",
		"phone":     "13900000001",
	}
	var filed result
	h.call(t, w, request{Method: "POST", Path: "/cases", Body: systemtest.Filing("xw-report", form)}, &filed)
	return filed.Number
}
