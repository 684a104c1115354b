// Package slicex has the general functions on lists that the standard package slices lacks.
package slicex

import "slices"

// Map returns the result of convert for each item, in order; nil if there are no items.
func Map[T, V any](items []T, convert func(T) V) (all []V) {
	for _, item := range items {
		all = append(all, convert(item))
	}
	return all
}

// FlatMap concatenates the results of expand for each item, in order; nil if they are all empty.
func FlatMap[T, V any](items []T, expand func(T) []V) (all []V) {
	for _, item := range items {
		all = append(all, expand(item)...)
	}
	return all
}

// FilterMap returns the values that pick returns together with true, in order; nil if there are none.
func FilterMap[T, V any](items []T, pick func(T) (V, bool)) (picked []V) {
	for _, item := range items {
		if value, ok := pick(item); ok {
			picked = append(picked, value)
		}
	}
	return picked
}

// Filter returns a new list of the items that match, in order; nil if there are none.
func Filter[T any](items []T, match func(T) bool) []T {
	return FilterMap(items, func(item T) (T, bool) { return item, match(item) })
}

// Find returns the first item that matches, and whether there is one.
func Find[T any](items []T, match func(T) bool) (none T, found bool) {
	if i := slices.IndexFunc(items, match); i >= 0 {
		return items[i], true
	}
	return none, false
}

// First returns the first item that matches, or the zero value.
func First[T any](items []T, match func(T) bool) T {
	item, _ := Find(items, match)
	return item
}

// Count returns the number of items that match.
func Count[T any](items []T, match func(T) bool) (n int) {
	for _, item := range items {
		if match(item) {
			n++
		}
	}
	return n
}

// Sum adds up the amounts of the items.
func Sum[T any, N ~int | ~int64](items []T, amount func(T) N) (sum N) {
	for _, item := range items {
		sum += amount(item)
	}
	return sum
}

// Index returns a map, never nil, with the key and value that entry returns for each item. A repeated key
// keeps its last value.
func Index[T any, K comparable, V any](items []T, entry func(T) (K, V)) map[K]V {
	index := make(map[K]V, len(items))
	for _, item := range items {
		key, value := entry(item)
		index[key] = value
	}
	return index
}
