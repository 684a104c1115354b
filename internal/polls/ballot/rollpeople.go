package ballot

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/roll"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This step of a roll import decides which names in the voter list are the same person, because somebody who owns
// several properties may count as one voter. A mention is one occurrence of an owner in one line.

// rollPerson is one person of a roll, merged from all lines that mention the person.
type rollPerson struct {
	number      string // digest of the complete number, where the roll hides a part of it
	oldNumber   string // digest of a number with 15 places, of which one is computed
	text        string // the first of the ways in which name and id are written
	code        string // the lowest code of the person's lines
	hasVariants bool   // name and id are written in several ways, or the name stands alone on several lines
}

// identifyPeople decides which owners are the same person, and asks the user in cases of doubt. It sets Owner.Person
// wherever name and masked id do not identify the person. It rejects the rows whose identity number is shared by
// implausibly many names.
func (ch *checker) identifyPeople() {
	mentions, places := ch.collectMentions()
	for _, i := range findFilledDownNumbers(mentions) {
		ch.rejectDraft(ch.drafts[places[i].draft], fieldIDs,
			"多名姓名不同的人员使用同一号码，可能是表格自动填充所致，请核对")
		mentions[i].Number, mentions[i].Known = identity.Number{}, ""
	}

	first := ch.findFirstMentions(mentions, places)
	people := ch.mergeMentions(mentions, places, first)
	numbers, alike := countNumbersAndTexts(people, mentions)

	byHousehold := ch.Counting == rules.ByHousehold
	for i, at := range places {
		p := people[first[i]]
		isKnownByText := !p.hasVariants && !alike[p.text]
		if p.number == "" && (byHousehold || isKnownByText) {
			continue
		}

		person := p.number
		switch {
		case p.number == "" && !alike[p.text]:
			person = ch.Key.Digest("text", p.text)
		case p.number == "" || (numbers[p.number] > 1 && !byHousehold): // written alike, and yet several people
			person = ch.Key.Digest("text", p.number, p.text, p.code)
		}
		ch.drafts[at.draft].line.Owners[at.owner].Person = person
	}
}

// mentionPlace says where an owner is mentioned: the index of the draft, and that of the owner in its line.
type mentionPlace struct{ draft, owner int }

// collectMentions returns a mention for each owner of each line, and the place of each mention.
func (ch *checker) collectMentions() ([]identity.Mention, []mentionPlace) {
	mentions := make([]identity.Mention, 0, len(ch.drafts))
	places := make([]mentionPlace, 0, len(ch.drafts))
	before := collectNumberDigests(ch.Current)
	for i, d := range ch.drafts {
		for j, owner := range d.line.Owners {
			mentions = append(mentions, ch.newMention(d, owner, j, before))
			places = append(places, mentionPlace{draft: i, owner: j})
		}
	}
	return mentions, places
}

// findFirstMentions returns for each mention the index of the first mention of the same person. It asks the user in
// cases of doubt.
func (ch *checker) findFirstMentions(mentions []identity.Mention, places []mentionPlace) []int {
	if ch.Counting == rules.ByHousehold {
		first := make([]int, len(mentions))
		for i := range first {
			first[i] = i // each household votes, whoever stands for it
		}
		return first
	}

	first := identity.Compare(mentions, func(doubt identity.Doubt) bool {
		a, b := places[doubt.First], places[doubt.Second]
		return ch.askSamePerson(ch.drafts[a.draft], ch.drafts[b.draft], a.owner, b.owner, doubt)
	})
	ch.joinStoredPeople(first, places)
	return first
}

// joinStoredPeople changes first so that those whom the current version has as one person stay one.
func (ch *checker) joinStoredPeople(first []int, places []mentionPlace) {
	storedAs := map[string]int{}
	same := map[int]int{}
	for i, at := range places {
		if d := ch.drafts[at.draft]; d.row.IsStored() && d.line.Owners[at.owner].Person != "" {
			person := d.line.Owners[at.owner].Person
			if _, known := storedAs[person]; !known {
				storedAs[person] = first[i]
			}
			same[first[i]] = storedAs[person]
		}
	}

	for i := range first {
		if to, moved := same[first[i]]; moved {
			first[i] = to
		}
	}
}

// mergeMentions returns each person at the index of the person's first mention. The other elements are nil.
func (ch *checker) mergeMentions(mentions []identity.Mention, places []mentionPlace, first []int) []*rollPerson {
	people := make([]*rollPerson, len(mentions))
	for i, mention := range mentions {
		d := ch.drafts[places[i].draft]
		owner := d.line.Owners[places[i].owner]
		text := owner.Name + "\t" + owner.ID
		p := people[first[i]]
		if p == nil {
			p = &rollPerson{text: text, code: d.line.Code}
			people[first[i]] = p
		}

		p.hasVariants = p.hasVariants || text != p.text || (mention.Unnumbered && first[i] != i)
		p.text, p.code = min(p.text, text), min(p.code, d.line.Code)
		p.number = max(p.number, mention.Known)
		if hidden := mention.Number.Hidden(); hidden != "" && !mention.Number.Complete() {
			p.oldNumber = max(p.oldNumber, ch.digestNumber(hidden))
		}
	}

	for _, p := range people {
		if p != nil {
			p.number = cmp.Or(p.number, p.oldNumber)
		}
	}
	return people
}

