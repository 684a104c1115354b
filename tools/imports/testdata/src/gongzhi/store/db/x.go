package db

import (
	_ "gongzhi/internal/features/polls/ballot" // want `store/db may import only procedure`
	_ "gongzhi/procedure"
)
