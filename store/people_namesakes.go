package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/record"
)

// qualify sets what tells a user from namesakes in the same district: the unit; if they share it, a post; failing that, the login.
func (r *Reader) qualify(ctx context.Context, u *record.User, home string) error {
	var rows []struct{ ID, Home, UnitName string }
	err := r.db.Read(ctx).Raw(`SELECT users.id, users.home, own.name AS unit_name FROM users JOIN units ON units.code = users.home
		JOIN units AS own ON own.code = ? AND own.district = units.district WHERE users.name = ? AND users.id <> ?`,
		home, u.Name, u.ID).Scan(&rows).Error
	if err != nil {
		return fmt.Errorf("look for namesakes: %w", err)
	}
	var namesakes []string
	for _, namesake := range rows {
		namesakes = append(namesakes, namesake.ID)
		u.Qualifier, u.SharesUnit = namesake.UnitName, u.SharesUnit || namesake.Home == home
	}
	if !u.SharesUnit {
		return nil
	}
	theirs, err := r.posts(r.postQuery(ctx).Where("posts.user_id IN ?", namesakes))
	u.Qualifier = cmp.Or(distinctPost(u.Posts, theirs), u.ID)
	return err
}

// distinctPost returns the title of the post that ends last, among those whose title does not occur in others. It is empty if there is none.
func distinctPost(own, others []record.Post) string {
	var title, last string
	for _, p := range own {
		shared := slices.ContainsFunc(others, func(o record.Post) bool { return o.Title() == p.Title() })
		if end := cmp.Or(p.To, "9999-12-31"); !shared && end > last {
			title, last = p.Title(), end
		}
	}
	return title
}

// namesakeTitle returns the qualified name of a user who has a namesake, and nothing for any other.
func (r *Reader) namesakeTitle(ctx context.Context, login string) (string, error) {
	u, _, err := r.UserByLogin(ctx, login)
	if u.Qualifier == "" {
		return "", err
	}
	return u.Title(), err
}
