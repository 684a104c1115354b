package worker

import (
	_ "gongzhi/activities"
	_ "gongzhi/internal/store" // want `worker must not import gongzhi/internal/store`
	_ "gongzhi/workflows"
)
