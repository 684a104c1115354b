package purchases

import (
	_ "gongzhi/internal/purchases/store"
	_ "gongzhi/internal/store/db" // want `internal/app/purchases must not import gongzhi/internal/store/db`
	_ "gongzhi/server/elections"  // want `internal/app/purchases must not import gongzhi/server/elections`
	_ "gorm.io/gorm"              // want `internal/app/purchases must not import gorm.io/gorm`
)
