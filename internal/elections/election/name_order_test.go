package election

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestNomineesAreInStrokeOrder(t *testing.T) {
	t.Parallel()
	f := Form{Members: 3}
	for _, name := range []string{"潘明", "丁明", "葛明", "于明"} {
		f.People = append(f.People, Person{Name: name, Office: rules.Member})
	}
	names := f.noticeBody(procedure.Posted{What: NoticeNominees}, State{})
	require.Equal(t, "委员（应选 3 人）：丁明、于明、葛明、潘明", names.String())
}

func TestVoidBallotNoticeFollowsTheLocalRule(t *testing.T) {
	t.Parallel()
	for _, partial := range []bool{false, true} {
		usual := Facts{Partial: partial}.Notice("void").Text
		require.Contains(t, usual, "该职务部分无效，其他职务照常计票；")
		require.NotContains(t, usual, "整张")
		strict := Facts{Partial: partial, OvermarkVoidsAll: true, DualVoidsAll: true}.Notice("void").Text
		require.Contains(t, strict, "名额的，整张选票无效；")
		require.Contains(t, strict, "两个职务的，整张选票无效。")
	}
}
