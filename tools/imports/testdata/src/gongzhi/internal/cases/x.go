package cases

import _ "gongzhi/server/polls" // want `internal/cases must not import gongzhi/server/polls`

import _ "gongzhi/internal/elections" // want `the core imports no family`
