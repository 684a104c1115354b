package papers

import (
	_ "gongzhi/internal/polls/ballot"    // want `internal/purchases/papers must not import gongzhi/internal/polls/ballot`
	_ "gongzhi/internal/purchases/store" // want `internal/purchases/papers must not import gongzhi/internal/purchases/store`
	_ "log"                              // want `internal/purchases/papers must not import log`
)
