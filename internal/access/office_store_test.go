package access_test

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// officeStore implements access.Reader and access.Controls on an office.
type officeStore struct{ *office }

func isInForce(p record.Post, day string) bool { return p.From <= day && !p.Ended(day) }

// Audience returns the paths of the units at and above those that have filed the cases.
func (s officeStore) Audience(context.Context, []string) (*record.Audience, error) {
	audience := &record.Audience{Paths: map[string]bool{}}
	for _, c := range s.cases {
		for unit := s.units[c.Unit]; unit.Code != ""; unit = s.units[unit.Parent] {
			audience.Paths[unit.Path] = true
		}
	}
	return audience, nil
}

func (s officeStore) Case(_ context.Context, scope record.Scope, number string) (record.Case, error) {
	for _, c := range s.cases {
		if c.Number == number && s.sees(scope, c.Unit, c.Kind) {
			return c, nil
		}
	}
	return record.Case{}, procedure.ErrNotFound
}

func (s officeStore) ControlMarks(context.Context, string) ([]record.ControlMark, error) {
	return s.marks, nil
}

func (s officeStore) Controls(context.Context, ...string) ([]record.Control, error) {
	return s.controls, nil
}

func (officeStore) MergedPostIDs(context.Context, string) (map[string][]string, error) {
	return nil, nil
}

func (s officeStore) DelegationsOf(_ context.Context, user string) ([]record.Delegation, error) {
	return slicex.Filter(s.delegations, func(d record.Delegation) bool { return d.To == user }), nil
}

func (s officeStore) Officers(_ context.Context, day string, roles ...procedure.Role) ([]record.Post, error) {
	return slicex.Filter(s.posts, func(p record.Post) bool {
		return slices.Contains(roles, p.Role) && (day == "" || isInForce(p, day))
	}), nil
}

func (s officeStore) PostsOf(_ context.Context, user, day string) ([]record.Post, error) {
	return slicex.Filter(s.posts, func(p record.Post) bool { return p.User == user && isInForce(p, day) }), nil
}

func (s officeStore) ServiceAccount(context.Context, string) (record.ServiceAccount, error) {
	return s.system, nil
}

func (s officeStore) ServiceToken(_ context.Context, digest string) (*record.ServiceToken, error) {
	if digest != s.token.Digest {
		return nil, nil
	}
	return new(s.token), nil
}

func (s officeStore) Unit(_ context.Context, code string) (record.Unit, error) {
	unit, exists := s.units[code]
	if !exists {
		return unit, procedure.ErrNotFound
	}
	return unit, nil
}

func (s officeStore) Units(context.Context) (units []record.Unit, _ error) {
	for _, unit := range s.units {
		units = append(units, unit)
	}
	return units, nil
}

func (s officeStore) UserByLogin(_ context.Context, login string) (record.User, string, error) {
	posts := slicex.Filter(s.posts, func(p record.Post) bool { return p.User == login })
	return record.User{ID: login, Name: login, Disabled: slices.Contains(s.disabled, login), Posts: posts}, "", nil
}

func (s officeStore) AskToVerify(_ context.Context, officers []record.Post, _, _, names string, _ time.Time) error {
	s.askedOfficers = slicex.Map(officers, func(p record.Post) string { return p.User })
	s.askedAbout = names
	return nil
}

func (s officeStore) MarkControls(_ context.Context, _ string, marks []record.ControlMark) error {
	s.marks = append(s.marks, marks...)
	return nil
}

func (s officeStore) NoteTokenUse(_ context.Context, _, _ string, at time.Time) error {
	s.token.Used = &at
	s.tokenUses++
	return nil
}

func (s officeStore) WriteDailyAudit(_ context.Context, entry record.AuditEntry) error {
	s.audited = append(s.audited, entry)
	return nil
}
