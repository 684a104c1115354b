package ops

import (
	"errors"
	"slices"
	"strings"

	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/platform/each"
)

// This file recognises the errors of cases whose derived rows cannot be decoded.

const rebuildRemedy = "通知运维人员执行 gongzhi rebuild，根据办理记录重新生成页面数据"

// isOfDamagedCase reports whether a stored fault, which has only the text of its error, is that of a damaged case.
func isOfDamagedCase(text string) bool { return strings.Contains(text, awaited.ErrDamagedCase.Error()) }

// listBadItems returns the bad items of all lists that are joined in err.
func listBadItems(err error) (items []each.Failure) {
	switch err := err.(type) { //nolint:errorlint // errors.As would find only the first list
	case *each.Error:
		return err.Items
	case interface{ Unwrap() []error }:
		for _, part := range err.Unwrap() {
			items = append(items, listBadItems(part)...)
		}
	}
	return items
}

// namesCase reports whether a case is among the bad items of err.
func namesCase(err error, number string) bool {
	isOwn := func(item each.Failure) bool { return item.Name == each.Named("办件")(number) }
	return slices.ContainsFunc(listBadItems(err), isOwn)
}

// hasOnlyDamagedCases reports whether err consists of bad items that are damaged cases.
func hasOnlyDamagedCases(err error) bool {
	isOther := func(item each.Failure) bool { return !errors.Is(item.Cause, awaited.ErrDamagedCase) }
	return err != nil && each.IgnoreBadItems(err) == nil && !slices.ContainsFunc(listBadItems(err), isOther)
}

// mayBeHiddenBy returns a function that reports whether the bad items of err may hide an incident's cause. Damaged
// cases do not hide that of an incident about one other case.
func mayBeHiddenBy(err error) func(Incident) bool {
	if !hasOnlyDamagedCases(err) {
		return func(Incident) bool { return true }
	}

	return func(i Incident) bool {
		number, _, isOfOneCase := strings.Cut(i.Facts[FactRow], "/")
		return !isOfOneCase || i.Facts[FactDuty] != "" || namesCase(err, number)
	}
}
