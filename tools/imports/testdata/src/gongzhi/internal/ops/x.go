package ops

import (
	_ "gongzhi/internal/procedure"
	_ "gongzhi/server" // want `internal/ops must not import gongzhi/server`
)
