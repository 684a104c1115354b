package identity

import "strings"

// demoPrefix stands before the name of every person of the demonstration. A mask keeps it and the surname after it.
const demoPrefix = "示例-"

// MaskName replaces all of a name but its first character by one *, for public display: 王*. It keeps the demo prefix.
func MaskName(name string) string {
	rest, demo := strings.CutPrefix(name, demoPrefix)
	first := []rune(rest)
	if len(first) == 0 {
		return "*"
	}
	masked := string(first[0]) + "*"
	if demo {
		return demoPrefix + masked
	}
	return masked
}
