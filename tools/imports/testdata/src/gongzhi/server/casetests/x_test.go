package casetests

import _ "gongzhi/server/servertest"
