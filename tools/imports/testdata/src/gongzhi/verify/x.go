package verify

import (
	_ "gongzhi/calendar" // want `verify must not import gongzhi/calendar`
)
