package flow

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/slicex"
)

// This file has the general functions of the package, which know nothing of definitions.

// textIf returns words if condition is true, and "" otherwise.
func textIf(condition bool, words string) string {
	if condition {
		return words
	}
	return ""
}

// joinWords converts each element of a list to text, and joins the texts with 、.
func joinWords[T any](list []T, word func(T) string) string {
	return strings.Join(slicex.Map(list, word), "、")
}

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

// cached returns cache[key], which it computes first if it is missing.
func cached[K comparable, V any](cache map[K]V, key K, compute func() V) V {
	value, found := cache[key]
	if !found {
		value = compute()
		cache[key] = value
	}
	return value
}

func mustMarshal(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // a definition has nothing but texts, numbers and lists
	}
	return text
}

// equalJSON reports whether a and b have the same JSON. In a definition, an empty optional list thus
// equals a missing one.
func equalJSON[T any](a, b T) bool { return bytes.Equal(mustMarshal(a), mustMarshal(b)) }
