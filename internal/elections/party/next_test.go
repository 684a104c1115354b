package party

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestTheCountSaysWhatFollowsIt(t *testing.T) {
	t.Parallel()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)
	next := func(version procedure.StepsVersion, present int64) string {
		meeting := Meeting{Due: 46, Present: present, Issued: present, Returned: present}
		meeting.Votes = votes(35, 35, 33, 24, 22, 15)
		form := Form{Version: version, Seats: 5, People: six, Meeting: meeting}
		return form.describeNext(Assembly.Name, pack.Values())
	}

	require.Equal(t, "下一步：街道复核计票。", next(versions.Latest(), 40))
	require.Equal(t, "下一步：重新召开党员大会。", next(versions.Latest(), 36))
	require.Equal(t, "下一步：街道认定是否当选。", next(1, 40))
}
