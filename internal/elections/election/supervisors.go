package election

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/rules/identity"
)

// checkSupervisorsIndependent refuses the winners and their declared close relatives as members of the supervisory
// committee (居务监督委员会), which oversees the elected committee (art. 36).
func (ch *checker) checkSupervisorsIndependent(h *history) {
	const remedy = "请另行推选；如为同名居民，请在姓名后用括号写明名单编号或住址"
	elected := h.last.winners()
	list, _ := ch.form.Election(ch.figures) // the rule plays no part
	for _, typed := range ch.form.Supervisors {
		name := typed
		if at := slices.IndexFunc(ch.form.People, func(p Person) bool { return p.isAmong([]string{typed}) }); at >= 0 {
			name = ch.form.People[at].Name
		}
		related := slices.ContainsFunc(list.Relatives, func(pair [2]string) bool {
			return elections.HasName(pair[:], name) &&
				(elections.HasName(elected, pair[0]) || elections.HasName(elected, pair[1]))
		})

		switch {
		case elections.HasName(elected, name):
			ch.Block("election.supervisor", "supervisors",
				"%s已当选居民委员会成员，不得担任监督委员会成员（%s第三十六条）。%s",
				typed, elections.LawCommittee, remedy)
		case related:
			ch.Block("election.supervisor", "supervisors",
				"%s是居民委员会成员的近亲属，不得担任监督委员会成员（%s第三十六条）。%s",
				typed, elections.LawCommittee, remedy)
		case slices.ContainsFunc(elected, func(e string) bool {
			return identity.BareName(e) == identity.BareName(name)
		}):
			ch.Warn("election.supervisor", "supervisors", "%s与一位当选的成员同名：请确认两者并非同一人（%s第三十六条）",
				typed, elections.LawCommittee)
		}
	}
}
