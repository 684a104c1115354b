package store

import (
	_ "gongzhi/internal/polls/ballot" // want `internal/purchases/store must not import gongzhi/internal/polls/ballot`
	_ "gongzhi/internal/store"
	_ "gongzhi/internal/store/db"
	_ "gorm.io/gorm"
)
