package ballot

import (
	_ "gongzhi/procedure"
	_ "gongzhi/server" // want `internal/features/polls/ballot must not import gongzhi/server`
)
