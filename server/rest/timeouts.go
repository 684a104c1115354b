package rest

import "time"

// RequestTimeout limits an ordinary request.
const RequestTimeout = 30 * time.Second

// ExportTimeout limits a request that streams a large export.
const ExportTimeout = 15 * time.Minute
