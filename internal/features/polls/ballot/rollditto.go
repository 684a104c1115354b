package ballot

import (
	"slices"

	"gongzhi/internal/table"
)

// copyDown reads what says 同上. A row that says nothing else of its home names a further owner, as one beside merged cells does.
func (k *checker) copyDown(rows []table.Row) {
	heads := make([]string, len(k.known))
	for i, c := range k.known {
		heads[i] = c.head
	}
	k.interview.CopyDown(rows, heads)
	for _, row := range rows {
		ofIts := func(i int) bool { return slices.Contains(ofHome, k.known[i].field) }
		further := true
		for i, c := range row.Cells {
			further = further && (c.Copied || c.Text == "" || !ofIts(i))
		}
		for i := range row.Cells {
			row.Cells[i].Joined = row.Cells[i].Joined || further && row.Cells[i].Copied && ofIts(i)
		}
	}
}
