package polls

import (
	_ "go.temporal.io/sdk/client"
	_ "gongzhi/activities"
	_ "gongzhi/internal/admissions/admission" // want `no family imports another`
	_ "gongzhi/internal/store"                // want `workflows/polls must not import gongzhi/internal/store`
	_ "gongzhi/workflows/admissions"          // want `no family imports another`
	_ "net/http"                              // want `workflows/polls must not import net/http`
)
