package peoplestore

import (
	"context"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store"
)

// ApplyStaffing changes units, custom posts, accounts, posts and contacts in one audited transaction. It refuses a
// cycle of superiors.
func (s *Store) ApplyStaffing(ctx context.Context, staffing record.Staffing) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := store.LockDeclaredClaims(tx); err != nil {
			return err
		}

		if err := LockAdmins(tx); err != nil { // two such changes wait for each other
			return err
		}

		for _, u := range staffing.Units {
			if err := s.core.PutUnit(tx, u, true); err != nil {
				return err
			}
		}

		for _, custom := range staffing.Custom {
			if err := addCustomPost(tx, custom); err != nil {
				return err
			}
		}

		for _, u := range staffing.Users {
			if err := s.createUser(tx, u, staffing.Hashes[u.ID]); err != nil {
				return err
			}
		}

		for _, user := range slices.Sorted(maps.Keys(staffing.Names)) {
			if err := s.changeUser(tx, user, record.UserChange{Name: new(staffing.Names[user])}); err != nil {
				return err
			}
		}

		for _, p := range staffing.Posts {
			if err := savePost(tx, p); err != nil {
				return err
			}
		}

		for _, user := range slices.Sorted(maps.Keys(staffing.Contacts)) {
			control := recordUnapprovedReset
			if slices.ContainsFunc(staffing.Users, func(u record.User) bool { return u.ID == user }) {
				control = recordControl // a new account has no holder to warn yet
			}
			if err := s.changeContactWithControl(tx, user, staffing.Contacts[user].Change(), control); err != nil {
				return err
			}
		}

		if err := placePosts(tx, staffing.Placements); err != nil {
			return err
		}
		for _, id := range slices.Sorted(maps.Keys(staffing.Ends)) {
			if err := endPost(tx, id, staffing.Ends[id]); err != nil {
				return err
			}
		}

		for _, custom := range staffing.Changed { // after the ends, so that those who leave it gain nothing
			if err := changeCustomPost(tx, custom, s.today(tx)); err != nil {
				return err
			}
		}

		return s.requireNoCycle(tx, staffing)
	})
}
