package purchases

import (
	_ "gongzhi/features/elections/api" // want `features/purchases must not import gongzhi/features/elections/api`
	_ "gongzhi/features/purchases/store"
	_ "gongzhi/store/db" // want `features/purchases must not import gongzhi/store/db`
	_ "gorm.io/gorm"     // want `features/purchases must not import gorm.io/gorm`
)
