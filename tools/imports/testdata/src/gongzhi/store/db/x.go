package db

import (
	_ "gongzhi/features/polls/ballot" // want `it is in the layer "feature domain"`
	_ "gongzhi/procedure"
)
