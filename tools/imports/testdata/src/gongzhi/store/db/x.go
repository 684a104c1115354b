package db

import (
	_ "gongzhi/features/polls/ballot" // want `run only in this order`
	_ "gongzhi/procedure"
)
