package resultcheck

import (
	"regexp"
	"strconv"

	"gongzhi/internal/procedure"
)

var formerSeats = regexp.MustCompile(`应选 (\d+) 人，当选 (\d+) 人`)

// formerMandates parses the numbers of seats and of people elected from the outcome sentence that earlier releases
// wrote. It returns nil if the sentence lacks them.
func formerMandates(result string) *procedure.Mandates {
	m := formerSeats.FindStringSubmatch(result)
	if m == nil {
		return nil
	}
	seats, _ := strconv.ParseInt(m[1], 10, 64) // digits
	filled, _ := strconv.ParseInt(m[2], 10, 64)
	return &procedure.Mandates{Seats: seats, Filled: filled}
}
