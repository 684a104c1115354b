package servertest

import _ "gongzhi/internal/polls/consent" // want `the core imports no family`
