package sim

import _ "gongzhi/web" // want `each edit of the console`
