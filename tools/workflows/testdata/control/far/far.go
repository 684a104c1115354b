// Package far is not imported by the workflows.
package far

import "time"

type Watch struct{}

func (Watch) Read() time.Time { return time.Now() }
