package admissions

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"

	"gongzhi/calendar"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// knownCases keeps what was read of each case, until the head of the case changes. A year's admissions have a task for
// each of their communities, and nearly all of them are the same as at the last request. The store still decides at
// every request which cases the reader sees.
type knownCases[T any] struct {
	mu       sync.Mutex
	byNumber map[string]knownCase[T]
}

type knownCase[T any] struct {
	head  record.CaseHead
	value T
}

// find returns the values that are known at their heads, and the other heads.
func (k *knownCases[T]) find(heads []record.CaseHead) (found []T, unknown []record.CaseHead) {
	k.mu.Lock()
	defer k.mu.Unlock()

	for _, head := range heads {
		known, exists := k.byNumber[head.Number]
		if exists && known.head == head {
			found = append(found, known.value)
		} else {
			unknown = append(unknown, head)
		}
	}
	return found, unknown
}

func (k *knownCases[T]) put(head record.CaseHead, value T) {
	k.mu.Lock()
	defer k.mu.Unlock()

	if k.byNumber == nil {
		k.byNumber = map[string]knownCase[T]{}
	}
	k.byNumber[head.Number] = knownCase[T]{head: head, value: value}
}

// readBatch is how many cases are read before their values are kept, so that a cancelled request loses little.
const readBatch = 256

// load returns the values of some cases in no fixed order. It calls read for those that are not known, with the tasks
// of stages. unreadable are the sorted numbers of damaged cases.
func (k *knownCases[T]) load(
	ctx context.Context, from Reader, heads []record.CaseHead, stages []string,
	read func(*record.CaseProgress, record.CaseHead) (T, error),
) (values []T, unreadable []string, err error) {
	values, unknown := k.find(heads)

	for batch := range slices.Chunk(unknown, readBatch) {
		numbers := slicex.Map(batch, func(head record.CaseHead) string { return head.Number })
		stored, err := from.CaseProgress(ctx, numbers, stages)
		if err != nil {
			return nil, nil, err
		}

		for _, head := range batch {
			var value T
			err := damage.Of(head.Number, damage.ErrDerived) // the store leaves a damaged case out
			if progress := stored[head.Number]; progress != nil {
				value, err = read(progress, head)
			}
			if isDamage(err) {
				damage.Note(ctx, damage.Of(head.Number, err))
				unreadable = append(unreadable, head.Number)
				continue
			}
			if err != nil {
				return nil, nil, err
			}
			k.put(head, value)
			values = append(values, value)
		}
	}

	slices.Sort(unreadable)
	return values, unreadable, nil
}

// isDamage reports whether err says that stored data cannot be decoded, and not that the database has failed.
func isDamage(err error) bool {
	_, isMalformed := errors.AsType[*json.SyntaxError](err)
	_, hasWrongType := errors.AsType[*json.UnmarshalTypeError](err)
	_, hasWrongDate := errors.AsType[*calendar.Error](err)
	return isMalformed || hasWrongType || hasWrongDate || damage.Is(err)
}
