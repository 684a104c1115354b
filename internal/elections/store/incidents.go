package store

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
)

// An incident is a decision about polling stations, such as to repeat the vote there. This file stores it, and
// applies it to the stations' count sheets and handouts (the records of who has collected a ballot paper).

// discardedBy begins handoutRow.BackBy where a repeated poll, not a person, has cancelled the handout. The index of its
// incident follows.
const discardedBy = "repoll#"

// discardMark returns the value of handoutRow.BackBy that marks a handout as cancelled by the repeated poll
// with incident ID id.
func discardMark(b count.Ballot, id string) string {
	return discardedBy +
		strconv.Itoa(slices.IndexFunc(b.Incidents, func(i elections.Incident) bool { return i.ID == id }))
}

// AddIncident idempotently applies station incident i to ballot n; stations are passed to Ballot.AddIncident. A
// repeated poll drops the result, sets its stations' sheets aside and cancels their handouts. Revoking the repeated
// poll restores the sheets and handouts.
func (w *Writer) AddIncident(
	ctx context.Context, number string, n int, i elections.Incident, stations []elections.Station,
) error {
	return w.changeBallot(ctx, number, n, func(tx *gorm.DB, b *count.Ballot) error {
		before := *b
		if !b.AddIncident(i, stations) {
			return nil
		}
		if _, err := readRoll(db.ForUpdate(tx), number); err != nil { // waits for handouts in progress
			return err
		}

		for _, station := range i.Stations {
			var err error
			papers := tx.Model(&handoutRow{}).Where("case_number = ? AND ballot = ? AND station = ?",
				number, n, station)
			switch revoked := before.LatestDecision(station); {
			case i.Measure == elections.Repoll:
				err = papers.Where("back_at = 0").Updates(map[string]any{
					"back_by": discardMark(*b, i.ID),
					"back_at": db.Micros(i.At),
				}).Error
			case i.Measure == elections.Revoke && revoked.Measure == elections.Repoll:
				err = papers.Where("back_by = ?",
					discardMark(*b, revoked.ID)).Updates(map[string]any{"back_by": "", "back_at": 0}).Error
				if err == nil {
					err = restoreSheet(tx, sheetRow{
						CaseNumber: number,
						N:          n,
						Round:      revoked.Round,
						Station:    station,
					}, b.Round)
				}
			}

			if err != nil {
				return fmt.Errorf("change the handouts or the sheet of a station that polls again: %w", err)
			}
		}

		if i.Measure == elections.Repoll {
			return startRecount(tx, number, b, i.Stations)
		}
		return nil
	})
}

// checkHandoutAllowed refuses a handout that the ballot's station incidents rule out. The caller has locked the roll.
func checkHandoutAllowed(tx *gorm.DB, number string, h electorate.Handout) error {
	row, found, err := db.Optional[ballotRow](tx.Where("case_number = ? AND n = ?", number, h.Ballot), "the ballot")
	if !found {
		return err
	}

	b, err := row.ballot()
	if err != nil || len(b.Incidents) == 0 {
		return err
	}
	if err := b.CheckIssuing(h.Station, calendar.DateOf(h.At)); err != nil {
		return err
	}

	discarded, err := readDiscarded(tx, number, h.Ballot, []string{h.No})
	if err != nil {
		return err
	}
	return b.CheckAdmission(h.Station, discarded[h.No])
}

// Discarded returns, by voter number, the station that issued a ballot paper which a repeated poll has discarded.
func (r *Reader) Discarded(ctx context.Context, number string, ballot int, voters []string) (map[string]string, error) {
	return readDiscarded(r.db.Read(ctx), number, ballot, voters)
}

func readDiscarded(tx *gorm.DB, number string, ballot int, voters []string) (map[string]string, error) {
	var rows []handoutRow
	err := tx.Where("case_number = ? AND ballot = ? AND no IN ? AND back_by LIKE ?",
		number, ballot, voters, discardedBy+"%").Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the discarded ballot papers: %w", err)
	}
	return slicex.Index(rows, func(row handoutRow) (string, string) { return row.No, row.Station }), nil
}
