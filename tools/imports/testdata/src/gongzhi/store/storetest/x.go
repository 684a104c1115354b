package storetest

import (
	_ "gongzhi/internal/features/elections/count" // want `store/storetest must not import gongzhi/internal/features/elections/count`
	_ "gongzhi/server"                            // want `store/storetest must not import gongzhi/server`
	_ "gongzhi/store"
)
