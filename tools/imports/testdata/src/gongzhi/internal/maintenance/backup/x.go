package backup

import (
	_ "gongzhi/app" // want `internal/maintenance/backup must not import gongzhi/app`
	_ "gongzhi/store"
	_ "gorm.io/gorm" // want `internal/maintenance/backup must not import gorm.io/gorm`
)
