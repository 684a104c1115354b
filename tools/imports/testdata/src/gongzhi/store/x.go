package store

import (
	_ "go.temporal.io/sdk/client" // want `store must not import go.temporal.io/sdk/client`
	_ "gongzhi/calendar"
	_ "gongzhi/features/elections/count" // want `store must not import gongzhi/features/elections/count`
	_ "gorm.io/gorm"
)
