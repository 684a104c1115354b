// Package each works through a list so that a bad item stops only itself. Jobs and the steps of housekeeping use it,
// and return its error, which names the bad items for the operator.
package each

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"gongzhi/internal/platform/panics"
)

// Do calls work for every item in order, also after one has failed or panicked. It returns nil or an *Error, in which
// name says what an operator calls a bad item, such as "办件 CG-2027-0001". When ctx ends, the remaining items are left.
func Do[T any](ctx context.Context, items []T, name func(T) string, work func(T) error) error {
	var failed Error
	for _, item := range items {
		if failed.Stopped = ctx.Err(); failed.Stopped != nil {
			break
		}
		if err := panics.Catch(func() error { return work(item) }); err != nil {
			failed.Add(name(item), err)
		}
	}
	return failed.OrNil()
}

// Collect is Do for work that has results. It returns them all, also those that came with an error.
func Collect[T, V any](
	ctx context.Context, items []T, name func(T) string, work func(T) ([]V, error),
) (results []V, err error) {
	err = Do(ctx, items, name, func(item T) error {
		found, err := work(item)
		results = append(results, found...)
		return err
	})
	return results, err
}

// Named returns the name function for items that are their own ids: Named("办件") calls an item "办件 CG-2027-0001".
func Named(what string) func(id string) string {
	return func(id string) string { return what + " " + id }
}

// IgnoreBadItems returns what is left of err without the bad items of lists. It is for a caller that needs only the
// good items, where a job reports the bad ones.
func IgnoreBadItems(err error) error {
	switch err := err.(type) { //nolint:errorlint // a wrapped list is the cause of another failure
	case *Error:
		return err.Stopped
	case interface{ Unwrap() []error }:
		var left []error
		for _, part := range err.Unwrap() {
			left = append(left, IgnoreBadItems(part))
		}
		return errors.Join(left...)
	}
	return err
}

// Failure is a bad item of a list.
type Failure struct {
	Name  string
	Cause error
}

// Error is the result of a list that was not done whole. errors.Is and errors.As see all its causes.
type Error struct {
	Items   []Failure
	Stopped error // the context's error, if it ended before the list did
}

// Add notes a bad item. It serves work that has no slice for Do, such as the rows of a query.
func (e *Error) Add(name string, cause error) {
	e.Items = append(e.Items, Failure{Name: name, Cause: cause})
}

// OrNil returns e, or nil if the list was done whole.
func (e *Error) OrNil() error {
	if len(e.Items) == 0 && e.Stopped == nil {
		return nil
	}
	return e
}

// maxNamed is how many bad items the text of an Error names. If the database is down, every item is bad.
const maxNamed = 10

// Error names the first bad items with their causes, one on a line, and counts the others.
func (e *Error) Error() string {
	var lines []string
	for _, item := range e.Items[:min(len(e.Items), maxNamed)] {
		lines = append(lines, fmt.Sprintf("%s：%v", item.Name, item.Cause))
	}

	if unnamed := len(e.Items) - maxNamed; unnamed > 0 {
		lines = append(lines, fmt.Sprintf("另有 %d 项未成功", unnamed))
	}
	if e.Stopped != nil {
		lines = append(lines, fmt.Sprintf("其余各项未能及时处理：%v", e.Stopped))
	}
	return strings.Join(lines, "\n")
}

// Unwrap returns the causes.
func (e *Error) Unwrap() []error {
	var causes []error
	for _, item := range e.Items {
		causes = append(causes, item.Cause)
	}

	if e.Stopped != nil {
		causes = append(causes, e.Stopped)
	}
	return causes
}
