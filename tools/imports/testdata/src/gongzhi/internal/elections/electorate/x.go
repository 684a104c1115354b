package electorate

import (
	_ "gongzhi/internal/elections/count" // want `internal/elections/electorate must not import gongzhi/internal/elections/count`
	_ "gongzhi/internal/spreadsheet"
)
