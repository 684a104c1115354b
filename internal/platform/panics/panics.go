// Package panics keeps a panic in background work from ending the process.
package panics

import (
	"fmt"
	"runtime/debug"
)

// Catch calls work, and returns its panic as an error with the stack.
func Catch(work func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v\n%s", p, debug.Stack())
		}
	}()
	return work()
}
