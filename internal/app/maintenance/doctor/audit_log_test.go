package doctor

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDoctorWarnsOfAnAuditLogKeptForLessThanAYear(t *testing.T) {
	t.Parallel()
	for days, want := range map[string]string{
		"364": "[注意] 操作日志：保存 364 天",
		"365": "[正常] 操作日志：保存 365 天",
	} {
		out, err := diagnosed(t, t.TempDir(), func(d *Diagnosis) { d.Config.RecordDays = days })
		require.NoError(t, err, out)
		require.Contains(t, out, want)
	}
}
