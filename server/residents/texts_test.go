package residents

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

func TestTextsArePromisedOnlyWhereTheyAreSent(t *testing.T) {
	t.Parallel()
	d := library.Template("report")
	for _, on := range []bool{true, false} {
		s := New(Deps{SMS: on})
		require.Equal(t, on, strings.Contains(fmt.Sprint(s.residentFields(d)), "短信"))
		require.Equal(t, on, strings.Contains(s.privacyNotice(d, personal.Reporter).Text, "短信"))
		require.Equal(t, on, s.sendsSMS(d, []byte(`{"phone":"138 0000 0001"}`)))
		require.False(t, s.sendsSMS(d, []byte(`{"phone":"0551-62345678"}`)))
	}
	two := &flow.Definition{
		Public: true,
		Form:   []flow.Field{{Name: "a", Type: procedure.FieldPhone}, {Name: "b", Type: procedure.FieldPhone}},
	}
	require.False(t, New(Deps{SMS: true}).sendsSMS(two, []byte(`{"a":"13800000001"}`)), "it may be somebody else's")
}
