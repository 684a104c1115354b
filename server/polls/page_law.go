package polls

import "gongzhi/internal/polls/ballot"

// Art278Note returns what the page says about article 278 of the Civil Code.
func (p noticePage) Art278Note() string { return describeArt278(p.Poll.Result, p.Poll.State) }

// describeArt278 returns the note on article 278 for the public page and the console. Of a vote that is not counted by
// owners, it says something only if the vote has passed and is not void.
func describeArt278(result *ballot.Result, state ballot.PollState) string {
	if result == nil || result.Verdict.Art278 == nil {
		return ""
	}
	if result.Verdict.Art278.Known {
		return result.Verdict.Art278.Text
	}

	caveat := result.Art278Caveat()
	if caveat == "" || state == ballot.Void {
		return ""
	}
	return caveat + "。"
}
