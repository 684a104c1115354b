package activities

import (
	_ "gongzhi/internal/admissions/admission" // want `the core imports no family`
	_ "gongzhi/internal/elections/count"      // want `activities must not import gongzhi/internal/elections/count`
	_ "gongzhi/internal/procedure/catalog"    // want `it puts families together`
	_ "gongzhi/internal/store"                // want `activities must not import gongzhi/internal/store`
	_ "net/http"
)
