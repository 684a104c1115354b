package polls

import (
	"slices"
	"strings"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
)

// This file lists the notices of a vote on its public page, to which the QR code on each of them leads.

// listedNotice is a notice on the public page.
type listedNotice struct {
	record.Notice
	Name string // its title without that of the vote
}

// listNotices returns the notices of a vote, newest first. If a notice that encloses a text has been corrected, it, its
// copies and the correction point to the corrected version on the page. The wrong text must not be repeated, since it
// may have been corrected because it names somebody.
func listNotices(notices []record.Notice, poll PublicPoll) (listed []listedNotice) {
	for _, n := range slices.Backward(notices) {
		mayQuoteWrongText := func(e PublicEnclosure) bool {
			isCorrected := slices.ContainsFunc(notices, func(c record.Notice) bool {
				return c.Corrects == e.Notice && (c.ID == n.ID || slices.Contains(n.CorrectedBy, c.ID))
			})
			return isCorrected && e.What != polls.NoticeVote // that encloses only files
		}
		if slices.ContainsFunc(poll.Enclosures, mayQuoteWrongText) {
			n.Body = blocks.Text("本页上方所列为更正后的内容。")
		}

		n.Body = n.Body.Layout()
		listed = append(listed, listedNotice{Notice: n, Name: strings.Replace(n.Title, poll.Title+"：", "", 1)})
	}
	return listed
}
