package admission

import (
	_ "github.com/gin-gonic/gin" // want `internal/admissions/admission must not import github.com/gin-gonic/gin`
	_ "gongzhi/internal/store"   // want `it is in the layer "store"`
	_ "gongzhi/rules"
)
