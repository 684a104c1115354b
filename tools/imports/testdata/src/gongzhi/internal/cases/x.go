package cases

import _ "gongzhi/features/polls/api" // want `internal/cases must not import gongzhi/features/polls/api`

import _ "gongzhi/procedure/election/electing" // want `only the catalogue, the workflow of the kind`
