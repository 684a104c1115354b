package ballot

import (
	_ "gongzhi/procedure"
	_ "gongzhi/server" // want `features/polls/ballot must not import gongzhi/server`
)
