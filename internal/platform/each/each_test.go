package each

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"
)

var errBad = errors.New("bad")

func TestABadItemStopsOnlyItselfAndIsNamed(t *testing.T) {
	t.Parallel()
	var done []int
	err := Do(t.Context(), []int{1, 2, 3, 4}, strconv.Itoa, func(item int) error {
		switch item {
		case 1:
			return errBad
		case 3:
			panic("worse")
		}
		done = append(done, item)
		return nil
	})

	if !slices.Equal(done, []int{2, 4}) {
		t.Errorf("done: %v", done)
	}
	if !errors.Is(err, errBad) || !strings.HasPrefix(err.Error(), "1：bad\n3：panic: worse") {
		t.Errorf("error: %v", err)
	}
}

func TestAListOfGoodItemsGivesNoError(t *testing.T) {
	t.Parallel()
	if err := Do(t.Context(), []int{1, 2}, strconv.Itoa, func(int) error { return nil }); err != nil {
		t.Error(err)
	}
}

func TestTheTextNamesOnlyTheFirstBadItems(t *testing.T) {
	t.Parallel()
	err := Do(t.Context(), make([]int, maxNamed+5), strconv.Itoa, func(int) error { return errBad })

	if want := strings.Repeat("0：bad\n", maxNamed) + "另有 5 项未成功"; err.Error() != want {
		t.Errorf("error: %v", err)
	}
}

func TestTheRestIsLeftWhenTheContextEnds(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	calls := 0
	err := Do(ctx, []int{1, 2}, strconv.Itoa, func(int) error {
		calls++
		cancel()
		return errBad
	})

	if calls != 1 || !errors.Is(err, context.Canceled) || !errors.Is(err, errBad) {
		t.Errorf("%d calls, error: %v", calls, err)
	}
}

func TestCollectReturnsTheResultsOfTheGoodItems(t *testing.T) {
	t.Parallel()
	results, err := Collect(t.Context(), []string{"A", "B"}, Named("办件"), func(id string) ([]string, error) {
		if id == "A" {
			return nil, errBad
		}
		return []string{id}, nil
	})

	if !slices.Equal(results, []string{"B"}) || err.Error() != "办件 A：bad" {
		t.Errorf("results: %v, error: %v", results, err)
	}
}

func TestOnlyBadItemsAreIgnored(t *testing.T) {
	t.Parallel()
	items := &Error{Items: []Failure{{Name: "1", Cause: errBad}}}
	if err := IgnoreBadItems(errors.Join(items, items)); err != nil {
		t.Error(err)
	}

	for _, err := range []error{
		context.Canceled,
		errors.Join(items, context.Canceled),
		&Error{Items: items.Items, Stopped: context.Canceled},
	} {
		if left := IgnoreBadItems(err); !errors.Is(left, context.Canceled) || errors.Is(left, errBad) {
			t.Errorf("left of %v: %v", err, left)
		}
	}
}
