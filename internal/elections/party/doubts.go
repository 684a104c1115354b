package party

import (
	"fmt"
	"strings"
)

// This file finds vote counts of a Party members' meeting that are possible but implausible. A doubt is a finding
// that lets the form pass, but stays on record.

// findDoubts returns a Chinese sentence for each implausible count, such as fewer ballot papers issued
// than members present.
func (m Meeting) findDoubts() (found []string) {
	if m.Issued < m.Present {
		found = append(found, fmt.Sprintf("实到会 %d 人，发出选票仅 %d 张", m.Present, m.Issued))
	}
	if m.Issued > 0 && 2*m.Returned <= m.Issued {
		found = append(found, fmt.Sprintf("发出选票 %d 张，仅收回 %d 张", m.Issued, m.Returned))
	}

	var marks int64
	for _, v := range m.Votes {
		if v.For != nil {
			marks += *v.For
		}
	}

	if marks < m.Returned {
		found = append(found, fmt.Sprintf("收回选票 %d 张，赞成票合计仅 %d 票，至少 %d 张未选任何人",
			m.Returned, marks, m.Returned-marks))
	}
	return found
}

// checkDoubts adds a finding of the level Doubt if the counts are implausible, or only a warning if the form
// has an Explanation.
func (ch *checker) checkDoubts() {
	found := strings.Join(ch.form.findDoubts(), "；")
	switch {
	case found == "":
	case strings.TrimSpace(ch.form.Explanation) == "":
		ch.Doubt("party.doubtful", "explanation", "%s，「计票说明」中未注明原因。请对照计票结果报告单核对", found)
	default:
		ch.Warn("party.doubtful", "explanation", "%s。街道党工委批准时可查看该疑点和您的说明", found)
	}
}
