package store

import (
	_ "gongzhi/features/polls/ballot" // want `features/purchases/store must not import gongzhi/features/polls/ballot`
	_ "gongzhi/store"
	_ "gongzhi/store/db"
	_ "gorm.io/gorm"
)
