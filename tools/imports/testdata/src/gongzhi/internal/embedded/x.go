package embedded

import (
	_ "go.temporal.io/server/temporal"
	_ "gongzhi/internal/store" // want `internal/embedded must not import gongzhi/internal/store`
)
