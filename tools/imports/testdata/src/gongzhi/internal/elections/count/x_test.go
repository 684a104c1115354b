package count

import _ "gongzhi/internal/polls/consent" // want `no family imports another`
