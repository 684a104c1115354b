package record

// ReadAll returns the items of all pages of a list. read gets the cursor of the previous page, which is empty for the first.
func ReadAll[T any](read func(after string) (Page[T], error)) ([]T, error) {
	page, err := read("")
	all := page.Items
	for err == nil && page.Next != "" {
		page, err = read(page.Next)
		all = append(all, page.Items...)
	}
	return all, err
}
