package papers

import (
	_ "gongzhi/features/polls/ballot"    // want `features/purchases/papers must not import gongzhi/features/polls/ballot`
	_ "gongzhi/features/purchases/store" // want `features/purchases/papers must not import gongzhi/features/purchases/store`
	_ "log"                              // want `features/purchases/papers must not import log`
)
