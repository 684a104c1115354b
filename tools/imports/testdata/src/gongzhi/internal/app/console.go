package app

import _ "gongzhi/web" // want `each edit of the console`
