package required

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
)

// search validates variants of one form, each with some inputs (places) emptied or filled with samples, to find the
// required ones.
type search struct {
	form Form
	// current is the typed form, with a sample in each member or cell that was found missing.
	current variant
	checks  int
	err     error // the error of the first check that has failed without a refusal
}

// variant is a set of form values with the validation errors that they cause.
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

// findRequired returns the filled places of a column that the check refuses to do without. One check suffices if the
// whole column may be empty, or if the findings name its cells.
func (s *search) findRequired(column []place) (required []place) {
	blocks, isRefused := s.tryWithout(column)
	if !isRefused {
		return nil
	}

	groups := groupAlike(column)
	if len(groups) == 1 {
		return column
	}

	for _, group := range groups {
		_, isRequired := blocks.about(group[0].path)
		if !isRequired {
			_, isRequired = s.tryWithout(group)
		}
		if isRequired {
			required = append(required, group...)
		}
	}
	return required
}

// tryWithout empties some filled places of a column, and reports whether the check refuses the form for that.
func (s *search) tryWithout(places []place) (_ refusals, isRefused bool) {
	blocks := s.try(withoutValues(s.current.values, places)).blocks
	for _, p := range places {
		if _, isNamed := blocks.about(p.path); isNamed {
			return blocks, true
		}
	}

	// A box that is not ticked is an answer too, unless the check demands the tick.
	return blocks, !places[0].isBox() && blocks.addTo(s.current.blocks, places[0].field())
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

	isUnexplained := func(f procedure.Finding) bool {
		return !slices.ContainsFunc(inner, func(p place) bool { return p.path == f.Field })
	}
	if len(inner) == 0 || !slices.ContainsFunc(typed.within(field), isUnexplained) {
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

	// Most columns are optional in every row. Where one of two cells suffices, the one that the schema requires stays.
	var optional, declared [][]place
	for _, column := range groupByColumn(empty) {
		if column[0].isDeclared {
			declared = append(declared, groupAlike(column)...)
		} else if !s.removeSamples(column) {
			optional = append(optional, groupAlike(column)...)
		}
	}

	// A sample may be needed only because of another, so each is tried again once another has gone.
	groups := slices.Concat(optional, declared)
	for kept := 0; kept < len(groups); {
		group := groups[0]
		groups = groups[1:]

		if s.removeSamples(group) {
			kept = 0
		} else {
			groups = append(groups, group)
			kept++
		}
	}
	return slices.Concat(groups...)
}

// removeSamples empties some places of a field in s.current, if the check can do without them. It reports
// whether it has.
func (s *search) removeSamples(places []place) bool {
	field := places[0].field()
	without := s.try(withoutValues(s.current.values, places))
	if without.blocks.within(field).addTo(s.current.blocks, field) {
		return false
	}

	s.current = without
	return true
}
