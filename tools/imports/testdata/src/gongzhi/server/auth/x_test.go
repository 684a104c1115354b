package auth_test

import _ "gongzhi/server/servertest/votetest" // want `a second time`
