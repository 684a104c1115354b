package storetest

import (
	"errors"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// Race makes n calls at the same moment, and returns their errors in order.
func Race(n int, call func(i int) error) []error {
	errs := make([]error, n)
	start := make(chan struct{})
	var all sync.WaitGroup
	for i := range n {
		all.Go(func() {
			<-start
			errs[i] = call(i)
		})
	}
	close(start)
	all.Wait()
	return errs
}

// RunConcurrently is like Race, and requires every call to succeed.
func RunConcurrently(t *testing.T, n int, call func(i int) error) {
	t.Helper()
	require.NoError(t, errors.Join(Race(n, call)...))
}

// Winners returns the indexes of the calls of a Race that succeeded. It requires all others to be refused with a code.
func Winners(t *testing.T, errs []error, code string) (indexes []int) {
	t.Helper()
	for i, err := range errs {
		if err == nil {
			indexes = append(indexes, i)
			continue
		}
		Refused(t, err, code)
	}
	return indexes
}
