package purchases

import "strings"

// SmallPrefix marks the number of a small purchase: XW-XE-2026-001.
const SmallPrefix = "XE"

// IsSmallNumber reports whether a case's number is that of a small purchase.
func IsSmallNumber(number string) bool { return strings.Contains(number, "-"+SmallPrefix+"-") }
