package flow

import "slices"

// countTrue returns how many of the facts are true.
func countTrue(facts ...bool) (n int) {
	for _, is := range facts {
		if is {
			n++
		}
	}
	return n
}

// appendMissing appends the texts that are neither empty nor in list already.
func appendMissing(list []string, texts ...string) []string {
	for _, text := range texts {
		if text != "" && !slices.Contains(list, text) {
			list = append(list, text)
		}
	}
	return list
}

// findFirst returns the first item that matches, or nil. Unlike slicex.Find, it returns a pointer into the list.
func findFirst[T any](list []T, is func(T) bool) *T {
	for i := range list {
		if is(list[i]) {
			return &list[i]
		}
	}
	return nil
}
