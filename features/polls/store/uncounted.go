package store

import (
	"context"

	"gongzhi/features/polls/ballot"
)

// loadUncounted returns, by voter number, why the ballots of the voters from first to last do not count although they
// were handed in. It omits the voters who have another ballot that counts.
func (r *Reader) loadUncounted(ctx context.Context, number, first, last string) (map[string]ballot.Uncounted, error) {
	query := r.db.Read(ctx).Model(&sheetRow{}).
		Where("poll = ? AND voter BETWEEN ? AND ? AND state <> ?", number, first, last, ballot.SheetCounted).
		Where("(SELECT n = 0 FROM poll_voters v WHERE v.poll = poll_sheets.poll AND v.no = poll_sheets.voter)")
	docs, err := decryptSheets(r.db.Read(ctx), query, r.rolls, number)

	uncounted := make(map[string]ballot.Uncounted, len(docs))
	for _, doc := range docs {
		uncounted[doc.Voter] = doc.Uncounted()
	}
	return uncounted, err
}

// markUncounted sets the field Uncounted of voters, which are in the order of their numbers.
func (r *Reader) markUncounted(ctx context.Context, number string, voters []ballot.Voter) error {
	if len(voters) == 0 {
		return nil
	}

	uncounted, err := r.loadUncounted(ctx, number, voters[0].No, voters[len(voters)-1].No)
	for i, v := range voters {
		voters[i].Uncounted = uncounted[v.No]
	}
	return err
}
