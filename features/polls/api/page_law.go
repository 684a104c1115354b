package api

import "gongzhi/features/polls/ballot"

// Art278Note returns what the page says about article 278 of the Civil Code. Of a vote that is not counted by owners,
// it says something only if the vote has passed and is not void.
func (p noticePage) Art278Note() string {
	result := p.Poll.Result
	if result == nil || result.Verdict.Art278 == nil {
		return ""
	}
	if result.Verdict.Art278.Known {
		return result.Verdict.Art278.Text
	}

	caveat := result.Art278Caveat()
	if caveat == "" || p.Poll.State == ballot.Void {
		return ""
	}
	return caveat + "。"
}
