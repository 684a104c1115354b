package auth_test

import _ "gongzhi/internal/polls/votetest" // want `a second time`
