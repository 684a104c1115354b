package rules

import (
	_ "gongzhi/calendar"
	_ "gongzhi/rules/cn"
	_ "gongzhi/store" // want `rules may import only calendar`
	_ "net/http"      // want `rules must not import net/http`
	_ "os"            // want `rules must not import os: os is forbidden in rules`
	_ "strings"
)
