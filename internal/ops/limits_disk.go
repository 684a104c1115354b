package ops

// A disk is low on space when it is below both limits: a tenth of a large disk is plenty, and a small disk
// never has the bytes.
const (
	lowDiskPercent = 10
	lowDiskBytes   = 5 << 30
)

// IsDiskLow reports whether a disk is nearly full.
func IsDiskLow(free, size int64) bool { return free < lowDiskBytes && free*100 < size*lowDiskPercent }
