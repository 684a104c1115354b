package rest

import "time"

const RequestTimeout = 30 * time.Second

const ExportTimeout = 15 * time.Minute
