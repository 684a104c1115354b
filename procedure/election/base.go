package election

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file makes the form's number of voters that of the people who may vote: see electing.Base.

// codeBase marks a remark on who is counted, which concerns only the person who publishes the number.
const codeBase = "election.representatives"

func (f Form) base() electing.Base {
	return electing.Base{
		Mode:            f.Mode,
		Voters:          f.Voters,
		Planned:         f.Delegates,
		Representatives: f.Representatives,
		Unlisted:        f.countUnlistedChanges(),
	}
}

// countUnlistedChanges returns those added to a paper roll who are not listed as representatives, less those struck off
// who still are.
func (f Form) countUnlistedChanges() (n int64) {
	for _, name := range f.AddedVoters {
		if !electing.HasName(f.Representatives, name) && !f.namesStruckVoter(name, "") {
			n++
		}
	}
	for _, v := range f.StruckVoters {
		if electing.HasName(f.Representatives, v.Name) || electing.HasName(f.Representatives, v.numberedName()) {
			n--
		}
	}
	return n
}

func (i Shared) readBase(raw []byte) (electing.Base, error) {
	f, err := i.parse(raw)
	return f.base(), err
}

// countImportedVoters returns how many people on a case's imported roll may vote, or 0 if none was imported.
func (f Form) countImportedVoters(ctx context.Context, rolls electing.Electorates, number string) (int64, error) {
	imported, err := rolls.VotersOn(ctx, number)
	if err != nil || imported == 0 {
		return 0, err
	}
	return f.base().Count(imported), nil
}

// countVotersOfCase is countImportedVoters for a case's current form, whose number of voters is published.
func (i Shared) countVotersOfCase(ctx context.Context, number string, published int64) (int64, error) {
	imported, err := i.VotersOn(ctx, number)
	if err != nil || imported <= published {
		return imported, err
	}
	filed, err := i.Filed(ctx, number)
	if err != nil || filed == nil {
		return imported, err
	}
	base, err := i.readBase(filed.Form)
	return base.Count(imported), err
}

// listsWhoVotes reports whether the form's list of representatives, and not the roll, says who votes. A list is taken
// for a part of them if it has less than half of a number of voters that can all be representatives.
func (f Form) listsWhoVotes(imported int64) bool {
	listed := f.base().Listed()
	most := f.Delegates
	if imported == 0 {
		most = cmp.Or(most, electing.MostRepresentatives)
	}
	isPart := 2*listed < f.Voters && cmp.Or(imported, f.Voters) <= most
	return listed > 0 && !isPart && (imported == 0 || f.base().IsRollOfResidents(imported))
}

// checkPublishedVoters checks the number of voters with which the roll is published.
func (ch *checker) checkPublishedVoters(
	ctx context.Context, rolls electing.Electorates, h *history, imported int64,
) error {
	if imported == 0 {
		ch.Warn("election.no_roll", "voters",
			"尚未导入选民名单，年龄、政治权利和重复登记均未核对。请先在“选民名单”中导入")
	}

	isByRepresentatives := ch.form.Mode == rules.ResidentReps
	listed := ch.form.base().Listed()
	switch {
	case ch.form.listsWhoVotes(imported):
		return ch.countRepresentatives(ctx, rolls, imported, h.roll.Voters)
	case imported == 0:
		return nil
	case imported < listed:
		ch.Block("election.voters", "representatives", "列出的居民代表有 %d 人，导入的名单只有 %d 人。请补登或核对",
			listed, imported)
		return nil
	case isByRepresentatives && listed == 0 && ch.form.base().AreTooMany(imported):
		ch.Block("election.voters", "voters",
			"由居民代表选举的，只有居民代表投票（%s第十四条），导入的名单却有 %d 人。请列出居民代表，或改为导入居民代表的名单",
			electing.LawCommittee, imported)
		return nil
	case ch.form.Voters == 0:
		ch.propose("voters", imported)
	case ch.form.Voters != imported:
		ch.Block("election.voters", "voters", "选民名单共 %d 人，当前填写为 %d 人", imported, ch.form.Voters)
	}

	switch {
	case !isByRepresentatives || ch.form.Partial || imported == listed:
	case listed > 0:
		ch.Warn(codeBase, "representatives",
			"列出的居民代表为 %d 人，导入的 %d 人均按居民代表计算。名单中还有其他居民的，请改为导入居民代表的名单", listed, imported)
	case imported != ch.form.Delegates:
		ch.Warn(codeBase, "representatives", "导入的 %d 人均按居民代表计算。名单中还有其他居民的，请列出居民代表", imported)
	}
	return nil
}

