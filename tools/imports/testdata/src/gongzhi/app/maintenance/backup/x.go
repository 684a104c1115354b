package backup

import (
	_ "gongzhi/app" // want `app/maintenance/backup must not import gongzhi/app`

	_ "gongzhi/store"
	_ "gorm.io/gorm" // want `app/maintenance/backup must not import gorm.io/gorm`
)
