package db

import (
	_ "gongzhi/internal/polls/ballot" // want `the core imports no family`
	_ "gongzhi/internal/procedure"
)
