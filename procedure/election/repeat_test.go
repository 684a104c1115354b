package election

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestRepeat_TakesOverOnlyThoseWhoCanStand(t *testing.T) {
	t.Parallel()
	void := Held{history: &history{State: State{withdrawn: []string{"退出"}}}, Asked: Form{Barred: []string{"无效"}, Selection: Selection{Retired: []string{"去世"}}}}
	people := []Person{{Name: "主任", Office: rules.Chair}}
	for _, name := range []string{"退出", "无效", "去世", "留任", "再选"} {
		people = append(people, Person{Name: name, Office: rules.Member})
	}
	f := Form{Members: 1, Sitting: []Member{{Name: "留任"}}}
	require.Equal(t, []Person{{Name: "再选", Office: rules.Member}}, f.eligiblePeople(void, people))
}
