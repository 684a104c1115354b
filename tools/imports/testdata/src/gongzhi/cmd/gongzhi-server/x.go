package main

import (
	_ "gongzhi/internal/app"
	_ "gongzhi/internal/embedded" // want `cmd/gongzhi-server must not import gongzhi/internal/embedded`
)
