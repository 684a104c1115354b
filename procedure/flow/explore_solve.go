package flow

import (
	"math/big"
	"slices"

	"gongzhi/calendar"
)

// Tests on numbers and days, and the bounds between fields, are monotone inequalities in two integer variables. The solutions of such
// a system form a lattice: if there is one, there is a least and a greatest, and bounds propagation finds both.

// inequality says that the variable high is at least up(low), which is the same as low being at most down(high).
type inequality struct {
	high, low int
	up, down  func(int64) int64
	// For cycle detection: up multiplies by num/den, and then adds an amount in this range. For a ratio only its sign counts.
	num, den int64
	adds     [2]int64
}

// negate returns the inequality that holds exactly when q does not.
func (q inequality) negate() inequality {
	return inequality{high: q.low, low: q.high, num: q.den, den: q.num, adds: [2]int64{1 - q.adds[1], 1 - q.adds[0]},
		up: func(n int64) int64 { return q.down(n) + 1 }, down: func(n int64) int64 { return q.up(n) - 1 }}
}

// atLeastShare returns the inequality high·den ≥ low·num between two variables, or > if strict. No product overflows: values are
// at most 1e13, factors at most 1000.
func atLeastShare(high, low int, num, den int64, strict bool) inequality {
	margin := int64(countTrue(strict))
	return inequality{high: high, low: low, num: num, den: den, adds: [2]int64{margin, margin},
		up:   func(n int64) int64 { return (n*num + margin + den - 1) / den },
		down: func(n int64) int64 { return (n*den-margin+num)/num - 1 }}
}

// epoch is day number 0.
var epoch = calendar.Date{Year: 2026, Month: 1, Day: 1}

// dayNumber returns the number of days from epoch to d.
func dayNumber(d calendar.Date) int64 { return int64(epoch.DaysUntil(d)) }

// dayOf returns the date n days after epoch.
func dayOf(n int64) calendar.Date { return epoch.AddDays(int(n)) }

// atLeastAfter returns the inequality that makes the day high at least a gap after the day low.
func atLeastAfter(high, low int, gap Gap) inequality {
	days := int64(gap.N)
	q := inequality{high: high, low: low, num: 1, den: 1, adds: [2]int64{days, days},
		up: func(n int64) int64 { return n + days }, down: func(n int64) int64 { return n - days }}
	months := gap.months()
	if months == 0 {
		return q
	}
	mean := int64(months) * 146_097 / 4800 // 400 years have that many days and months
	q.adds = [2]int64{mean - 5, mean + 5}
	q.up = func(n int64) int64 { return dayNumber(gap.addTo(dayOf(n))) }
	q.down = func(n int64) int64 {
		last := dayNumber(dayOf(n).AddMonths(-months))
		for q.up(last+1) <= n { // several days lead to the last day of a shorter month
			last++
		}
		return last
	}
	return q
}

// system is a set of inequalities with the bounds of each variable. Its methods return changed copies.
type system struct {
	least, most []int64
	rules       []inequality
	formulas    []formula
	steps       *int // spent so far, by all systems of a check
}

// maxSolverSteps bounds the time for ratios so close to each other that propagation takes millions of rounds.
const maxSolverSteps = 20_000_000

// withBounds returns s with the variable v further restricted to the range from least to most.
func (s system) withBounds(v int, least, most int64) system {
	s.least, s.most = slices.Clone(s.least), slices.Clone(s.most)
	s.least[v], s.most[v] = max(s.least[v], least), min(s.most[v], most)
	return s
}

func (s system) withRule(q inequality) system {
	s.rules = append(slices.Clip(s.rules), q)
	return s
}

// solve returns a copy of s with its bounds narrowed by the rules and formulas; without formulas, least and most are then solutions.
// It adds its work to s.steps, and reports false if there is no solution or s.steps exceeds maxSolverSteps.
func (s system) solve() (system, bool) {
	s.least, s.most = slices.Clone(s.least), slices.Clone(s.most)
	*s.steps += 20 * len(s.least)
	for v := range s.least {
		if s.least[v] > s.most[v] {
			return s, false
		}
	}
	for round, changed := 0, true; changed; round++ {
		*s.steps += len(s.rules)
		if *s.steps > maxSolverSteps || round == 2*len(s.least) && s.withImplied().diverges() {
			return s, false
		}
		changed = false
		for _, q := range s.rules {
			least, most := max(s.least[q.high], q.up(s.least[q.low])), min(s.most[q.low], q.down(s.most[q.high]))
			if least > s.most[q.high] || most < s.least[q.low] {
				return s, false
			}
			changed = changed || least != s.least[q.high] || most != s.most[q.low]
			s.least[q.high], s.most[q.low] = least, most
		}
		for _, f := range s.formulas {
			narrowed, ok := f.narrow(s)
			changed = changed || narrowed
			if !ok {
				return s, false
			}
		}
	}
	return s, true
}

// diverges reports whether s is unsolvable because a cycle of inequalities makes a variable larger than itself (Bellman–Ford).
// solve would need many rounds to see that. Zeros satisfy no such cycle of ratios, since the base of a share is at least 1.
func (s system) diverges() bool {
	factor, added := make([]*big.Rat, len(s.least)), make([]int64, len(s.least))
	for v := range factor {
		factor[v] = big.NewRat(1, 1)
	}
	for range len(s.least) + 1 {
		changed := false
		for _, q := range s.rules {
			f, a := new(big.Rat).Mul(factor[q.low], big.NewRat(q.num, q.den)), added[q.low]+q.adds[0]
			if order := f.Cmp(factor[q.high]); order > 0 || order == 0 && a > added[q.high] {
				factor[q.high], added[q.high], changed = f, a, true
			}
		}
		if !changed {
			return false
		}
	}
	return true
}

// nearestSolution returns a value for each variable of s, which solve must have narrowed. It fixes the variables in order, each as
// near as possible to the result of wanted. wanted gets the variable's index, and the values already fixed in earlier[:v].
func (s system) nearestSolution(wanted func(v int, earlier []int64) int64) []int64 {
	for v := range s.least {
		n := min(max(wanted(v, s.least), s.least[v]), s.most[v])
		next, ok := s.withBounds(v, n, s.most[v]).solve() // n itself may be no multiple of a denominator
		if ok {
			s = next
		}
		if next, ok = s.withBounds(v, s.least[v], s.least[v]).solve(); ok {
			s = next
		}
	}
	return s.least
}
