package admin

import (
	_ "gongzhi/internal/features/elections/api" // want `server/admin must not import gongzhi/internal/features/elections/api`
	_ "gongzhi/server/opsapi"                   // want `server/admin must not import gongzhi/server/opsapi`
)
