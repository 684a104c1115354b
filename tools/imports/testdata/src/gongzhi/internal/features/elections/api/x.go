package api

import (
	_ "gongzhi/internal/features/polls/api" // want `internal/features/elections/api must not import gongzhi/internal/features/polls/api`
	_ "gorm.io/gorm"                        // want `internal/features/elections/api must not import gorm.io/gorm`
)
