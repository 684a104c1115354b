package polls

import (
	_ "go.temporal.io/sdk/client"
	_ "gongzhi/activities"
	_ "gongzhi/procedure/admission"  // want `only the catalogue, the workflow of the kind`
	_ "gongzhi/store"                // want `workflows/polls must not import gongzhi/store`
	_ "gongzhi/workflows/admissions" // want `it is in the layer "family"`
	_ "net/http"                     // want `workflows/polls must not import net/http`
)
