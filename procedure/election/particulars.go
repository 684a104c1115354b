package election

import (
	"time"

	"gongzhi/procedure/election/electing"
)

// checkParticulars checks a nominee's date of birth and list of nominators.
func (ch *checker) checkParticulars(p Person) {
	if p.Born != "" {
		const adult = 18 // art. 16
		born, err := time.Parse("2006-01", p.Born)
		if err != nil || born.Year() < 1900 {
			ch.Block("election.born", "people", "%s的出生年月格式有误，正确格式如 1978-05", p.Name)
		} else if !ch.form.Day.IsZero() && born.AddDate(adult, 0, 0).Format(time.DateOnly) > ch.form.Day.String() {
			ch.Block("election.born", "people", "%s至选举日不满 %d 周岁，不得被提名（%s第十六条）",
				p.Name, adult, electing.LawCommittee)
		}
	}
	for i, name := range p.Nominators {
		if electing.HasName(p.Nominators[:i], name) {
			ch.Block("election.nominators", "people", "联名提名%s的选民中，“%.30s”重复", p.Name, name)
		}
	}
	if n := int64(len(p.Nominators)); n > 0 && (p.By != ByVoters || n != p.Signed) {
		ch.Block("election.nominators", "people", "已为%s列出 %d 位联名提名的选民：提名方式应为选民联合，联名人数应为 %[2]d",
			p.Name, n)
	}
}
