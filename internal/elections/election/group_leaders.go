package election

import (
	"strings"

	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/slicex"
)

// GroupLeader is the head of a residents' group (居民小组长).
type GroupLeader struct {
	Name  string `json:"name"`
	No    string `json:"no,omitempty"` // the number on the voters' roll
	Group string `json:"group,omitempty"`
}

func (ch *checker) checkGroupLeaders(*history) {
	for i, leader := range ch.form.GroupLeaders {
		if strings.TrimSpace(leader.Name) == "" {
			ch.Block("form.required", rowField("group_leaders", i)+".name", "请填写第 %d 位居民小组长的姓名", i+1)
		}
	}
}

// leaderRows returns the names for the notice of the supervisors, followed by the group leaders if any were entered.
func (f Form) leaderRows() blocks.Body {
	leaders := slicex.Map(f.GroupLeaders, func(leader GroupLeader) string {
		if leader.Group == "" {
			return leader.Name
		}
		return leader.Name + "（" + leader.Group + "）"
	})
	return blocks.Join(blocks.Names(f.Supervisors), blocks.NamesRow("居民小组长", leaders))
}
