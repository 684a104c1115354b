package required

import (
	"encoding/json"
	"slices"

	"gongzhi/procedure"
)

// search checks variants of one form.
type search struct {
	form Form
	// current is the typed form, with a sample in each member or cell that was found missing.
	current variant
	checks  int
	err     error // of the first check that has failed without a refusal
}

// variant is a form with what its check holds against it.
type variant struct {
	values map[string]any
	blocks refusals
}

// try checks values. After an error, and beyond maxChecks, it reports no change.
func (s *search) try(values map[string]any) variant {
	if s.err != nil || s.checks >= maxChecks {
		return variant{values, s.current.blocks}
	}
	s.checks++

	if values == nil {
		values = map[string]any{}
	}
	raw, _ := json.Marshal(values) // they were decoded from JSON
	found, err := s.form.Check(raw)
	if no := procedure.AsError(err); no != nil {
		found, err = []procedure.Finding{{Level: procedure.Block, Code: no.Code, Message: no.Message}}, nil
	}

	s.err = err
	return variant{values, refusalsIn(found)}
}

// isRefusedWithout reports whether the check refuses the form when the filled places of a group are emptied.
func (s *search) isRefusedWithout(group []place) bool {
	without := s.try(withoutValues(s.current.values, group))
	if _, isNamed := without.blocks.about(group[0].path); isNamed {
		return true
	}

	// A box that is not ticked is an answer too, unless the check demands the tick.
	return !group[0].isBox() && without.blocks.addTo(s.current.blocks, group[0].field())
}

// findMissing returns the empty places of a field for whose lack the typed form is refused.
func (s *search) findMissing(field string, places []place, typed refusals) (missing []place) {
	var inner []place
	for _, p := range places {
		if !p.isEmpty || p.field() != field {
			continue
		}

		_, isNamed := typed.about(p.path)
		if isNamed {
			missing = append(missing, p)
		}
		if p.path != field && p.sample(s.form.Today) != nil {
			inner = append(inner, p)
		}
	}

	if len(inner) == 0 || len(typed.within(field)) == 0 {
		return missing
	}
	for _, p := range s.complete(field, inner) {
		if _, isNamed := typed.about(p.path); !isNamed {
			missing = append(missing, p)
		}
	}
	return missing
}

// complete returns the empty members and cells that a refused field needs, since a finding often names only the
// object or the list. It puts a sample into each, and takes out again those that the check can do without. The
// others stay in s.current.
func (s *search) complete(field string, empty []place) []place {
	values := s.current.values
	for _, p := range empty {
		values = withValue(values, p.steps(), p.sample(s.form.Today)).(map[string]any)
	}
	s.current = s.try(values)

	// Where one of two cells suffices, the one that the schema requires stays.
	groups := groupAlike(empty)
	isDeclared := func(group []place) bool { return group[0].isDeclared }
	isOptional := func(group []place) bool { return !group[0].isDeclared }
	groups = slices.Concat(slices.DeleteFunc(slices.Clone(groups), isDeclared), slices.DeleteFunc(groups, isOptional))

	// A sample may be needed only because of another, so each is tried again once another has gone.
	for kept := 0; kept < len(groups); {
		group := groups[0]
		groups = groups[1:]

		without := s.try(withoutValues(s.current.values, group))
		if without.blocks.within(field).addTo(s.current.blocks, field) {
			groups = append(groups, group)
			kept++
		} else {
			s.current = without
			kept = 0
		}
	}
	return slices.Concat(groups...)
}
