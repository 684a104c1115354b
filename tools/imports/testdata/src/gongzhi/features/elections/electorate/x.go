package electorate

import (
	_ "gongzhi/features/elections/count" // want `features/elections/electorate must not import gongzhi/features/elections/count`
	_ "gongzhi/internal/domain/table"
)
