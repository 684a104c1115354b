package contracts

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheQuestionAboutATotalKeepsItsID(t *testing.T) {
	t.Parallel()
	file := "节点,完成日期,服务内容,金额\n上半年,2027-05-31,上门照护,100\n合计,,,200\n"
	s, err := ReadSchedule(t.Context(), "节点.csv", []byte(file), nil)
	require.NoError(t, err)
	require.Len(t, s.Questions, 1)
	require.Equal(t, "21843c0ae1325188463062c5", s.Questions[0].ID)
}
