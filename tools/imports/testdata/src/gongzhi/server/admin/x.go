package admin

import (
	_ "gongzhi/features/elections/api" // want `server/admin must not import gongzhi/features/elections/api`
	_ "gongzhi/server/opsapi"          // want `server/admin must not import gongzhi/server/opsapi`
)
