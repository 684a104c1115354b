package election

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file makes the form's number of voters that of the people who may vote: see elections.Base.

// codeBase marks a remark on who is counted, which concerns only the person who publishes the number.
const codeBase = "election.representatives"

func (f Form) base() elections.Base {
	return elections.Base{Mode: f.Mode, Voters: f.Voters, Representatives: f.Representatives}
}

func (i Shared) readBase(raw []byte) (elections.Base, error) {
	f, err := i.parse(raw)
	return f.base(), err
}

// countImportedVoters returns how many people on a case's imported roll may vote, or 0 if none was imported.
func (f Form) countImportedVoters(ctx context.Context, rolls elections.Electorates, number string) (int64, error) {
	imported, err := rolls.VotersOn(ctx, number)
	if err != nil || imported == 0 {
		return 0, err
	}
	return f.base().Count(imported), nil
}

// countVotersOfCase returns how many people may vote in a case with an imported roll, and otherwise 0.
func (i Shared) countVotersOfCase(ctx context.Context, number string) (int64, error) {
	imported, err := i.VotersOn(ctx, number)
	if err != nil || imported == 0 {
		return 0, err
	}
	filed, err := i.Filed(ctx, number)
	if err != nil || filed == nil {
		return imported, err
	}
	base, err := i.readBase(filed.Form)
	if err != nil || base.Listed() == 0 {
		return imported, err
	}

	s, err := procedure.ReadState(ctx, i, number, elections.Fold)
	return base.AsCounted(s.CountedVoters(), imported).Count(imported), err
}

// CheckRepresentatives blocks a list of the voting representatives that is empty, or has a blank or repeated name.
func CheckRepresentatives(names []string) []procedure.Finding {
	var ch checker
	if len(names) == 0 {
		ch.Block("election.voters", "representatives", "由居民代表投票的，名单人数按代表人数计算（%s第十九条）。请列出居民代表",
			elections.LawCommittee)
	}
	ch.checkNames("representatives", "居民代表", names, 0, maxVoters)
	return ch.Findings
}

// checkPublishedVoters checks the number of voters with which the roll is published.
func (ch *checker) checkPublishedVoters(
	ctx context.Context, rolls elections.Electorates, h *history, imported int64,
) error {
	if imported == 0 {
		ch.Warn("election.no_roll", "voters",
			"尚未导入选民名单，年龄、政治权利和重复登记均未核对。请先在“选民名单”中导入")
	}

	switch listed := ch.form.base().Listed(); {
	case imported > 0 && imported < listed:
		ch.Block("election.voters", "representatives", "列出的居民代表有 %d 人，导入的名单只有 %d 人。请补登或核对",
			listed, imported)
	case ch.form.Mode == rules.ResidentReps:
		return ch.countRepresentatives(ctx, rolls, imported, h.roll.Voters)
	case imported == 0:
	case ch.form.Voters == 0:
		ch.propose("voters", imported)
	case ch.form.Voters != imported:
		ch.Block("election.voters", "voters", "选民名单共 %d 人，当前填写为 %d 人", imported, ch.form.Voters)
	}
	return nil
}

// countRepresentatives checks the list of representatives, and derives the number of voters from it. It doubts a
// number below the published one, which is 0 before the roll's publication.
func (ch *checker) countRepresentatives(
	ctx context.Context, rolls elections.Electorates, imported, published int64,
) error {
	listed := ch.form.base().Listed()
	if listed == 0 || imported == 0 {
		ch.Findings = append(ch.Findings, CheckRepresentatives(ch.form.Representatives)...)
	}
	if listed == 0 {
		return nil
	}

	if ch.form.Voters == 0 {
		ch.propose("voters", listed)
	}
	ch.form.Voters = listed
	ch.derive("voters", listed)

	switch {
	case listed < published:
		ch.Doubt("election.voters", "representatives", "名单人数由已公布的 %d 人减为 %d 位居民代表。选举是否有效按 %[2]d 人计算",
			published, listed)
	case listed < ch.form.Delegates:
		ch.Doubt("election.voters", "representatives", "应推选居民代表 %d 人，列出 %d 人。选举是否有效按 %[2]d 人计算",
			ch.form.Delegates, listed)
	default:
		ch.Fine(codeBase, "representatives", "由居民代表选举：名单人数按列出的 %d 位居民代表计算", listed)
	}

	if imported == 0 {
		return nil
	}
	return ch.checkRepresentativesOnRoll(ctx, rolls)
}

// checkRepresentativesOnRoll blocks a list that counts a person twice, or lets a representative's namesake vote. It
// warns of those who are not on the imported roll.
func (ch *checker) checkRepresentativesOnRoll(ctx context.Context, rolls elections.Electorates) error {
	names := ch.form.Representatives
	lines, err := rolls.Namesakes(ctx, ch.number, names)
	if err != nil {
		return err
	}

	roll := elections.IndexRoll(lines)
	var unknown []string
	for i, name := range names {
		meant, bearers := roll.FindListed(name), roll.Find(name, "")
		isAlike := func(other string) bool {
			return identity.SameName(name, other) || (len(meant) > 0 && slices.Equal(meant, roll.FindListed(other)))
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
		case len(meant) == 0 && len(bearers) > 0 && ch.stage == Roll.Name:
			ch.Block("election.namesake", "representatives",
				"“%.30s”的备注与选民名单不符。不在名单上的，请先补登；在名单上的，请按“姓名（名单编号）”填写%s",
				name, describeLines("：", bearers))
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
func (ch *checker) checkFinalVoters(
	ctx context.Context,
	rolls elections.Electorates,
	h *history,
	imported int64,
) error {
	f, before := ch.form, h.recorded
	isChanged := f.Voters != before.Voters || !slices.Equal(f.Representatives, before.Representatives)
	if f.Has(RollChangesWithFinalList) && isChanged && f.base().Listed() > 0 {
		return ch.countRepresentatives(ctx, rolls, imported, h.roll.Voters)
	}

	if imported > 0 {
		imported = f.base().Count(imported)
	}
	ch.checkRollSize(h, imported)
	return nil
}

// recountsRepresentatives reports whether an answer to CorrectRoll takes the number of voters from the representatives
// whom it lists. It does if it changes the list, or confirms it in an election that has published another number.
func (f Form) recountsRepresentatives(before Form) bool {
	isChanged := !slices.Equal(f.Representatives, before.Representatives)
	return f.base().Listed() > 0 && (isChanged || !before.base().IsList())
}

// recountRepresentatives is countRepresentatives for CorrectRoll. A smaller number needs a reason, which earlier
// versions of the steps take as the answer's opinion.
func (ch *checker) recountRepresentatives(ctx context.Context, r Records, before Form, imported int64) error {
	published := before.base().Count(imported)
	lacksReason := !ch.form.Has(RollCorrectionNeedsOpinion) && strings.TrimSpace(ch.form.RollNote) == ""
	if lacksReason && ch.form.base().Listed() < published {
		ch.Block("form.required", "roll_note", "居民代表少于已公布的 %d 人，请填写人数变动原因", published)
	}
	return ch.countRepresentatives(ctx, r, imported, published)
}

// shrinksBase reports whether a correction lists fewer representatives than the published number of voters.
func shrinksBase(p procedure.Progress) bool {
	listed := readForm(p.Corrected).base().Listed()
	return procedure.OncePassed(Roll.Name, SchemeStage)(p) && listed > 0 && listed < readForm(p.Form).Voters
}
