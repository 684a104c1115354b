package db

import (
	_ "gongzhi/internal/features/polls/ballot" // want `it is in the layer "feature domain"`
	_ "gongzhi/procedure"
)
