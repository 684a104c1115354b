package server

import "github.com/gin-gonic/gin"

// What the external tests of this package need of its internals.

const (
	MaxReplayed = maxReplayed
)

func (s *Server) GinRoutes() gin.RoutesInfo { return s.gin.Routes() }
