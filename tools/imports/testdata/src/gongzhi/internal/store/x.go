package store

import (
	_ "go.temporal.io/sdk/client" // want `internal/store must not import go.temporal.io/sdk/client`
	_ "gongzhi/calendar"
	_ "gongzhi/internal/elections/count" // want `internal/store must not import gongzhi/internal/elections/count`
	_ "gorm.io/gorm"
)
