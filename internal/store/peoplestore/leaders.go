package peoplestore

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// This file handles who reports to whom. It resolves the assignment rules ("seats") that ask for a superior of the
// person who filed a case, and stores the office and superior of each appointment.

// leaderHolders resolves a seat that names a leader of the filer. Each of the seat's posts is replaced by that person,
// if the filer has one there and the seat's own division of work names nobody.
func (r *Reader) leaderHolders(ctx context.Context, q record.HolderQuery) ([]procedure.Holder, error) {
	kind, own := q.Seat.Leader, q.InitiatorUnit
	if kind == procedure.OtherLeader {
		ranks, err := r.readRanks(ctx, q.Day, own)
		return db.Map(ranks.OtherLeaders(q.Filer, own), holderOf), err
	}

	unit, err := r.core.Unit(ctx, own)
	if err != nil {
		return nil, err
	}
	if q.Seat.Where == procedure.AtInitiator && q.Seat.Role == procedure.HeadAt(q.Seat.Role.Level()) {
		q.Seat.Role = procedure.HeadAt(unit.Level)
	}

	q.Seat.Leader = ""
	holders, err := r.Holders(ctx, q)
	if err != nil {
		return nil, err
	}

	for i, h := range holders {
		ranks, err := r.readRanks(ctx, q.Day, own, unit.Parent, h.Unit)
		if err != nil {
			return nil, err
		}
		post, found := ranks.Leader(kind, q.Filer, own)
		if h.Unit != own {
			post, found = ranks.LeaderAbove(q.Filer, own, h.Unit)
		}
		if !found || h.User != "" {
			continue
		}
		u, _, err := r.UserByLogin(ctx, post.User)
		if err != nil {
			return nil, err
		}
		holders[i] = holderOf(post)
		holders[i].User, holders[i].UserName = u.ID, u.TitleInUnit()
	}

	return holders, nil
}

func holderOf(p record.Post) procedure.Holder {
	return procedure.Holder{Unit: p.Unit, UnitName: p.UnitName, Role: p.Role, RoleName: p.Title()}
}

// readRanks returns the posts that enabled accounts hold on a day in some units. So a superior who has moved elsewhere
// no longer leads anybody in them.
func (r *Reader) readRanks(ctx context.Context, day string, units ...string) (record.Ranks, error) {
	q := r.postQuery(ctx).Joins("JOIN users ON users.id = posts.user_id").
		Where("users.disabled = ? AND posts.unit IN ?", false, units)
	return r.readPosts(heldOn(q, day))
}

// placePosts sets and audits the placements of appointments, each given by the id of one of its posts.
func placePosts(tx *gorm.DB, placements map[string]record.Placement) error {
	for _, id := range slices.Sorted(maps.Keys(placements)) {
		old, err := db.One[postRow](wherePostID(tx.Select(postColumns), id), "the post",
			db.NotFound(store.CodePost, "岗位不存在"))
		if err != nil {
			return err
		}
		if err := requireUnmergedUnit(tx, old); err != nil {
			return err
		}

		now := old
		now.Placement = placements[id]
		if now.Placement == old.Placement {
			continue
		}

		values := map[string]any{"office": now.Office, "heads_office": now.HeadsOffice, "superior": now.Superior}
		if err := appointmentOf(tx, old).Updates(values).Error; err != nil {
			return fmt.Errorf("place the post: %w", err)
		}
		if err := inheritPosts(tx, now.Unit); err != nil {
			return err
		}
		if err := auditPost(tx, old, now); err != nil {
			return err
		}
	}
	return nil
}

// requireNoCycle refuses if, by the posts that have not ended, one of the superiors that a change names
// is above himself.
func (s *Store) requireNoCycle(tx *gorm.DB, c record.Staffing) error {
	named := map[string]bool{}
	for _, p := range c.Posts {
		named[p.Superior] = true
	}
	for _, p := range c.Placements {
		named[p.Superior] = true
	}

	delete(named, "")
	if len(named) == 0 {
		return nil
	}
	q := tx.Select(postColumns).Where("superior <> '' AND (to_day = '' OR to_day >= ?)", s.today(tx))
	posts, err := db.List(q, "superiors", postRow.post)
	if err != nil {
		return err
	}

	for _, login := range slices.Sorted(maps.Keys(named)) {
		if record.Ranks(posts).IsAbove(login, login) {
			u, err := lockUser(tx, login)
			return cmp.Or(err,
				db.Conflict("post.cycle", "上级关系形成循环：%s将成为其自身的上级。请先清除其中一人的上级", u.Name))
		}
	}

	return nil
}

func (s *Store) today(tx *gorm.DB) string { return calendar.DateOf(s.core.CaseTime(tx)).String() }
