package table

import (
	_ "gongzhi/calendar"
	_ "gongzhi/internal/platform/durable" // want `internal/domain/table must not import gongzhi/internal/platform/durable`
	_ "os"                                // want `internal/domain/table must not import os`
)
