package cases

import _ "gongzhi/internal/features/polls/api" // want `internal/cases must not import gongzhi/internal/features/polls/api`
