package storetest

import (
	_ "gongzhi/features/elections/count" // want `store/storetest must not import gongzhi/features/elections/count`
	_ "gongzhi/server"                   // want `store/storetest must not import gongzhi/server`
	_ "gongzhi/store"
)
