package feedback

import (
	"context"
	"path"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file decides who reads and answers a complaint or suggestion. Each is addressed to a "desk", a group of
// recipients: either the administrators, or the supervisors and auditors who oversee them.

// deskOf returns the desk at which post answers feedback: administrators, oversight, or "" for none. all lists
// everybody's posts. An oversight post yields "" if its holder is also an administrator, because oversight takes the
// complaints about administrators.
func deskOf(post record.Post, all []record.Post) record.FeedbackDesk {
	administers := slices.ContainsFunc(all, func(p record.Post) bool {
		return p.User == post.User && p.Role == procedure.Admin
	})
	switch {
	case post.Role == procedure.Admin:
		return record.DeskAdmin
	case (post.Role == procedure.Supervision || post.Role == procedure.Auditor) && !administers:
		return record.DeskOversight
	}
	return ""
}

// roster holds the posts that answer feedback today.
type roster struct {
	posts []record.Post
	units map[string]record.Unit
}

func (s *Service) loadRoster(ctx context.Context) (r roster, err error) {
	r.posts, err = s.Access.Reader.Officers(ctx, s.Clock.Today(), procedure.Admin, procedure.Supervision,
		procedure.Auditor)
	if err != nil {
		return r, err
	}
	r.units, err = s.Access.Units(ctx)
	return r, err
}

func (r roster) areaPathOf(p record.Post) string { return record.AreaOf(r.units[p.Unit]) }

// covers reports whether a post answers at the feedback's desk and for the feedback's unit.
func (r roster) covers(p record.Post, f record.Feedback) bool {
	return deskOf(p, r.posts) == f.Desk && access.InArea(r.units[f.Unit], r.areaPathOf(p))
}

// readers returns one post per user who may read and answer f, the district's before the city's. It omits f's writer
// and the user f.About.
func (r roster) readers(f record.Feedback) (found []record.Post) {
	nearestFirst := slices.SortedStableFunc(slices.Values(r.posts), func(a, b record.Post) int {
		return len(r.areaPathOf(b)) - len(r.areaPathOf(a))
	})
	for _, p := range nearestFirst {
		if r.covers(p, f) && p.User != f.User && p.User != f.About &&
			!slices.ContainsFunc(found, func(o record.Post) bool { return o.User == p.User }) {
			found = append(found, p)
		}
	}
	return found
}

// receivedFilter returns the filter for the feedback that a user may read and answer.
func (r roster) receivedFilter(user string) record.FeedbackFilter {
	f := record.FeedbackFilter{User: user, Received: true}
	for _, p := range r.posts {
		if desk := deskOf(p, r.posts); p.User == user && desk != "" {
			f.Grants = append(f.Grants, record.FeedbackGrant{
				Desk: desk,
				Unit: path.Base(strings.TrimSuffix(r.areaPathOf(p), "/")),
			})
		}
	}
	return f
}

// nearestReaders returns the readers who share the first reader's area. With the order of r.readers, these are the
// district's, if any.
func (r roster) nearestReaders(readers []record.Post) []record.Post {
	return slices.DeleteFunc(slices.Clone(readers), func(p record.Post) bool {
		return r.areaPathOf(p) != r.areaPathOf(readers[0])
	})
}

// addressToHolders returns one copy of m for each post, addressed to the user who holds it. m must hold neither the
// feedback's text nor its writer, because messages also go to chat groups and deputies.
func addressToHolders(m notify.Message, to []record.Post) (all []notify.Message) {
	for _, p := range to {
		m.To = procedure.Holder{Unit: p.Unit, User: p.User}
		all = append(all, m)
	}
	return all
}
