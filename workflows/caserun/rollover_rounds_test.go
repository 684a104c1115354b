package caserun

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/require"
)

// A field that is added to one of these types must be passed on in rollover_rounds.go, or be of no use in a round that is open.
func TestRollover_KnowsEveryFieldOfAnOpenRound(t *testing.T) {
	t.Parallel()
	for value, fields := range map[reflect.Type]int{
		reflect.TypeFor[task](): 25, reflect.TypeFor[Round](): 25, reflect.TypeFor[Clock](): 19, reflect.TypeFor[ownDeadline](): 2,
	} {
		require.Equal(t, fields, value.NumField(), value.Name())
	}
}
