package api

import "gongzhi/features/polls/ballot"

// choiceReaders lists, in the Chinese of the public notice, who may read how each voter has voted: the community's
// secretary and director, the owners' committee, the witness of the count, the subdistrict office and auditors. These
// are the roles for which loadedPoll.readsChoices is true.
const choiceReaders = "社区书记和主任、业委会、监票人、街道和审计"

// describeWhoReadsChoices returns the text that informs voters who can read their choice, before and after the close.
// It is shown on the letter, the ballot paper, the voter's page and the public page.
func describeWhoReadsChoices(p ballot.Poll) string {
	return describeReaders(p) + p.Disclosure()
}

// describeReadersAtDoor is describeWhoReadsChoices as a canvasser reads it out.
func describeReadersAtDoor(p ballot.Poll) string {
	return describeReaders(p) + p.DisclosureAtDoor()
}

// describeReaders says which officials can read a choice, and from when.
func describeReaders(p ballot.Poll) string {
	if p.Platform != "" {
		return ""
	}
	if !p.Hidden {
		return "表决期间及截止后，" + choiceReaders + "可随时查看您的表决意见。"
	}
	return "开票前，除经手、录入或复核纸质票的人员外，任何人均无法查看您的表决意见。开票后，" + choiceReaders +
		"可查看，用于核对。"
}
