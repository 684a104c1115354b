package rules

import (
	_ "gongzhi/calendar"
	_ "gongzhi/internal/store" // want `it is in the layer "store"`
	_ "gongzhi/rules/cn"
	_ "net/http" // want `rules must not import net/http`
	_ "net/url"
	_ "os" // want `rules must not import os: os is forbidden in the layer "rules"`
	_ "strings"
)
