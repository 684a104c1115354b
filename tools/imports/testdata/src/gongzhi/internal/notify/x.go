package notify

import (
	_ "gongzhi/internal/procedure"
	_ "gongzhi/server" // want `internal/notify must not import gongzhi/server`
)
