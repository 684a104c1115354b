package record

import "slices"

// ReadAll returns the items of all pages of a list. read gets the cursor of the previous page, which is
// empty for the first.
func ReadAll[T any](read func(after string) (Page[T], error)) ([]T, error) {
	page, err := read("")
	all := page.Items
	for err == nil && page.Next != "" {
		page, err = read(page.Next)
		all = append(all, page.Items...)
	}
	return all, err
}

// AppendOnce appends each of the values that the list does not have yet.
func AppendOnce[T comparable](list []T, values ...T) []T {
	for _, v := range values {
		if !slices.Contains(list, v) {
			list = append(list, v)
		}
	}
	return list
}

// GroupBy groups items by a key, in the order in which the keys first occur.
func GroupBy[T any](items []T, key func(T) string) (groups [][]T) {
	at := map[string]int{}
	for _, item := range items {
		i, known := at[key(item)]
		if !known {
			i = len(groups)
			at[key(item)] = i
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], item)
	}
	return groups
}
