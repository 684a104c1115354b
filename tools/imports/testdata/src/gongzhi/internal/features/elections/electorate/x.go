package electorate

import (
	_ "gongzhi/internal/domain/table"
	_ "gongzhi/internal/features/elections/count" // want `internal/features/elections/electorate must not import gongzhi/internal/features/elections/count`
)
