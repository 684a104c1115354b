package definitions

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure/flow"
)

// The administrator of a street (subdistrict office) may manage only that street's own procedure definitions. This file
// applies that limit.

// findOwnStreet returns the street to whose own definitions the caller is limited, or nil.
func findOwnStreet(ctx context.Context) *flow.NamedUnit {
	who := access.From(ctx)
	code := who.AdministeredStreet()
	if code == "" {
		return nil
	}
	return &flow.NamedUnit{Code: code, Name: who.Units()[code].Name}
}

// loadAdministered returns the definitions that the caller may read and change. For a street's administrator these are
// the street's own, both as a draft and in force.
func (s *Service) loadAdministered(ctx context.Context) ([]loadedDefinition, error) {
	street := findOwnStreet(ctx)
	all, err := s.loadDefinitions(ctx)
	if street == nil {
		return all, err
	}
	isOthers := func(text *flow.Definition) bool {
		return text != nil && access.From(ctx).Units().Successor(text.StreetCode()) != street.Code
	}
	all = slices.DeleteFunc(all, func(d loadedDefinition) bool { return isOthers(d.text) || isOthers(d.inForce) })
	for i := range all {
		all[i].street = street
	}
	return all, err
}
