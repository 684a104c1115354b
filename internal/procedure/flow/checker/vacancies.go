package checker

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure/flow"
)

// Several parts of a definition may need the same job role (post). If it is missing or vacant, the checker reports that
// once and names all those parts.

// vacancy is a finding about a post that several parts of a definition may need.
type vacancy struct {
	code, text string
	index      int      // the index of its flaw or warning
	places     []string // the names of those parts
}

// addVacancy is like addAtLocation, for a missing post or holder. The finding is listed once, at its first location,
// and its message names all locations.
func (c *checker) addVacancy(list *[]flow.Flaw, code, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	i := slices.IndexFunc(c.vacant, func(v vacancy) bool { return v.code == code && v.text == text })
	if i < 0 {
		i = len(c.vacant)
		c.vacant = append(c.vacant, vacancy{code: code, text: text, index: len(*list)})
		*list = append(*list, c.at)
	}
	v := &c.vacant[i]
	if !slices.Contains(v.places, c.at.Message) {
		v.places = append(v.places, c.at.Message)
	}
	found := &(*list)[v.index]
	found.Code = code
	found.Message = strings.Join(v.places, "、") + "：" + text
}
