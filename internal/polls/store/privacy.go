package store

import (
	"gongzhi/internal/personal"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
)

// keepPrivacyNotice records in the poll's terms that its voters are given today's privacy notice.
func (r *pollRow) keepPrivacyNotice() error {
	terms, err := db.Decode[ballot.Terms](r.Terms)
	if err != nil {
		return err
	}
	terms.Privacy = personal.CurrentNotice(personal.Resident).Version
	r.Terms, err = db.Encode(terms)
	return err
}

// wasPreparedWith reports whether the poll has these terms, apart from the privacy notice that was added later.
func (r pollRow) wasPreparedWith(t ballot.Terms) (bool, error) {
	stored, err := db.Decode[ballot.Terms](r.Terms)
	if err != nil {
		return false, err
	}
	t.Privacy = stored.Privacy
	terms, err := db.Encode(t)
	return terms == r.Terms, err
}
