package purchases

import (
	_ "gongzhi/internal/features/elections/api" // want `internal/features/purchases must not import gongzhi/internal/features/elections/api`
	_ "gongzhi/internal/features/purchases/store"
	_ "gongzhi/store/db" // want `internal/features/purchases must not import gongzhi/store/db`
	_ "gorm.io/gorm"     // want `internal/features/purchases must not import gorm.io/gorm`
)
