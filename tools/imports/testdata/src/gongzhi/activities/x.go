package activities

import (
	_ "gongzhi/features/elections/count" // want `activities must not import gongzhi/features/elections/count`
	_ "gongzhi/procedure/admission"      // want `only the catalogue, the workflow of the kind`
	_ "gongzhi/procedure/catalog"
	_ "gongzhi/store" // want `activities must not import gongzhi/store`
	_ "net/http"
)
