package durable

import (
	_ "gongzhi/calendar" // want `internal/platform/durable must not import gongzhi/calendar`
	_ "gorm.io/gorm"     // want `internal/platform/durable must not import gorm.io/gorm`
	_ "os"
)
