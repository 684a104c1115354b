package store

import (
	"context"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
)

// selectUncountedPapers selects the paper ballots that wait or are set aside, of voters who have no ballot that counts.
func selectUncountedPapers(tx *gorm.DB, number string) *gorm.DB {
	return tx.Model(&paperRow{}).Where("poll = ? AND state <> ?", number, ballot.PaperCounted).
		Where("(SELECT n = 0 FROM poll_voters v WHERE v.poll = poll_sheets.poll AND v.no = poll_sheets.voter)")
}

// loadUncounted returns, by voter number, why the ballots of the voters from first to last do not count although they
// were handed in. It omits the voters who have another ballot that counts.
func (r *Reader) loadUncounted(ctx context.Context, number, first, last string) (map[string]ballot.Uncounted, error) {
	query := selectUncountedPapers(r.db.Read(ctx), number).Where("voter BETWEEN ? AND ?", first, last)
	docs, err := decryptPapers(r.db.Read(ctx), query, r.rolls, number)

	uncounted := make(map[string]ballot.Uncounted, len(docs))
	for _, doc := range docs {
		uncounted[doc.Voter] = doc.Uncounted()
	}
	return uncounted, err
}

// WeighUncounted sums the voters who have handed in a ballot, and have none that counts.
func (r *Reader) WeighUncounted(ctx context.Context, number string) (sum ballot.UncountedWeight, _ error) {
	var voters []voterRow
	query := r.db.Read(ctx).Where("poll = ? AND n = 0", number).
		Where("no IN (SELECT voter FROM poll_sheets WHERE poll = ?)", number)
	if err := db.ErrorOf(query.Order("no").Find(&voters), "read the voters whose ballots do not count"); err != nil {
		return sum, err
	}
	if len(voters) == 0 {
		return sum, nil
	}

	uncounted, err := r.loadUncounted(ctx, number, voters[0].No, voters[len(voters)-1].No)
	for _, v := range voters {
		if uncounted[v.No] == "" { // it was only entered under a wrong number
			continue
		}
		sum.All.Heads += v.Heads
		sum.All.Area += v.Area
		if v.Signed {
			sum.Signed.Heads += v.Heads
			sum.Signed.Area += v.Area
		}
	}
	return sum, err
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
