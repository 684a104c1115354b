package identity

import "strings"

// demoPrefix stands before the name of every person of the demonstration. A mask keeps it and the surname after it.
const demoPrefix = "示例-"

// MaskName hides a given name, as on a roll that is displayed in public: 王*.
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
