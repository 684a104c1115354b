package web

import _ "gongzhi/rules" // want `the layer "assets" imports nothing of ours`
