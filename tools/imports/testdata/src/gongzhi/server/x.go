package server

import (
	_ "github.com/gin-gonic/gin"
	_ "gongzhi/activities"   // want `it is in the layer "activities", and "router" may import only calendar`
	_ "gongzhi/server/admin" // want `server must not import gongzhi/server/admin`
	_ "gorm.io/gorm"         // want `server must not import gorm.io/gorm`
)
