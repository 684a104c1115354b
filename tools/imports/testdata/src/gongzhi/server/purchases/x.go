package purchases

import (
	_ "gongzhi/internal/purchases/store" // want `server/purchases must not import gongzhi/internal/purchases/store`
)
