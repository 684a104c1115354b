package store

import (
	_ "gongzhi/internal/features/polls/ballot" // want `internal/features/purchases/store must not import gongzhi/internal/features/polls/ballot`
	_ "gongzhi/store"
	_ "gongzhi/store/db"
	_ "gorm.io/gorm"
)
