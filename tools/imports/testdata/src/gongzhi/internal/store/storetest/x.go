package storetest

import (
	_ "gongzhi/internal/elections/count" // want `internal/store/storetest must not import gongzhi/internal/elections/count`
	_ "gongzhi/internal/store"
	_ "gongzhi/server" // want `internal/store/storetest must not import gongzhi/server`
)
