package rules

import (
	_ "gongzhi/calendar"
	_ "gongzhi/rules/cn"
	_ "gongzhi/store" // want `run only in this order: cmd, app`
	_ "net/http"      // want `rules must not import net/http`
	_ "net/url"
	_ "os" // want `rules must not import os: os is forbidden in the layer "law"`
	_ "strings"
)
