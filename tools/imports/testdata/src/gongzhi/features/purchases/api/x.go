package api

import (
	_ "gongzhi/features/purchases/store" // want `features/purchases/api must not import gongzhi/features/purchases/store`
)
