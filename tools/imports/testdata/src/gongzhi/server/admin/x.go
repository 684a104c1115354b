package admin

import (
	_ "gongzhi/server/elections" // want `server/admin must not import gongzhi/server/elections`
	_ "gongzhi/server/opsapi"    // want `server/admin must not import gongzhi/server/opsapi`
)
