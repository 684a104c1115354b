package polls

import (
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
)

// nameChoiceReaders names the posts for which loadedPoll.readsChoices is true, for somebody who is refused. It uses
// today's words in a vote of any version, because they are exact.
func nameChoiceReaders() string { return polls.NameChoiceReaders(polls.Versions.Latest()) }

// describeWhoReadsChoices returns the text that informs voters who can read their choice, before and after the close.
// It is shown on the letter, the ballot paper, the voter's page and the public page.
func describeWhoReadsChoices(p ballot.Poll) string {
	return describeReaders(p) + p.Disclosure()
}

// describeReadersAtDoor is describeWhoReadsChoices as a canvasser reads it out.
func describeReadersAtDoor(p ballot.Poll) string {
	return describeReaders(p) + p.DisclosureWithoutAdvice()
}

// describeReaders says which officials can read a choice, and from when.
func describeReaders(p ballot.Poll) string {
	if p.Platform != "" {
		return ""
	}

	readers := polls.NameChoiceReaders(p.Version)
	if !p.Hidden {
		return "表决期间及截止后，" + readers + "可随时查看您的表决意见。"
	}
	return "开票前，除经手、录入或复核纸质票的人员外，任何人均无法查看您的表决意见。开票后，" + readers +
		"可查看，用于核对。"
}
