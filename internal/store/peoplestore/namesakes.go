package peoplestore

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// setQualifier sets u.Qualifier, which tells u from namesakes in the district: the name of u's home unit or, if a
// namesake shares that unit (u.SharesUnit), the result of distinctPost or else the login.
func (r *Reader) setQualifier(ctx context.Context, u *record.User, home string) error {
	var rows []struct{ ID, Home, UnitName string }
	err := r.db.Read(ctx).
		Raw(`SELECT users.id, users.home, own.name AS unit_name FROM users JOIN units ON units.code = users.home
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
	theirs, err := r.readPosts(r.postQuery(ctx).Where("posts.user_id IN ?", namesakes))
	u.Qualifier = cmp.Or(distinctPost(u.Posts, theirs), u.ID)
	return err
}

// distinctPost returns the title that all posts in own share, or "" if their titles differ or a post in others has it
// too. One of several titles would be read as the post in which the user acted.
func distinctPost(own, others []record.Post) string {
	own = slices.DeleteFunc(slices.Clone(own), func(p record.Post) bool { return p.Title() == "" })
	if len(own) == 0 {
		return ""
	}
	title := own[0].Title()
	if slices.ContainsFunc(own, func(p record.Post) bool { return p.Title() != title }) ||
		slices.ContainsFunc(others, func(p record.Post) bool { return p.Title() == title }) {
		return ""
	}
	return title
}

// namesakesAmong returns, by login, those of the given users who have a namesake in their district, each with its
// qualifier. Whatever joins the names of accounts for a sentence calls it. It takes one query if there are none.
func (r *Reader) namesakesAmong(ctx context.Context, logins ...string) (map[string]record.User, error) {
	if len(logins) == 0 {
		return nil, nil
	}

	q := r.db.Read(ctx).Table("users").
		Where("id IN ?", db.Padded(slices.Compact(slices.Sorted(slices.Values(logins))))).
		Where(
			`EXISTS (SELECT 1 FROM users AS other JOIN units AS theirs ON theirs.code = other.home JOIN units AS own ON own.code = users.home
			WHERE other.name = users.name AND other.id <> users.id AND theirs.district = own.district)`,
		)

	found, err := db.Column[string](q, "id", "namesakes")
	if err != nil {
		return nil, err
	}

	namesakes := map[string]record.User{}
	for _, login := range found {
		if namesakes[login], _, err = r.UserByLogin(ctx, login); err != nil {
			return nil, err
		}
	}

	return namesakes, nil
}
