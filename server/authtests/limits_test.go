package authtests

import "time"

// The limits that these tests expect of server/auth.
const (
	maxAttempts       = 5
	codeStep          = 30 * time.Second
	sessionIdle       = 30 * time.Minute
	sessionLife       = 12 * time.Hour
	lastUsedPrecision = time.Minute
	ssoCodeTimeout    = 5 * time.Minute
)
