package backup

import (
	_ "gongzhi/internal/app" // want `internal/app/maintenance/backup must not import gongzhi/internal/app`

	_ "gongzhi/internal/store"
	_ "gorm.io/gorm" // want `internal/app/maintenance/backup must not import gorm.io/gorm`
)
