package record

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReadAll(t *testing.T) {
	t.Parallel()
	pages := map[string]Page[int]{"": {Items: []int{1, 2}, Next: "a"}, "a": {Next: "b"}, "b": {Items: []int{3}}}
	all, err := ReadAll(func(after string) (Page[int], error) { return pages[after], nil })
	require.NoError(t, err)
	require.Equal(t, []int{1, 2, 3}, all)

	broken := errors.New("disk")
	_, err = ReadAll(func(after string) (Page[int], error) {
		if after == "a" {
			return pages[after], broken
		}
		return pages[after], nil
	})
	require.ErrorIs(t, err, broken)
}
