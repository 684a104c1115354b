package papers

import (
	_ "gongzhi/internal/features/polls/ballot"    // want `internal/features/purchases/papers must not import gongzhi/internal/features/polls/ballot`
	_ "gongzhi/internal/features/purchases/store" // want `internal/features/purchases/papers must not import gongzhi/internal/features/purchases/store`
	_ "log"                                       // want `internal/features/purchases/papers must not import log`
)