// countNumbersAndTexts returns how many people have each number, and the texts with which several people are written.
func countNumbersAndTexts(
	people []*rollPerson, mentions []identity.Mention,
) (numbers map[string]int, alike map[string]bool) {
	numbers, alike = map[string]int{}, map[string]bool{}
	written := make(firstSeen, len(people))
	for i, p := range people {
		if p == nil {
			continue
		}
		numbers[p.number]++
		isCompared := !mentions[i].Number.IsZero() || mentions[i].Unnumbered
		if isCompared && written.add(p.text, i) >= 0 {
			alike[p.text] = true
		}
	}
	return numbers, alike
}

// findFilledDownNumbers returns the indexes of the mentions whose number is shared by implausibly many names, as when a
// spreadsheet cell was copied down a column. Asking the user about each such pair would never end.
func findFilledDownNumbers(mentions []identity.Mention) []int {
	names := map[identity.Number][]string{}
	most := func(n identity.Number) int {
		if n.Complete() {
			return 3
		}
		return max(20, len(mentions)/500) // what a masked number shows, many people have
	}

	for _, m := range mentions {
		if m.Number.IsZero() {
			continue
		}
		known, name := names[m.Number], identity.FoldName(m.Name)
		if len(known) <= most(m.Number) && !slices.Contains(known, name) {
			names[m.Number] = append(known, name)
		}
	}

	var found []int
	for i, m := range mentions {
		if len(names[m.Number]) > most(m.Number) {
			found = append(found, i)
		}
	}

	return found
}

// numberDigestPrefix begins each Person that is the digest of a complete number: a later version of the roll
// finds the same one.
const numberDigestPrefix = "n"

// digestNumber returns the keyed digest of an identity number, as it is stored in Owner.Person.
func (ch *checker) digestNumber(number string) string {
	return numberDigestPrefix + ch.Key.Digest("number", number)
}

// ownerLineKey returns a key that identifies an owner on the line with a code, across versions of a roll.
func ownerLineKey(code string, o Owner) string {
	return code + "\t" + identity.FoldName(o.Name) + "\t" + o.ID
}

// collectNumberDigests returns the digests of identity numbers in a version of a roll, by ownerLineKey. When a later
// file has only masked numbers, its owners inherit these digests.
func collectNumberDigests(lines []Line) map[string]string {
	before := map[string]string{}
	for _, l := range lines {
		for _, o := range l.Owners {
			if strings.HasPrefix(o.Person, numberDigestPrefix) {
				before[ownerLineKey(l.Code, o)] = o.Person
			}
		}
	}
	return before
}

// newMention converts o, owner i of d, for identity.Compare. before has the stored roll's digests, from
// collectNumberDigests. For a unit that the developer votes for, newMention leaves the identity number out.
func (ch *checker) newMention(d *draft, o Owner, i int, before map[string]string) identity.Mention {
	m := identity.Mention{
		Name:       o.Name,
		Number:     d.number(i),
		Known:      o.Person,
		Unnumbered: o.ID == "" && ch.needsNumbers(d.line),
	}
	if n := m.Number; n.Complete() && n.Hidden() != "" {
		m.Known = ch.digestNumber(n.Hidden())
	} else if m.Known == "" && len(before) > 0 {
		m.Known = before[ownerLineKey(d.line.Code, o)]
	}

	switch l := d.line; {
	case ch.Counting != rules.ByOwner:
	case l.Developer:
		return identity.Mention{Name: o.Name, Circle: "developer"}
	case !l.Delivered:
		return identity.Mention{Name: o.Name}
	case l.Buyer != "":
		m.Circle = "buyer " + l.Buyer
	}

	return m
}

const (
	answerYes = "yes"
	answerNo  = "no"
)

