package procedure

// Map returns the result of convert for each item, in order; nil if there are no items.
func Map[T, V any](items []T, convert func(T) V) (all []V) {
	for _, item := range items {
		all = append(all, convert(item))
	}
	return all
}
