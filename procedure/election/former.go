package election

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/procedure/election/electing"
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

// shownEffect returns what may be said of the effect of void boxes. Earlier releases derived it from the votes of
// mobile boxes too, so an election that has any says only that the result may have changed.
func (s State) shownEffect(effect electing.VoidEffect) electing.VoidEffect {
	hasMobileBox := slices.ContainsFunc(s.recorded.Stations, func(box Station) bool {
		return box.Mobile > 0 || len(box.Voters) > 0
	})
	if effect == electing.VoidChanges && hasMobileBox {
		return electing.VoidMayChange
	}
	return effect
}
