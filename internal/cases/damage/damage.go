// Package damage keeps a case that cannot be read from stopping others. The store returns an *Error for such a case.
// Code that reads many cases passes it to Skip, which notes the case in the context of the request or the sweep. The
// noted cases become suspects, and ops.UnreadableDetector lists those that it cannot read either as incidents.
package damage

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"gongzhi/internal/platform/each"
)

// Title is shown in place of what cannot be read.
const Title = "数据无法读取"

// Error says that what is stored of a case is missing, or cannot be decoded or decrypted. A failure of the database is
// never an Error.
type Error struct {
	Case  string
	Cause error
}

func (e *Error) Error() string { return e.Case + " 的" + Title + "：" + e.Cause.Error() }
func (e *Error) Unwrap() error { return e.Cause }

// Of returns cause as the Error of a case, or nil if cause is nil.
func Of(number string, cause error) error {
	if cause == nil {
		return nil
	}
	return &Error{Case: number, Cause: cause}
}

// ErrDerived is among the causes if only a row that was derived from the case's events is damaged.
var ErrDerived = errors.New("页面数据损坏，执行 gongzhi rebuild 可以修复")

// Is reports whether err is about a case that cannot be read.
func Is(err error) bool { return errors.As(err, new(*Error)) }

// IsLasting reports whether err is about damage that no rebuild repairs.
func IsLasting(err error) bool { return Is(err) && !errors.Is(err, ErrDerived) }

// Split returns the unreadable cases that err is about, and what is left of err without them.
func Split(err error) (numbers []string, rest error) {
	without := func(part error) error {
		found, rest := Split(part)
		numbers = append(numbers, found...)
		return rest
	}

	switch whole := err.(type) { //nolint:errorlint // errors.As would find only the first case
	case *Error:
		return []string{whole.Case}, nil
	case *each.Error:
		left := each.Error{Stopped: whole.Stopped}
		for _, item := range whole.Items {
			if without(item.Cause) != nil {
				left.Add(item.Name, item.Cause)
			}
		}
		err = left.OrNil()
	case interface{ Unwrap() []error }:
		var left []error
		for _, part := range whole.Unwrap() {
			left = append(left, without(part))
		}
		if len(numbers) > 0 {
			err = errors.Join(left...)
		}
	case interface{ Unwrap() error }:
		if without(whole.Unwrap()) == nil && len(numbers) > 0 {
			err = nil
		}
	}
	return numbers, err
}

// notes are the unreadable cases that one request or sweep has met.
type notes struct {
	mu       sync.Mutex
	cases    map[string]bool
	isStrict bool
}

type notesKey struct{}

// WithNotes returns a context in which Skip notes cases. The caller must report what Noted returns.
func WithNotes(ctx context.Context) context.Context {
	return context.WithValue(ctx, notesKey{}, &notes{cases: map[string]bool{}})
}

// WithStrictNotes is WithNotes for a write, whose checks must not pass for lack of a case: Skip returns err whole.
func WithStrictNotes(ctx context.Context) context.Context {
	return context.WithValue(ctx, notesKey{}, &notes{cases: map[string]bool{}, isStrict: true})
}

// Skip notes the unreadable cases that err is about, and returns what is left of err. In a context without notes it
// returns err: a workflow must not decide on a list from which a case is missing unnoticed.
func Skip(ctx context.Context, err error) error {
	n, _ := ctx.Value(notesKey{}).(*notes)
	if err == nil || n == nil {
		return err
	}
	numbers, rest := Split(err)

	n.mu.Lock()
	defer n.mu.Unlock()
	for _, number := range numbers {
		n.cases[number] = true
	}

	if n.isStrict {
		return err
	}
	return rest
}

// Note is Skip for a caller that shows the case as unreadable, or returns err anyway.
func Note(ctx context.Context, err error) { _ = Skip(ctx, err) }

// Noted returns the sorted numbers of the cases that have been noted in a context.
func Noted(ctx context.Context) []string {
	n, _ := ctx.Value(notesKey{}).(*notes)
	if n == nil {
		return nil
	}

	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Sorted(maps.Keys(n.cases))
}