// countRepresentatives derives the number of voters from the listed representatives, and checks their names. It doubts
// a number below the published one, which is 0 before the roll's publication.
func (ch *checker) countRepresentatives(
	ctx context.Context, rolls electing.Electorates, imported, published int64,
) error {
	base := ch.form.base()
	named := base.CountNamed(imported)
	if ch.form.Voters == 0 {
		ch.propose("voters", named)
	}
	ch.form.Voters = named
	ch.derive("voters", named)

	switch {
	case named < published:
		ch.Doubt("election.voters", "representatives", "名单人数由已公布的 %d 人减为 %d 位居民代表。选举是否有效按 %[2]d 人计算",
			published, named)
	case named < base.Planned:
		ch.Doubt("election.voters", "representatives", "应推选居民代表 %d 人，列出 %d 人。选举是否有效按 %[2]d 人计算",
			base.Planned, named)
	default:
		ch.Fine(codeBase, "representatives", "由居民代表选举：名单人数按列出的 %d 位居民代表计算", named)
	}

	switch {
	case ch.stage == Final.Name && !ch.form.Has(RollChangesWithFinalList):
		// A repeated election has taken the names over, and this stage cannot change them.
	case imported > 0:
		return ch.checkRepresentativesOnRoll(ctx, rolls)
	default:
		ch.checkNames("representatives", "居民代表", base.Representatives, 0, maxVoters)
	}
	return nil
}

// checkRepresentativesOnRoll blocks a list that counts a person twice, or lets a representative's namesake vote. It
// warns of those who are not on the imported roll.
func (ch *checker) checkRepresentativesOnRoll(ctx context.Context, rolls electing.Electorates) error {
	names := ch.form.Representatives
	lines, err := rolls.Namesakes(ctx, ch.number, names)
	if err != nil {
		return err
	}

	roll := electing.IndexRoll(lines)
	var unknown []string
	for i, name := range names {
		meant := roll.Find(name, "")
		isAlike := func(other string) bool {
			return identity.SameName(name, other) || (len(meant) > 0 && slices.Equal(meant, roll.Find(other, "")))
		}
		if slices.ContainsFunc(names[:i], isAlike) {
			continue
		}

		switch {
		case len(meant) > 1:
			ch.Block("election.namesake", "representatives", "选民名单上有 %d 位%s，请按“姓名（名单编号）”填写%s",
				len(meant), name, describeLines("：", meant))
		case slices.ContainsFunc(names[i+1:], isAlike):
			ch.Block("election.name", "representatives", "居民代表中“%.30s”重复", name)
		case len(meant) == 0:
			unknown = append(unknown, name)
		}
	}

	if len(unknown) > 0 {
		ch.Warn(codeBase, "representatives", "居民代表%s不在选民名单上，请核对",
			strings.Join(unknown[:min(len(unknown), 5)], "、"))
	}
	return nil
}

// checkFinalVoters checks the number of voters that comes with the final list. Early versions of the steps can change
// the representatives there.
func (ch *checker) checkFinalVoters(ctx context.Context, rolls electing.Electorates, h *history, imported int64) error {
	f, before := ch.form, h.recorded
	isChanged := f.Voters != before.Voters || !slices.Equal(f.Representatives, before.Representatives)
	if isChanged && f.listsWhoVotes(imported) {
		var published int64 // checkRollSize doubts a smaller number on paper
		if imported > 0 {
			published = before.base().Count(imported)
		}
		if err := ch.countRepresentatives(ctx, rolls, imported, published); err != nil {
			return err
		}
	}

	if imported > 0 {
		imported = ch.form.base().Count(imported)
	}
	ch.checkRollSize(h, imported)
	return nil
}

// recountsRepresentatives reports whether an answer to CorrectRoll takes the number of voters from the listed
// representatives. It does if it changes the list, or confirms it in an election that counts too many. An answer that
// only strikes off or adds people, here or on the roll's page, does neither.
func (f Form) recountsRepresentatives(before Form, imported int64) bool {
	if !f.listsWhoVotes(imported) {
		return false
	}
	if !slices.Equal(f.Representatives, before.Representatives) {
		return true
	}

	isConfirmed := slices.Equal(f.StruckVoters, before.StruckVoters) && slices.Equal(f.AddedVoters, before.AddedVoters)
	if imported > 0 && f.Has(RollChangesWithFinalList) { // every answer has the list, also one from the roll's page
		isConfirmed = f.base().AreTooMany(imported)
	}
	return isConfirmed && before.base().DescribeExcess(imported) != ""
}

// recountRepresentatives is countRepresentatives for CorrectRoll. A smaller number needs a reason, which earlier
// versions of the steps take as the answer's opinion.
func (ch *checker) recountRepresentatives(ctx context.Context, r Records, before Form, imported int64) error {
	published := before.base().Count(imported)
	lacksReason := !ch.form.Has(RollCorrectionNeedsOpinion) && strings.TrimSpace(ch.form.RollNote) == ""
	if lacksReason && ch.form.base().CountNamed(imported) < published {
		ch.Block("form.required", "roll_note", "居民代表少于已公布的 %d 人，请填写人数变动原因", published)
	}
	return ch.countRepresentatives(ctx, r, imported, published)
}

// shrinksBase reports whether a correction names fewer representatives than the published number of voters.
func shrinksBase(p procedure.Progress) bool {
	named := readForm(p.Corrected).base().CountNamed(0)
	return p.HasPassed(Roll.Name) && named > 0 && named < readForm(p.Form).Voters
}
