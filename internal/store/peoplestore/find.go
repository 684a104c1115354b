package peoplestore

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/record"
	"gongzhi/internal/store"
)

// peopleSearchText is the SQL for the text in which people are searched: unit, post, name and login.
const peopleSearchText = "lower(concat_ws(' ', units.name, posts.role_name, users.name, users.id))"

// joinHeldPosts starts a query of posts, past ones too, with their units and users. It omits vacant posts
// and merged units.
func joinHeldPosts(q *gorm.DB) *gorm.DB {
	return q.Table("posts").Joins("JOIN units ON units.code = posts.unit AND units.merged_into = ''").
		Joins("JOIN users ON users.id = posts.user_id")
}

// matchingPeople limits a query of joinHeldPosts to the rows whose peopleSearchText contains every word of a text.
func matchingPeople(q *gorm.DB, text string) *gorm.DB {
	for _, word := range strings.Fields(text) {
		q = store.Containing(q, peopleSearchText, word)
	}
	return q
}

// FindPeople searches the active users who hold a post. It returns the first matches with their posts, and how many
// more there are. Those of the unit f.Near come first, then those of the units directly above and below it.
func (r *Reader) FindPeople(ctx context.Context, f record.PeopleFilter) (found []record.User, more int, err error) {
	posts := func() *gorm.DB {
		q := heldOn(joinHeldPosts(r.db.Read(ctx)), f.Day).Where("users.disabled = ?", false)
		if f.Role != "" {
			q = q.Where("posts.role = ?", string(f.Role))
		}
		if len(f.Levels) > 0 {
			q = q.Where("units.level IN ?", f.Levels)
		}
		return q
	}

	var all int64
	if err := matchingPeople(posts(), f.Text).Distinct("posts.user_id").Count(&all).Error; err != nil {
		return nil, 0, fmt.Errorf("count people: %w", err)
	}
	var ids []string

	nearest := clause.Expr{
		SQL: `MIN(CASE WHEN posts.unit = ? THEN 0
			WHEN units.parent = ? OR units.code = (SELECT own.parent FROM units AS own WHERE own.code = ?) THEN 1 ELSE 2 END),
		MIN(units.path), MIN(users.name), posts.user_id`,
		Vars: []any{f.Near, f.Near, f.Near},
	}

	err = matchingPeople(posts(), f.Text).
		Select("posts.user_id").
		Group("posts.user_id").
		Order(clause.OrderBy{Expression: nearest}).
		Limit(f.Limit).
		Scan(&ids).Error
	if err != nil {
		return nil, 0, fmt.Errorf("find people: %w", err)
	}

	var rows []postRow
	err = posts().Select(postColumns+", units.name AS unit_name, users.name AS user_name").
		Where("posts.user_id IN ?", ids).
		Order("posts.unit, posts.role, posts.id").
		Scan(&rows).Error
	if err != nil {
		return nil, 0, fmt.Errorf("read the posts of people: %w", err)
	}

	found = make([]record.User, len(ids))
	for _, row := range rows {
		p, err := row.post()
		if err != nil {
			return nil, 0, err
		}
		u := &found[slices.Index(ids, p.User)]
		u.ID = p.User
		u.Name = row.UserName
		u.Posts = append(u.Posts, p)
	}

	return found, int(all) - len(found), nil
}
