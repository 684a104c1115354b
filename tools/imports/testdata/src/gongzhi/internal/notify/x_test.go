package notify

import _ "gongzhi/internal/polls/consent" // it is among familyTesters
