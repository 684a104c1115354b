package peoplestore

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// currentUnits returns units by their codes, in that order and each once, with merged units replaced by
// their successors.
func (r *Reader) currentUnits(ctx context.Context, codes []string) ([]unittable.Row, error) {
	var units []unittable.Row
	for _, code := range codes {
		u := unittable.Row{MergedInto: code}
		for u.MergedInto != "" {
			found, err := r.requireUnits(ctx, []string{u.MergedInto})
			if err != nil {
				return nil, err
			}
			u = found[0]
		}
		if !slices.ContainsFunc(units, func(o unittable.Row) bool { return o.Code == u.Code }) {
			units = append(units, u)
		}
	}
	return units, nil
}

// expandToPeople replaces posts by the people who hold them, each once, if the stage's assignment rule (q.Seat) asks
// for everyone or for one named user. It returns the posts unchanged for other rules, and if the named user holds none
// of them.
func (r *Reader) expandToPeople(
	ctx context.Context, q record.HolderQuery, posts []procedure.Holder,
) ([]procedure.Holder, error) {
	if !q.Seat.Everyone && q.Seat.User == "" {
		return posts, nil
	}

	var people []procedure.Holder
	for _, post := range posts {
		incumbents, err := r.Incumbents(ctx, post, q.Day)
		if err != nil {
			return nil, err
		}
		for _, p := range incumbents {
			if (q.Seat.Everyone || p.User == q.Seat.User) &&
				!slices.ContainsFunc(people, func(h procedure.Holder) bool { return h.User == p.User }) {
				people = append(people, procedure.Holder{
					Unit:     post.Unit,
					UnitName: post.UnitName,
					Role:     post.Role,
					RoleName: post.RoleName,
					User:     p.User,
					UserName: p.Name,
				})
			}
		}
	}

	if len(people) == 0 && !q.Seat.Everyone {
		return posts, nil
	}
	namesakes, err := r.namesakesAmong(ctx, db.Map(people, func(h procedure.Holder) string { return h.User })...)
	for i, h := range people {
		people[i].UserName = cmp.Or(namesakes[h.User].TitleInUnit(), h.UserName)
	}

	return people, err
}

// customPostTitle returns the title of the custom post with a role that the unit or one above it owns, or else
// the role's title.
func (r *Reader) customPostTitle(ctx context.Context, role procedure.Role, in unittable.Row) (string, error) {
	q := r.db.Read(ctx).Model(&customPostRow{}).
		Where("role = ? AND owner IN ?", string(role), strings.Split(in.Path, "/")).
		Order("id")
	titles, err := db.Column[string](q, "title", "the title of the post")
	return append(titles, role.Title())[0], err
}
