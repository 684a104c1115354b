package slicex

import "slices"

// CountTrue returns how many of the facts are true.
func CountTrue(facts ...bool) (n int) {
	for _, is := range facts {
		if is {
			n++
		}
	}
	return n
}

// AppendMissing appends the texts that are neither empty nor in list already.
func AppendMissing(list []string, texts ...string) []string {
	for _, text := range texts {
		if text != "" && !slices.Contains(list, text) {
			list = append(list, text)
		}
	}
	return list
}

// Locate returns the first item that matches, or nil. Unlike Find, it returns a pointer into the list.
func Locate[T any](list []T, is func(T) bool) *T {
	for i := range list {
		if is(list[i]) {
			return &list[i]
		}
	}
	return nil
}
