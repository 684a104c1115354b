package near

import "gongzhi/far"

func Watch() far.Watch { return far.Watch{} }
