package election

import (
	"fmt"
	"strings"
)

// redraftFormerResult returns the text of a result notice that an earlier release recorded without its count, as it
// reads with these facts. Only the name of the election, with which the text begins, can change.
func (f Facts) redraftFormerResult(text string) string {
	const endOfName = "届居民委员会选举"
	_, figures, found := strings.Cut(text, endOfName)
	if !found {
		return text
	}
	return fmt.Sprintf("%s第 %d %s%s", f.Name, f.Term, endOfName, figures)
}
