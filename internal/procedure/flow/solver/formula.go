package solver

import "slices"

// A computed form field adds a formula to a system of inequalities. The solutions then no longer form a lattice, so
// bounds propagation can only narrow the ranges, and a search has to find a solution.

// Operator is what the solver knows of a formula's function, beyond its results.
type Operator int

// The operators. All but Rising and Sum fall when their second argument rises.
const (
	Rising Operator = iota // any other function that rises with each argument
	Sum
	Difference
	Quotient
	Age  // the age on the first day of a person who was born on the second
	Days // up to the first day from the second, both included
)

// Formula says that the variable out is a function of others, which rises or falls with each.
type Formula struct {
	Op    Operator
	Out   int
	In    []int
	Apply func([]int64) int64
	Limit int64 // the result at which Apply is capped; 0: none
}

// isDecreasingIn reports whether the result falls when an argument rises.
func (f Formula) isDecreasingIn(argument int) bool {
	return argument == 1 && (f.Op == Difference || f.Op == Quotient || f.Op == Age || f.Op == Days)
}

// narrow tightens the bounds of s in place, to exclude values that cannot satisfy the formula. ok is false if
// no value is left.
func (f Formula) narrow(s System) (changed, ok bool) {
	for _, highest := range []bool{false, true} {
		corner := make([]int64, len(f.In)) // the arguments of the lowest or the highest result
		for i, v := range f.In {
			corner[i] = s.Least[v]
			if highest != f.isDecreasingIn(i) {
				corner[i] = s.Most[v]
			}
		}

		fits := func() bool {
			*s.Steps += len(corner)
			if highest {
				return f.Apply(corner) >= s.Least[f.Out]
			}
			return f.Apply(corner) <= s.Most[f.Out]
		}
		if !fits() {
			return changed, false
		}

		switch n := f.Apply(corner); {
		case highest && n < s.Most[f.Out]:
			s.Most[f.Out], changed = n, true
		case !highest && n > s.Least[f.Out]:
			s.Least[f.Out], changed = n, true
		}

		for i, v := range f.In {
			own, far := corner[i], &s.Most[v]
			if highest != f.isDecreasingIn(i) {
				far = &s.Least[v]
			}

			corner[i] = *far
			if !fits() {
				good, bad := own, *far
				for bad-good > 1 || good-bad > 1 {
					corner[i] = good + (bad-good)/2
					if fits() {
						good = corner[i]
					} else {
						bad = corner[i]
					}
				}
				*far, changed = good, true
			}

			corner[i] = own
		}
	}
	return changed, true
}

// impliedRules returns inequalities that follow from a sum or a difference within the bounds of s. With them
// System.diverges finds at once a contradiction that narrowing the bounds would approach one fen at a time.
func (f Formula) impliedRules(s System) (all []Inequality) {
	exceeds := func(high, low int, by int64) {
		all = append(all, Inequality{high: high, low: low, num: 1, den: 1, Adds: [2]int64{by, by}})
	}
	switch {
	case f.Limit > 0 && s.Most[f.Out] >= f.Limit: // the operands may be of any size
	case f.Op == Sum:
		var least, most int64
		for _, v := range f.In {
			least, most = least+s.Least[v], most+s.Most[v]
		}
		for _, v := range f.In {
			exceeds(f.Out, v, least-s.Least[v])
			if most == s.Most[v] {
				exceeds(v, f.Out, 0)
			}
		}
	case f.Op == Days:
		exceeds(f.In[0], f.In[1], s.Least[f.Out]-1)
		exceeds(f.In[1], f.In[0], 1-s.Most[f.Out])
	case f.Op == Difference && s.Least[f.Out] > 0:
		exceeds(f.In[0], f.In[1], s.Least[f.Out])
		exceeds(f.In[0], f.Out, s.Least[f.In[1]])
	case f.Op == Difference && s.Most[f.Out] == 0:
		exceeds(f.In[1], f.In[0], 0)
	}
	return all
}

// withImplied returns the system with its formulas' implied inequalities, for use by diverges only.
func (s System) withImplied() System {
	for _, f := range s.Formulas {
		s.Rules = slices.Concat(s.Rules, f.impliedRules(s))
	}
	return s
}

// FindSolution returns a value for each variable, found by bisection, or nil if there is no solution or the solver's
// budget of steps is used up. wanted gives the preferred value of the variable v, from the values already chosen for
// the earlier variables.
func (s System) FindSolution(wanted func(v int, earlier []int64) int64) []int64 {
	s, ok := s.Solve()
	if !ok {
		return nil
	}

	for v, least := range s.Least {
		most := s.Most[v]
		if least == most {
			continue
		}

		n, middle := min(max(wanted(v, s.Least), least), most), least+(most-least)/2
		parts := [][2]int64{{n, n}, {least, n - 1}, {n + 1, middle}, {middle + 1, most}}
		if n > middle {
			parts = [][2]int64{{n, n}, {n + 1, most}, {middle + 1, n - 1}, {least, middle}}
		}

		for _, part := range parts {
			if part[0] > part[1] {
				continue
			}
			if found := s.WithBounds(v, part[0], part[1]).FindSolution(wanted); found != nil {
				return found
			}
		}

		return nil
	}

	return s.Least
}
