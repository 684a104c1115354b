package api

import (
	_ "gongzhi/internal/features/purchases/store" // want `internal/features/purchases/api must not import gongzhi/internal/features/purchases/store`
)