// askSamePerson reports whether the user says that owner i of a is owner j of b; two stored lines are
// compared without asking.
func (ch *checker) askSamePerson(a, b *draft, i, j int, doubt identity.Doubt) bool {
	x := a.line.Owners[i]
	y := b.line.Owners[j]
	oneNumber := doubt.OneNumber
	if a.row.IsStored() && b.row.IsStored() {
		return ownerID(x) == ownerID(y) && x.ID+x.Person != ""
	}

	namesakes := roll.Namesakes{Table: ch.Table, Column: ch.at[fieldNames]}
	switch {
	case doubt.Namesakes && ch.Counting == rules.ByOwner:
		return a != b && namesakes.AreOneOwner(a.namesake(i), b.namesake(j))
	case doubt.Namesakes:
		return namesakes.AreOneResident(a.namesake(i), b.namesake(j))
	}

	text := fmt.Sprintf("%s和%s均有“%s”，证件号码分别为 %s 和 %s，无法判断是否相同。请确认是否为同一人。",
		a.row.At(), b.row.At(), spreadsheet.Shorten(x.Name), x.ID, y.ID)
	if oneNumber {
		text = fmt.Sprintf("%s的“%s”和%s的“%s”证件号码相同，姓名不同。请确认是否为同一人。",
			a.row.At(), spreadsheet.Shorten(x.Name), b.row.At(), spreadsheet.Shorten(y.Name))
	}

	whole := func(n identity.Number) bool { return n.Complete() || n.Hidden() != "" }
	if oneNumber && !(whole(a.number(i)) && whole(b.number(j))) {
		text = fmt.Sprintf("%s的“%s”和%s的“%s”姓名相近，证件号码的可见数位相同。请确认是否为同一人。",
			a.row.At(), spreadsheet.Shorten(x.Name), b.row.At(), spreadsheet.Shorten(y.Name))
	}

	answer, _ := ch.Ask(spreadsheet.Question{
		Row:     b.row.Number,
		Column:  ch.heading(fieldNames),
		Text:    text,
		About:   fmt.Sprintf("person\n%s\n%s\n%s\n%s\n%s\n%s", a.line.Code, x.Name, x.ID, b.line.Code, y.Name, y.ID),
		Choices: []spreadsheet.Choice{{Value: answerYes, Label: "同一人"}, {Value: answerNo, Label: "不是同一人"}},
	})
	return answer == answerYes
}

// number returns the identity number of an owner, or zero if the row has none.
func (d *draft) number(owner int) identity.Number {
	if d.numbers == nil {
		return identity.Number{}
	}
	return d.numbers[owner]
}

func (d *draft) namesake(owner int) roll.Namesake {
	return roll.Namesake{
		Row:   d.row,
		Name:  d.line.Owners[owner].Name,
		Home:  addressOf(d.line).String(),
		Phone: d.line.Contact,
	}
}

// checkAges leaves out the residents who are minors, and rejects a household that a minor stands for. The voting
// days are not known yet, so ages are computed at the day of the import, and the user is asked about anybody who
// turns 18 within a year.
func (ch *checker) checkAges() {
	for _, d := range ch.drafts {
		const minor = "未满十八周岁：表决日期尚未确定，按今日 %s计算为 %d 周岁"
		switch age, young := ch.isMinor(d, 0, "已满，列入清册", "未满，不列入"); {
		case young && ch.Counting == rules.ByResident:
			d.row.LeaveOut(minor, ch.Day.Long(), age)
		case young:
			ch.rejectDraft(d, fieldNames, minor, ch.Day.Long(), age)
		}
	}
}

// isMinor reports whether the owner at that index of d is known to be under 18, and if so the age. For an owner
// who turns 18 within a year, it asks the user whether that happens before voting begins; yes and no are the
// labels of the answers.
func (ch *checker) isMinor(d *draft, owner int, yes, no string) (age int, young bool) {
	if ch.Day.IsZero() || owner >= len(d.adult) || !d.adult[owner].Last.After(ch.Day) {
		return 0, false
	}

	from := d.adult[owner].Last
	for age = 17; age > 0 && from.After(ch.Day.AddMonths(12*(18-age))); {
		age--
	}
	if d.adult[owner].First.After(ch.Day.AddMonths(12)) {
		return age, true
	}

	name := d.line.Owners[owner].Name
	answer, _ := ch.Ask(spreadsheet.Question{
		Row:    d.row.Number,
		Column: ch.heading(fieldNames),
		About:  "age\n" + d.line.Code + "\n" + name,
		Text: fmt.Sprintf("%s的“%s”将于%s年满十八周岁。表决开始日期尚未确定，请确认届时是否年满十八周岁。",
			d.row.At(), spreadsheet.Shorten(name), from.Long()),
		Choices: []spreadsheet.Choice{{Value: answerYes, Label: yes}, {Value: answerNo, Label: no}},
	})
	return age, answer != answerYes
}

// checkGuardians rejects homes for which only a minor could vote and no guardian is named (民法典第二十三条).
func (ch *checker) checkGuardians() {
	var spoken map[string]bool // sets of owners whose guardian another row names
	for _, d := range ch.drafts {
		l := d.line
		if isVotedByDeveloper(l) || l.Guardian != "" || len(l.Owners) == 0 {
			continue
		}

		voters := l.Owners // any of them may be chosen
		if l.Voter != "" {
			voters = slices.DeleteFunc(slices.Clone(voters), func(o Owner) bool {
				return !identity.SameName(o.Name, l.Voter)
			})
		}

		children := 0
		for j, o := range l.Owners {
			if slices.Contains(voters, o) {
				if _, young := ch.isMinor(d, j, "已满，由本人投票", "未满，由监护人投票"); !young {
					break
				}
				children++
			}
		}

		if children == 0 || children < len(voters) {
			continue
		}

		if spoken == nil {
			spoken = map[string]bool{}
			for _, other := range ch.drafts {
				if other.line.Guardian != "" {
					spoken[ownerSetKey(other.line)] = true
				}
			}
		}

		if !spoken[ownerSetKey(l)] {
			ch.rejectDraft(d, fieldGuardian, "“%s”未满十八周岁，由监护人投票，请填写监护人的姓名",
				spreadsheet.Shorten(voters[0].Name))
		}
	}
}
