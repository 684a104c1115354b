package spreadsheet

import (
	_ "gongzhi/calendar"
	_ "gongzhi/internal/platform/durable" // want `internal/spreadsheet must not import gongzhi/internal/platform/durable`
	_ "os"                                // want `internal/spreadsheet must not import os`
)
