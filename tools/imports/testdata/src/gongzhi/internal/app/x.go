package app

import (
	_ "go.temporal.io/server/temporal" // want `internal/app must not import go.temporal.io/server/temporal`
	_ "gongzhi/internal/embedded"      // want `internal/app must not import gongzhi/internal/embedded`
	_ "gongzhi/internal/polls/ballot"
	_ "gongzhi/internal/polls/consent" // want `only the catalogue`
	_ "gongzhi/server"
	_ "gorm.io/gorm" // want `internal/app must not import gorm.io/gorm`
)
