package sim

import (
	"fmt"
	"testing"
)

func TestAPurchaseHasAtMostTwentyLots(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		form := func(n int) Object {
			var lots []Object
			for i := range n {
				lots = append(lots, Object{"title": fmt.Sprint("片区", i+1), "need": "送餐", "budget": 50_000_00})
			}
			return s.talksForm(Object{"lots": lots, "budget": n * 50_000_00})
		}
		_, r := s.w.File(s.clerk(), "purchase", form(21))
		s.refused(r, "form.limit")
		_, r = s.w.File(s.clerk(), "purchase", form(20))
		r.Must()
	})
}
