package cases_test

import _ "gongzhi/server/servertest" // want `a second time`
