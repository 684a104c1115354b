package procedure

import "regexp"

// formerMissedQuorum matches the result of a vote that lists a test of participation among those that were not met:
// 参与表决的业主人数／全体业主人数 45.83%（11/24），不足规定的比例.
var formerMissedQuorum = regexp.MustCompile("参与表决的[^／；]+／全体[^。]*，不足规定的比例")

// KnownCause returns the cause of an end. Earlier releases stored a missed quorum only in the words of the result.
func (o Outcome) KnownCause() EndCause {
	if o.Cause == "" && o.State == Rejected && formerMissedQuorum.MatchString(o.Result) {
		return NoQuorum
	}
	return o.Cause
}
