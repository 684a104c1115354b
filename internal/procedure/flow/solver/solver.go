// Package solver solves the systems of integer inequalities with which the checker of definitions finds its examples.
//
// Tests on numbers and days, and the bounds between fields, are monotone inequalities in two integer variables. The
// solutions of such a system form a lattice: if there is one, there is a least and a greatest, and bounds
// propagation finds both.
package solver

import (
	"math/big"
	"slices"

	"gongzhi/calendar"
)

// Inequality says that the variable high is at least Up(low), which is the same as low being at most Down(high).
type Inequality struct {
	high, low int
	Up, Down  func(int64) int64
	// For cycle detection: Up multiplies by num/den, and then adds an amount in this range. For a ratio
	// only its sign counts.
	num, den int64
	Adds     [2]int64
}

// Negate returns the inequality that holds exactly when q does not.
func (q Inequality) Negate() Inequality {
	return Inequality{
		high: q.low,
		low:  q.high,
		num:  q.den,
		den:  q.num,
		Adds: [2]int64{1 - q.Adds[1], 1 - q.Adds[0]},
		Up:   func(n int64) int64 { return q.Down(n) + 1 },
		Down: func(n int64) int64 { return q.Up(n) - 1 },
	}
}

// AtLeastShare returns the inequality high·den ≥ low·num between two variables, or > if strict. No product overflows:
// values are at most 1e13, factors at most 1000.
func AtLeastShare(high, low int, num, den int64, strict bool) Inequality {
	var margin int64
	if strict {
		margin = 1
	}

	return Inequality{
		high: high,
		low:  low,
		num:  num,
		den:  den,
		Adds: [2]int64{margin, margin},
		Up:   func(n int64) int64 { return (n*num + margin + den - 1) / den },
		Down: func(n int64) int64 { return (n*den-margin+num)/num - 1 },
	}
}

// Epoch is day number 0.
var Epoch = calendar.Date{Year: 2026, Month: 1, Day: 1}

// DayNumber returns the number of days from Epoch to d.
func DayNumber(d calendar.Date) int64 { return int64(Epoch.DaysUntil(d)) }

// DayOf returns the date n days after Epoch.
func DayOf(n int64) calendar.Date { return Epoch.AddDays(int(n)) }

// Span is a distance between two days, either in days or in months of the calendar.
type Span struct{ Days, Months int }

// AtLeastAfter returns the inequality that makes the day high at least a gap after the day low.
func AtLeastAfter(high, low int, gap Span) Inequality {
	days := int64(gap.Days)
	q := Inequality{
		high: high,
		low:  low,
		num:  1,
		den:  1,
		Adds: [2]int64{days, days},
		Up:   func(n int64) int64 { return n + days },
		Down: func(n int64) int64 { return n - days },
	}

	months := gap.Months
	if months == 0 {
		return q
	}
	mean := int64(months) * 146_097 / 4800 // 400 years have that many days and months
	q.Adds = [2]int64{mean - 5, mean + 5}
	q.Up = func(n int64) int64 { return DayNumber(DayOf(n).AddMonths(months)) }

	q.Down = func(n int64) int64 {
		last := DayNumber(DayOf(n).AddMonths(-months))
		for q.Up(last+1) <= n { // several days lead to the last day of a shorter month
			last++
		}
		return last
	}
	return q
}

// ExactlyAfter returns the inequalities that make the day high exactly a gap after the day low.
func ExactlyAfter(high, low int, gap Span) []Inequality {
	q := AtLeastAfter(high, low, gap)
	beyond := q
	beyond.Adds = [2]int64{q.Adds[0] + 1, q.Adds[1] + 1}
	beyond.Up, beyond.Down = func(n int64) int64 { return q.Up(n) + 1 }, func(n int64) int64 { return q.Down(n - 1) }
	return []Inequality{q, beyond.Negate()}
}

// System is a set of inequalities with the bounds of each variable. Its methods return changed copies.
type System struct {
	Least, Most []int64
	Rules       []Inequality
	Formulas    []Formula
	Steps       *int // spent so far, by all systems of a check
}

// MaxSteps bounds the time for ratios so close to each other that propagation takes millions of rounds.
const MaxSteps = 20_000_000

// WithBounds returns s with the variable v further restricted to the range from least to most.
func (s System) WithBounds(v int, least, most int64) System {
	s.Least, s.Most = slices.Clone(s.Least), slices.Clone(s.Most)
	s.Least[v], s.Most[v] = max(s.Least[v], least), min(s.Most[v], most)
	return s
}

// WithRule returns s with one more inequality.
func (s System) WithRule(q Inequality) System {
	s.Rules = append(slices.Clip(s.Rules), q)
	return s
}

// Solve returns a copy of s with its bounds narrowed by the rules and formulas; without formulas, Least and Most are
// then solutions. It adds its work to s.Steps, and reports false if there is no solution or s.Steps exceeds MaxSteps.
func (s System) Solve() (System, bool) {
	s.Least, s.Most = slices.Clone(s.Least), slices.Clone(s.Most)
	*s.Steps += 20 * len(s.Least)
	for v := range s.Least {
		if s.Least[v] > s.Most[v] {
			return s, false
		}
	}

	for round, changed := 0, true; changed; round++ {
		*s.Steps += len(s.Rules)
		if *s.Steps > MaxSteps || (round == 2*len(s.Least) && s.withImplied().diverges()) {
			return s, false
		}

		changed = false
		for _, q := range s.Rules {
			least, most := max(s.Least[q.high], q.Up(s.Least[q.low])), min(s.Most[q.low], q.Down(s.Most[q.high]))
			if least > s.Most[q.high] || most < s.Least[q.low] {
				return s, false
			}
			changed = changed || least != s.Least[q.high] || most != s.Most[q.low]
			s.Least[q.high], s.Most[q.low] = least, most
		}

		for _, f := range s.Formulas {
			narrowed, ok := f.narrow(s)
			changed = changed || narrowed
			if !ok {
				return s, false
			}
		}
	}

	return s, true
}

// diverges reports whether s is unsolvable because a cycle of inequalities makes a variable larger than itself
// (Bellman–Ford). Solve would need many rounds to see that. Zeros satisfy no such cycle of ratios, since the base of a
// share is at least 1.
func (s System) diverges() bool {
	factor, added := make([]*big.Rat, len(s.Least)), make([]int64, len(s.Least))
	for v := range factor {
		factor[v] = big.NewRat(1, 1)
	}

	for range len(s.Least) + 1 {
		changed := false
		for _, q := range s.Rules {
			f, a := new(big.Rat).Mul(factor[q.low], big.NewRat(q.num, q.den)), added[q.low]+q.Adds[0]
			if order := f.Cmp(factor[q.high]); order > 0 || (order == 0 && a > added[q.high]) {
				factor[q.high] = f
				added[q.high] = a
				changed = true
			}
		}
		if !changed {
			return false
		}
	}

	return true
}

// NearestSolution returns a value for each variable of s, which Solve must have narrowed. It fixes the variables in
// order, each as near as possible to the result of wanted. wanted gets the variable's index, and the values already
// fixed in earlier[:v].
func (s System) NearestSolution(wanted func(v int, earlier []int64) int64) []int64 {
	for v := range s.Least {
		n := min(max(wanted(v, s.Least), s.Least[v]), s.Most[v])
		next, ok := s.WithBounds(v, n, s.Most[v]).Solve() // n itself may be no multiple of a denominator
		if ok {
			s = next
		}
		if next, ok = s.WithBounds(v, s.Least[v], s.Least[v]).Solve(); ok {
			s = next
		}
	}
	return s.Least
}
