package election

import (
	"context"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// A clerk may correct the spelling of a candidate's name, but must not use a correction to replace the candidate with
// somebody else. This file tells the two apart.

// refuseOtherPeople refuses a correction that changes who is a candidate, and not only how a name is written.
func (i Shared) refuseOtherPeople(ctx context.Context, number string, p procedure.Progress) error {
	if _, hasBallot := lastOpening(p); hasBallot {
		return i.refuseOtherCandidate(ctx, number, p)
	}
	return i.refuseDroppedNominee(ctx, number, p)
}

// refuseDroppedNominee refuses a correction that takes a vetted person off the list, also by putting
// another in his place.
func (i Shared) refuseDroppedNominee(ctx context.Context, number string, p procedure.Progress) error {
	vetting, _ := p.LastAnswer(Vetting.Name)
	before, after := readForm(p.Form).People, readForm(p.Corrected).People
	added := slices.DeleteFunc(slices.Clone(after), func(is Person) bool { return indexOfPerson(before, is) >= 0 })
	for _, was := range before {
		if indexOfPerson(after, was) >= 0 || indexOfPerson(readForm(vetting.Form).People, was) < 0 {
			continue
		}
		lines, err := i.Namesakes(ctx, number, append(slicex.Map(added, Person.typedName), was.Name))
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(added, func(is Person) bool {
			return isSamePerson(was, is, elections.IndexRoll(lines))
		}) {
			return procedure.Final{
				Why:   was.numberedName() + "已完成资格审查，仅可更正姓名写法，不得移除或更换人员",
				Basis: legalBasis(elections.LawCommittee+"第十八条", rules.TextRead),
				Instead: "该人员不再参选的，请登记退出；不合格的，请街道办理「" + Disqualify.Title +
					"」；另有人选的，请办理「" + Renomination.Title + "」，经审查后方可列为候选人",
			}.Refusal()
		}
	}

	return nil
}

// refuseOtherCandidate refuses a correction that puts another person in the place of a candidate on whom
// people have voted.
func (i Shared) refuseOtherCandidate(ctx context.Context, number string, p procedure.Progress) error {
	opened, _ := lastOpening(p)
	before, after := readForm(p.Form).People, readForm(p.Corrected).People
	if len(before) != len(after) { // BallotFinals judge a list that gains or loses people
		return nil
	}

	onBallot := readForm(opened.Form).People
	for row, was := range before {
		is := after[row]
		if (was.Name == is.Name && was.No == is.No) || indexOfPerson(onBallot, was) < 0 {
			continue
		}

		lines, err := i.Namesakes(ctx, number, []string{was.Name, is.Name})
		if err != nil {
			return err
		}

		isRival := !identity.SameName(was.Name, is.Name) &&
			slices.ContainsFunc(before, func(o Person) bool { return o.matches(is.Name, is.No) })
		if isRival || !isSamePerson(was, is, elections.IndexRoll(lines)) {
			return procedure.Final{
				Why: "投票已开始，仅可更正姓名写法，将" + was.numberedName() + "改为" + is.numberedName() +
					"属于更换人员",
				Basis: legalBasis(elections.LawCommittee+"第十八条、第十九条", rules.TextRead),
				Instead: "得票误录入他人名下的，请监票人要求重新清点；结果已公布的，请点击「更正计票单」；已备案的，请发起「选举结果申诉」；" +
					"选票上的人选有误的，公布结果后由街道发起「认定选举无效」",
			}.Refusal()
		}
	}

	return nil
}

// isSamePerson reports whether two entries name one person: the same line of the roll or, if the roll lacks one of
// them, alike names.
func isSamePerson(was, is Person, roll elections.RollIndex) bool {
	wasLines, isLines := roll.Find(was.Name, was.No), roll.Find(is.Name, is.No)
	if slices.ContainsFunc(isLines, func(l elections.RollLine) bool {
		return slices.Contains(wasLines, l) || l.No == elections.RollNumber(was.No)
	}) {
		return true
	}
	return (len(wasLines) == 0 || len(isLines) == 0) && isRespelling(was.Name, is.Name)
}

// isRespelling reports whether two names are similar enough to be spellings of one name. They must share a character,
// and at most a third of their characters may differ, though one always may. The order of the characters is ignored.
func isRespelling(a, b string) bool {
	one, other := []rune(identity.BareName(a)), []rune(identity.BareName(b))
	length, shared := max(len(one), len(other)), 0
	for _, r := range one {
		if at := slices.Index(other, r); at >= 0 {
			other = slices.Delete(other, at, at+1)
			shared++
		}
	}
	return shared > 0 && length-shared <= max(1, length/3)
}
